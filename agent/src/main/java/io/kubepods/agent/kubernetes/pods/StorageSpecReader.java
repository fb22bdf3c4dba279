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
        StorageSpec read = new StorageSpec(
                sum(spec, "requests"),
                sum(spec, "limits"),
                limits(spec.path("containers"), _ -> true),
                limits(spec.path("initContainers"), StorageSpecReader::isSidecar),
                List.copyOf(volumes));
        return read.equals(StorageSpec.NONE) ? StorageSpec.NONE : read;
    }

    private static Map<String, Long> limits(JsonNode containers, Predicate<JsonNode> which) {
        Map<String, Long> limits = new HashMap<>();
        for (JsonNode container : containers) {
            long limit = bytes(container, "limits");
            if (limit > 0 && which.test(container)) {
                limits.put(text(container, "name"), limit);
            }
        }
        return Map.copyOf(limits);
    }

    private static boolean isSidecar(JsonNode initContainer) {
        return text(initContainer, "restartPolicy").equals("Always");
    }

    static boolean canFill(JsonNode volume) {
        JsonNode claim = volume.path("persistentVolumeClaim");
        return (volume.has("emptyDir")
                        && !text(volume.path("emptyDir"), "medium").startsWith("HugePages"))
                || volume.has("ephemeral")
                || (claim.isObject() && !claim.path("readOnly").asBoolean(false));
    }

    /** The containers and sidecars, or an init container with the sidecars before it (PodLimits of k8s.io/component-helpers/resource). */
    private static long sum(JsonNode spec, String kind) {
        long running = 0;
        long starting = 0;
        for (JsonNode container : spec.path("initContainers")) {
            starting = Math.max(starting, running + bytes(container, kind));
            running += isSidecar(container) ? bytes(container, kind) : 0;
        }
        for (JsonNode container : spec.path("containers")) {
            running += bytes(container, kind);
        }
        long sum = Math.max(running, starting);
        return sum == 0 ? 0 : sum + QuantityReader.bytes(spec.path("overhead").path(RESOURCE));
    }

    private static long bytes(JsonNode container, String kind) {
        return QuantityReader.bytes(container.path("resources").path(kind).path(RESOURCE));
    }
}
