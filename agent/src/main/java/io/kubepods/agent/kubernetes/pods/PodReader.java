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
    private static final String TIME_FORMAT = "0000-00-00T00:00:00Z";

    private static final Set<String> THRESHOLD_ANNOTATIONS = Set.of(Pod.DELAY_THRESHOLD, Pod.MEMORY_THRESHOLD);
    private static final Set<String> BATCH_POLICIES = Set.of("Never", "OnFailure");

    private PodReader() {}

    /** Reads a pod, and keeps the labels with these keys. Returns empty if it has no uid, namespace or name. */
    public static Optional<Pod> read(JsonNode pod, Set<String> labels) {
        return readFiltered(filter(pod, labels), labels);
    }

    /** Returns a copy of the pod with only the {@link PodFields}. */
    static JsonNode filter(JsonNode pod, Set<String> labels) {
        try (JsonParser parser = pod.traverse(ObjectReadContext.empty())) {
            parser.nextToken();
            return PodFields.of(labels).read(parser);
        }
    }

    /** Reads a pod that was parsed with {@link PodFields}. Returns empty if it has no uid, namespace or name. */
    static Optional<Pod> readFiltered(JsonNode pod, Set<String> labels) {
        JsonNode metadata = pod.path("metadata");
        String uid = text(metadata, "uid");
        String namespace = text(metadata, "namespace");
        String name = text(metadata, "name");
        if (uid.isEmpty() || namespace.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        String mirrorHash = text(metadata.path("annotations"), CONFIG_MIRROR);
        boolean isStatic = isStatic(pod);
        PodSpec spec = PodSpecReader.readFiltered(pod, isStatic);
        JsonNode status = pod.path("status");
        List<JsonNode> statuses =
                elements(status, "containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");
        return Optional.of(new Pod(
                mirrorHash.isEmpty() ? uid : mirrorHash,
                namespace,
                name,
                instancesById(pod.path("spec"), statuses),
                new Pod.Info(
                        text(status, "qosClass"),
                        onlyContainerName(pod.path("spec")),
                        nothingRuns(status, statuses),
                        mirrorHash.isEmpty() ? null : mirror(metadata),
                        PodResources.of(spec),
                        spec,
                        hasEnded(pod),
                        WorkloadReader.read(metadata, isStatic, text(pod.path("spec"), "nodeName")),
                        select(metadata.path("labels"), labels)),
                LifecycleReader.read(pod),
                spec.isTooLarge() ? StorageSpec.NONE : StorageSpecReader.read(pod.path("spec")),
                accepted(metadata),
                select(metadata.path("annotations"), THRESHOLD_ANNOTATIONS),
                isBatch(pod.path("spec")),
                hasClients(pod.path("spec"))));
    }

    private static boolean isBatch(JsonNode spec) {
        return BATCH_POLICIES.contains(text(spec, "restartPolicy"));
    }

    /**
     * Returns true if a container has a port or a readiness probe. Batch work needs both in one container, because it
     * often has a port for its metrics or its peers, and a sidecar with a probe.
     */
    private static boolean hasClients(JsonNode spec) {
        if (isBatch(spec)) {
            return elements(spec, "containers").stream()
                    .filter(each -> !ContainerSpec.MESH_PROXIES.contains(text(each, "name")))
                    .anyMatch(each -> !each.path("ports").isEmpty() && each.has("readinessProbe"));
        }
        return elements(spec, "initContainers", "containers").stream()
                .anyMatch(each -> !each.path("ports").isEmpty() || each.has("readinessProbe"));
    }

    /** Returns the ids of the problems that the owner accepts, from the metadata of a pod or a workload's template. */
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
        Map<String, String> selected = new HashMap<>();
        for (String key : keys) {
            if (all.has(key)) {
                selected.put(key, text(all, key));
            }
        }
        return Map.copyOf(selected);
    }

    /** Returns true for a static pod or its mirror. The kubelet's own list has static pods instead of mirrors. */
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

    private static String onlyContainerName(JsonNode spec) {
        List<JsonNode> all = elements(spec, "initContainers", "containers", "ephemeralContainers");
        return all.size() == 1 ? text(all.getFirst(), "name") : "";
    }

    /** Returns true if all containers wait or have terminated. One without a state, or beyond the limit, may run. */
    private static boolean nothingRuns(JsonNode status, List<JsonNode> statuses) {
        for (JsonNode container : statuses) {
            JsonNode state = container.path("state");
            if (!state.has("waiting") && !state.has("terminated")) {
                return false;
            }
        }
        return statuses.isEmpty() ? text(status, "phase").equals("Pending") : statuses.size() <= PodLimits.INSTANCES;
    }

    private static Map<String, Pod.Container> instancesById(JsonNode podSpec, List<JsonNode> statuses) {
        Map<String, Pod.Container> byId = new LinkedHashMap<>();
        int imageChars = 0;
        for (JsonNode container : statuses) {
            if (container.hasNonNull("name")) {
                JsonNode state = container.path("state");
                JsonNode terminated = state.path("terminated");
                JsonNode spec = LifecycleReader.named(podSpec, text(container, "name"), "containers", "initContainers");
                imageChars +=
                        image(container).length() + text(container, "imageID").length();
                boolean withImage = imageChars <= PodLimits.ALL_IMAGES;
                // Adds terminated instances first, so that the current one wins if an id appears twice.
                JsonNode previous = container.path("lastState").path("terminated");
                JsonNode latest = state.has("running") ? state.path("running") : terminated;
                putInstance(previous, /* current= */ false, /* withImage= */ false, spec, container, byId);
                putInstance(terminated, /* current= */ false, /* withImage= */ false, spec, container, byId);
                putInstance(latest, /* current= */ true, withImage, spec, container, byId);
            }
        }
        return byId.size() <= PodLimits.INSTANCES ? byId : limitInstances(byId);
    }

    private static Map<String, Pod.Container> limitInstances(Map<String, Pod.Container> byId) {
        return byId.entrySet().stream()
                .sorted(Comparator.comparing(each -> !each.getValue().current()))
                .limit(PodLimits.INSTANCES)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Adds one instance of a container by its id. An instance that is not current may have had another image. */
    private static void putInstance(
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
        String bareId = withoutScheme(id);
        Pod.Container known = byId.get(bareId);
        Instant startedAt = instant(state, "startedAt");
        byId.put(
                bareId,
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

    /** Returns the image's name. For an image pinned by digest, some runtimes have the name only in imageID. */
    private static String image(JsonNode status) {
        String image = text(status, "image");
        String id = text(status, "imageID");
        return image.startsWith("sha256:") && id.contains("@") ? withoutScheme(id) : image;
    }

    private static String withoutScheme(String id) {
        int end = id.indexOf("://");
        return end < 0 ? id : id.substring(end + 3);
    }

    /** Returns the time in a field; null if it is missing, invalid, or not after the start of 1970. */
    static @Nullable Instant instant(JsonNode object, String field) {
        String text = text(object, field);
        try {
            Instant instant = text.isEmpty() ? null : parseTime(text);
            // For a container that never started, the kubelet writes 1970-01-01 or null.
            return instant == null || instant.getEpochSecond() <= 0 ? null : instant;
        } catch (DateTimeException _) {
            return null; // only in a pods file
        }
    }

    /** Reads the usual format itself, because the JDK's parser allocates over 1 kB for each time. */
    private static Instant parseTime(String time) {
        boolean isUsual = time.length() == TIME_FORMAT.length();
        for (int i = 0; isUsual && i < TIME_FORMAT.length(); i++) {
            char c = time.charAt(i);
            isUsual = TIME_FORMAT.charAt(i) == (c >= '0' && c <= '9' ? '0' : c);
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
