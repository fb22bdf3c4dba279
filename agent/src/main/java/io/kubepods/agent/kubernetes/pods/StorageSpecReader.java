package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.StorageSpec;
import io.kubepods.model.kubelet.StorageSpec.Medium;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Reads what a pod's spec says about disk space. The spec was parsed with {@link PodFields}. */
final class StorageSpecReader {
    static final String RESOURCE = "ephemeral-storage";

    private StorageSpecReader() {}

    static StorageSpec read(JsonNode spec) {
        List<StorageSpec.Volume> volumes = new ArrayList<>();
        for (JsonNode volume : spec.path("volumes")) {
            if (canFill(volume)) {
                JsonNode emptyDir = volume.path("emptyDir");
                Medium ofEmptyDir = text(emptyDir, "medium").isEmpty() ? Medium.DISK : Medium.MEMORY;
                volumes.add(new StorageSpec.Volume(
                        text(volume, "name"),
                        emptyDir.isObject() ? ofEmptyDir : Medium.CLAIM,
                        QuantityReader.bytes(emptyDir.path("sizeLimit"))));
            }
        }
        StorageSpec storage = new StorageSpec(
                podBytes(spec, "requests"),
                podBytes(spec, "limits"),
                limitsByContainer(spec.path("containers"), _ -> true),
                limitsByContainer(spec.path("initContainers"), StorageSpecReader::isSidecar),
                List.copyOf(volumes));
        return storage.equals(StorageSpec.NONE) ? StorageSpec.NONE : storage;
    }

    private static Map<String, Long> limitsByContainer(JsonNode containers, Predicate<JsonNode> isIncluded) {
        Map<String, Long> limits = new HashMap<>();
        for (JsonNode container : containers) {
            long limit = bytes(container, "limits");
            if (limit > 0 && isIncluded.test(container)) {
                limits.put(text(container, "name"), limit);
            }
        }
        return Map.copyOf(limits);
    }

    private static boolean isSidecar(JsonNode initContainer) {
        return text(initContainer, "restartPolicy").equals("Always");
    }

    /** Returns true for a volume that the pod can fill: a writable claim, or an emptyDir without huge pages. */
    static boolean canFill(JsonNode volume) {
        JsonNode claim = volume.path("persistentVolumeClaim");
        return (volume.has("emptyDir")
                        && !text(volume.path("emptyDir"), "medium").startsWith("HugePages"))
                || volume.has("ephemeral")
                || (claim.isObject() && !claim.path("readOnly").asBoolean(false));
    }

    /**
     * Returns the pod's "requests" or "limits" of storage (PodLimits of k8s.io/component-helpers/resource). It is the
     * sum of the containers and sidecars, or of an init container and the sidecars before it if that is more. A sidecar
     * of 1 Gi, then an init container of 5 Gi and a container of 2 Gi give 6 Gi, plus the overhead.
     */
    private static long podBytes(JsonNode spec, String kind) {
        long runningBytes = 0;
        long startingBytes = 0;
        for (JsonNode container : spec.path("initContainers")) {
            startingBytes = Math.max(startingBytes, runningBytes + bytes(container, kind));
            runningBytes += isSidecar(container) ? bytes(container, kind) : 0;
        }
        for (JsonNode container : spec.path("containers")) {
            runningBytes += bytes(container, kind);
        }
        long sum = Math.max(runningBytes, startingBytes);
        return sum == 0 ? 0 : sum + QuantityReader.bytes(spec.path("overhead").path(RESOURCE));
    }

    private static long bytes(JsonNode container, String kind) {
        return QuantityReader.bytes(container.path("resources").path(kind).path(RESOURCE));
    }
}
