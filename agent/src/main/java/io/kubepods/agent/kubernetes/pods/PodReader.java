package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.StorageSpec;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;

/** Reads a pod of the Kubernetes API (core/v1 Pod). Any field may be missing. */
public final class PodReader {
    /** Annotation of a static pod's mirror: the hash that the kubelet uses as the pod's uid, also in cgroup names. */
    static final String CONFIG_MIRROR = "kubernetes.io/config.mirror";

    /** Annotation of the kubelet: "api", or for static pods "file" or "http". */
    static final String CONFIG_SOURCE = "kubernetes.io/config.source";

    /** How the API server writes a time. Each 0 stands for a digit. */
    private static final String TIME = "0000-00-00T00:00:00Z";

    private static final Set<String> THRESHOLDS = Set.of(Pod.DELAY_THRESHOLD, Pod.MEMORY_THRESHOLD);
    private static final Set<String> COMPLETING = Set.of("Never", "OnFailure");

    private PodReader() {}

    /**
     * @param labels the keys of the labels to keep
     * @return empty if the pod has no uid, namespace or name
     */
    public static Optional<Pod> read(JsonNode pod, Set<String> labels) {
        return readFiltered(filter(pod, labels), labels);
    }

    static JsonNode filter(JsonNode pod, Set<String> labels) {
        try (JsonParser parser = pod.traverse(ObjectReadContext.empty())) {
            parser.nextToken();
            return PodFields.of(labels).read(parser);
        }
    }

    /** @param pod was parsed with {@link PodFields} */
    static Optional<Pod> readFiltered(JsonNode pod, Set<String> labels) {
        JsonNode metadata = pod.path("metadata");
        String uid = text(metadata, "uid");
        String namespace = text(metadata, "namespace");
        String name = text(metadata, "name");
        if (uid.isEmpty() || namespace.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        String hash = text(metadata.path("annotations"), CONFIG_MIRROR);
        boolean isStatic = isStatic(pod);
        PodSpec spec = PodSpecReader.readFiltered(pod, isStatic);
        JsonNode status = pod.path("status");
        List<JsonNode> statuses =
                elements(status, "containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");
        return Optional.of(new Pod(
                hash.isEmpty() ? uid : hash,
                namespace,
                name,
                containers(pod.path("spec"), statuses),
                new Pod.Info(
                        text(status, "qosClass"),
                        onlyContainer(pod.path("spec")),
                        nothingRuns(status, statuses),
                        hash.isEmpty() ? null : mirror(metadata),
                        PodResources.of(spec),
                        spec,
                        hasEnded(pod),
                        WorkloadReader.read(metadata, isStatic, text(pod.path("spec"), "nodeName")),
                        select(metadata.path("labels"), labels)),
                LifecycleReader.read(pod),
                spec.isTooLarge() ? StorageSpec.NONE : StorageSpecReader.read(pod.path("spec")),
                accepted(metadata),
                select(metadata.path("annotations"), THRESHOLDS),
                isBatch(pod.path("spec")),
                hasClients(pod.path("spec"))));
    }

    private static boolean isBatch(JsonNode spec) {
        return COMPLETING.contains(text(spec, "restartPolicy"));
    }

    /** Batch work often has a port for its metrics or its peers, and a sidecar with a probe. */
    private static boolean hasClients(JsonNode spec) {
        if (isBatch(spec)) {
            return elements(spec, "containers").stream()
                    .filter(each -> !ContainerSpec.MESH_PROXIES.contains(text(each, "name")))
                    .anyMatch(each -> !each.path("ports").isEmpty() && each.has("readinessProbe"));
        }
        return elements(spec, "initContainers", "containers").stream()
                .anyMatch(each -> !each.path("ports").isEmpty() || each.has("readinessProbe"));
    }

    /** @param metadata of a pod, or of a workload's template */
    public static List<String> accepted(JsonNode metadata) {
        String ids = text(metadata.path("annotations"), Pod.ACCEPT);
        return ids.isEmpty()
                ? List.of()
                : Stream.of(ids.split("[,\\s]+", -1))
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .limit(PodLimits.ACCEPTED)
                        .toList();
    }

    private static Map<String, String> select(JsonNode all, Set<String> keys) {
        Map<String, String> labels = new HashMap<>();
        for (String key : keys) {
            if (all.has(key)) {
                labels.put(key, text(all, key));
            }
        }
        return Map.copyOf(labels);
    }

    /** The kubelet's own list has static pods instead of their mirrors. */
    static boolean isStatic(JsonNode pod) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        return !text(annotations, CONFIG_MIRROR).isEmpty()
                || !annotations.path(CONFIG_SOURCE).asString("api").equals("api");
    }

    static boolean hasEnded(JsonNode pod) {
        String phase = text(pod.path("status"), "phase");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    private static Pod.Mirror mirror(JsonNode metadata) {
        boolean ofNode = text(find(metadata, "ownerReferences", "controller", "true"), "kind")
                .equals("Node");
        return new Pod.Mirror(text(metadata, "uid"), ofNode, instant(metadata, "creationTimestamp"));
    }

    private static String onlyContainer(JsonNode spec) {
        List<JsonNode> all = elements(spec, "initContainers", "containers", "ephemeralContainers");
        return all.size() == 1 ? text(all.getFirst(), "name") : "";
    }

    /** A container without a state does not count as waiting. Neither does one that was not read. */
    private static boolean nothingRuns(JsonNode status, List<JsonNode> statuses) {
        for (JsonNode container : statuses) {
            JsonNode state = container.path("state");
            if (!state.has("waiting") && !state.has("terminated")) {
                return false;
            }
        }
        return statuses.isEmpty() ? text(status, "phase").equals("Pending") : statuses.size() <= PodLimits.INSTANCES;
    }

    private static Map<String, Pod.Container> containers(JsonNode podSpec, List<JsonNode> statuses) {
        Map<String, Pod.Container> byId = new LinkedHashMap<>();
        int images = 0;
        for (JsonNode container : statuses) {
            if (container.hasNonNull("name")) {
                JsonNode state = container.path("state");
                JsonNode ended = state.path("terminated");
                JsonNode spec = LifecycleReader.named(podSpec, text(container, "name"), "containers", "initContainers");
                images += image(container).length() + text(container, "imageID").length();
                boolean withImage = images <= PodLimits.ALL_IMAGES;
                // Adds ended instances first, so that the current one wins if an id appears twice.
                put(container.path("lastState").path("terminated"), false, false, spec, container, byId);
                put(ended, false, false, spec, container, byId);
                put(state.has("running") ? state.path("running") : ended, true, withImage, spec, container, byId);
            }
        }
        return byId.size() <= PodLimits.INSTANCES ? byId : limited(byId);
    }

    private static Map<String, Pod.Container> limited(Map<String, Pod.Container> byId) {
        return byId.entrySet().stream()
                .sorted(Comparator.comparing(each -> !each.getValue().current()))
                .limit(PodLimits.INSTANCES)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * @param state of one instance of the container
     * @param current false for an ended instance, which may have had another image
     */
    private static void put(
            JsonNode state,
            boolean current,
            boolean withImage,
            JsonNode spec,
            JsonNode status,
            Map<String, Pod.Container> byId) {
        String id = text(current ? status : state, "containerID");
        if (id.isEmpty()) {
            return; // not created yet
        }
        String bare = withoutScheme(id);
        Pod.Container known = byId.get(bare);
        Instant startedAt = instant(state, "startedAt");
        byId.put(
                bare,
                new Pod.Container(
                        text(status, "name"),
                        current,
                        withImage ? image(status) : "",
                        withImage ? text(status, "imageID") : "",
                        id.substring(0, Math.max(0, id.indexOf("://"))),
                        // While a container waits for its restart, the status still has the old id.
                        startedAt == null && known != null ? known.startedAt() : startedAt,
                        status.path("restartCount").asInt(0),
                        known == null || state.has("startedAt") ? exit(state, spec) : known.exit()));
    }

    private static @Nullable ContainerExit exit(JsonNode state, JsonNode spec) {
        if (!state.path("exitCode").isInt()) {
            return null;
        }
        int code = state.path("exitCode").asInt();
        return new ContainerExit(
                code, text(state, "reason"), instant(state, "finishedAt"), RestartRules.action(spec, code));
    }

    /** Some runtimes report the image's id here if the image is pinned by digest. Then imageID has its name. */
    private static String image(JsonNode status) {
        String image = text(status, "image");
        String id = text(status, "imageID");
        return image.startsWith("sha256:") && id.contains("@") ? withoutScheme(id) : image;
    }

    private static String withoutScheme(String id) {
        int end = id.indexOf("://");
        return end < 0 ? id : id.substring(end + 3);
    }

    static @Nullable Instant instant(JsonNode object, String field) {
        String text = text(object, field);
        try {
            Instant instant = text.isEmpty() ? null : parse(text);
            // For a container that never started, the kubelet writes 1970-01-01 or null.
            return instant == null || instant.getEpochSecond() <= 0 ? null : instant;
        } catch (DateTimeException _) {
            return null; // only in a pods file
        }
    }

    /** Reads the usual format itself, because the JDK's parser allocates over 1 kB for each time. */
    private static Instant parse(String time) {
        boolean isUsual = time.length() == TIME.length();
        for (int i = 0; isUsual && i < TIME.length(); i++) {
            char c = time.charAt(i);
            isUsual = TIME.charAt(i) == (c >= '0' && c <= '9' ? '0' : c);
        }
        if (!isUsual) {
            return OffsetDateTime.parse(time).toInstant();
        }
        return LocalDateTime.of(
                        Integer.parseInt(time, 0, 4, 10),
                        Integer.parseInt(time, 5, 7, 10),
                        Integer.parseInt(time, 8, 10, 10),
                        Integer.parseInt(time, 11, 13, 10),
                        Integer.parseInt(time, 14, 16, 10),
                        Integer.parseInt(time, 17, 19, 10))
                .toInstant(ZoneOffset.UTC);
    }
}
