package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.pods.PodReader.instant;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads what makes the kubelet stop and restart the containers of a pod. */
public final class LifecycleReader {
    private LifecycleReader() {}

    static Lifecycle read(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        JsonNode status = pod.path("status");
        List<JsonNode> allContainers = elements(spec, "initContainers", "containers");
        List<JsonNode> kept = allContainers.size() <= PodSpecReader.maxContainers(pod) ? allContainers : List.of();
        List<Lifecycle.Probe> probes = new ArrayList<>();
        Map<String, Lifecycle.Container> containers = new HashMap<>();
        for (JsonNode container : kept) {
            String name = text(container, "name");
            if (container.has("livenessProbe")) {
                probes.add(probe(name, "liveness", container.path("livenessProbe")));
            }
            if (container.has("startupProbe")) {
                probes.add(probe(name, "startup", container.path("startupProbe")));
            }
            containers.put(name, container(pod, container));
        }
        return new Lifecycle(
                pod.path("metadata").hasNonNull("deletionTimestamp"),
                deletion(pod.path("metadata")),
                spec.path("terminationGracePeriodSeconds").asInt(Lifecycle.DEFAULT_GRACE_SECONDS),
                List.copyOf(probes),
                Map.copyOf(containers),
                text(find(status, "conditions", "type", "AllContainersRestarting"), "status")
                        .equals("True"),
                pod.at("/metadata/generation").asLong(0) > 1,
                sandbox(find(status, "conditions", "type", "PodReadyToStartContainers")),
                changedAt(pod),
                DisruptionReader.read(pod),
                ReadinessReader.read(pod));
    }

    /** Reads a probe with Kubernetes' defaults. With those, a startup probe is over within 0 + 10 × 3 = 30 s. */
    public static Lifecycle.Probe probe(String container, String type, JsonNode probe) {
        int timeoutSeconds = probe.path("timeoutSeconds").asInt(1);
        int delaySeconds = probe.path("initialDelaySeconds").asInt(0);
        int periodSeconds = probe.path("periodSeconds").asInt(10);
        int failureThreshold = probe.path("failureThreshold").asInt(3);
        long withinSeconds = delaySeconds + (long) Math.max(timeoutSeconds, periodSeconds) * failureThreshold;
        return new Lifecycle.Probe(
                container,
                type,
                timeoutSeconds,
                type.equals("startup") ? withinSeconds : null,
                delaySeconds,
                periodSeconds,
                failureThreshold);
    }

    private static Lifecycle.Container container(JsonNode pod, JsonNode container) {
        List<String> sizesThatRestart = new ArrayList<>();
        for (JsonNode policy : container.path("resizePolicy")) {
            if (text(policy, "restartPolicy").equals("RestartContainer")) {
                sizesThatRestart.add(requestAndLimit(pod.path("spec"), container, text(policy, "resourceName")));
            }
        }
        JsonNode status =
                named(pod.path("status"), text(container, "name"), "containerStatuses", "initContainerStatuses");
        JsonNode state = status.path("state");
        boolean isStartedKnown = state.has("running") && status.path("started").isBoolean();
        return new Lifecycle.Container(
                policy(pod.path("spec"), container),
                Objects.hash(text(container, "image"), sizesThatRestart),
                !sizesThatRestart.isEmpty(),
                RestartRules.canRestartAll(container),
                container.path("lifecycle").has("postStart"),
                container.path("livenessProbe").has("exec")
                        || container.path("readinessProbe").has("exec"),
                isStartedKnown ? status.path("started").asBoolean() : null,
                text(state.path("waiting"), "reason").equals("PostStartHookError"),
                text(status.path("lastState").path("terminated"), "reason").equals(ContainerExit.RESET));
    }

    /**
     * Returns a text such as "1Gi/2Gi". A container without a limit gets its pod's limit
     * (containerResourcesFromRequirements of kuberuntime_manager.go, since 1.34).
     */
    private static String requestAndLimit(JsonNode spec, JsonNode container, String resource) {
        String limit = text(container.at("/resources/limits"), resource);
        return text(container.at("/resources/requests"), resource) + "/"
                + (limit.isEmpty() ? text(spec.at("/resources/limits"), resource) : limit);
    }

    /** Returns the entry with this name in one of two lists, or a missing node. */
    static JsonNode named(JsonNode parent, String name, String list, String otherList) {
        JsonNode found = find(parent, list, "name", name);
        return found.isMissingNode() ? find(parent, otherList, "name", name) : found;
    }

    /** Returns the container's restart policy, or else the pod's. An init container inherits Always as OnFailure. */
    static RestartPolicy policy(JsonNode spec, JsonNode container) {
        String ownPolicy = text(container, "restartPolicy");
        boolean isInit =
                !find(spec, "initContainers", "name", text(container, "name")).isMissingNode();
        return switch (ownPolicy.isEmpty() ? text(spec, "restartPolicy") : ownPolicy) {
            case "Always" -> isInit && ownPolicy.isEmpty() ? RestartPolicy.ON_FAILURE : RestartPolicy.ALWAYS;
            case "OnFailure" -> RestartPolicy.ON_FAILURE;
            default -> RestartPolicy.NEVER;
        };
    }

    /** Returns null unless the pod is deleted with time to shut down. The 1 s of kubectl delete --now is too short. */
    private static Lifecycle.@Nullable Deletion deletion(JsonNode metadata) {
        Instant deadline = instant(metadata, "deletionTimestamp");
        int graceSeconds = metadata.path("deletionGracePeriodSeconds").asInt(0);
        return deadline == null || graceSeconds <= 1 ? null : new Lifecycle.Deletion(deadline, graceSeconds);
    }

    private static Lifecycle.@Nullable Sandbox sandbox(JsonNode condition) {
        Instant since = instant(condition, "lastTransitionTime");
        return since == null
                ? null
                : new Lifecycle.Sandbox(text(condition, "status").equals("True"), since);
    }

    /** Returns the latest of the pod's creation, its start, and the changes of its conditions. */
    private static @Nullable Instant changedAt(JsonNode pod) {
        Instant latest =
                later(instant(pod.path("metadata"), "creationTimestamp"), instant(pod.path("status"), "startTime"));
        for (JsonNode condition : pod.path("status").path("conditions")) {
            latest = later(latest, instant(condition, "lastTransitionTime"));
        }
        return latest;
    }

    private static @Nullable Instant later(@Nullable Instant a, @Nullable Instant b) {
        return a == null || (b != null && b.isAfter(a)) ? b : a;
    }
}
