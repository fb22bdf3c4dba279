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
        List<JsonNode> all = elements(spec, "initContainers", "containers");
        List<JsonNode> kept = all.size() <= PodSpecReader.maxContainers(pod) ? all : List.of();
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

    public static Lifecycle.Probe probe(String container, String type, JsonNode probe) {
        int timeout = probe.path("timeoutSeconds").asInt(1);
        int delay = probe.path("initialDelaySeconds").asInt(0);
        int period = probe.path("periodSeconds").asInt(10);
        int threshold = probe.path("failureThreshold").asInt(3);
        long within = delay + (long) Math.max(timeout, period) * threshold;
        return new Lifecycle.Probe(
                container, type, timeout, type.equals("startup") ? within : null, delay, period, threshold);
    }

    private static Lifecycle.Container container(JsonNode pod, JsonNode container) {
        List<String> restarting = new ArrayList<>();
        for (JsonNode policy : container.path("resizePolicy")) {
            if (text(policy, "restartPolicy").equals("RestartContainer")) {
                restarting.add(size(pod.path("spec"), container, text(policy, "resourceName")));
            }
        }
        JsonNode status =
                named(pod.path("status"), text(container, "name"), "containerStatuses", "initContainerStatuses");
        JsonNode state = status.path("state");
        boolean isStartedKnown = state.has("running") && status.path("started").isBoolean();
        return new Lifecycle.Container(
                policy(pod.path("spec"), container),
                Objects.hash(text(container, "image"), restarting),
                !restarting.isEmpty(),
                RestartRules.canRestartAll(container),
                container.path("lifecycle").has("postStart"),
                container.path("livenessProbe").has("exec")
                        || container.path("readinessProbe").has("exec"),
                isStartedKnown ? status.path("started").asBoolean() : null,
                text(state.path("waiting"), "reason").equals("PostStartHookError"),
                text(status.path("lastState").path("terminated"), "reason").equals(ContainerExit.RESET));
    }

    /** A container without a limit gets its pod's (containerResourcesFromRequirements of kuberuntime_manager.go, since 1.34). */
    private static String size(JsonNode spec, JsonNode container, String resource) {
        String limit = text(container.at("/resources/limits"), resource);
        return text(container.at("/resources/requests"), resource) + "/"
                + (limit.isEmpty() ? text(spec.at("/resources/limits"), resource) : limit);
    }

    /** Returns the entry with this name in one of two lists, or a missing node. */
    static JsonNode named(JsonNode parent, String name, String list, String otherList) {
        JsonNode found = find(parent, list, "name", name);
        return found.isMissingNode() ? find(parent, otherList, "name", name) : found;
    }

    /** An init container that has succeeded does not run again, whatever the pod's policy. */
    static RestartPolicy policy(JsonNode spec, JsonNode container) {
        String own = text(container, "restartPolicy");
        boolean isInit =
                !find(spec, "initContainers", "name", text(container, "name")).isMissingNode();
        return switch (own.isEmpty() ? text(spec, "restartPolicy") : own) {
            case "Always" -> isInit && own.isEmpty() ? RestartPolicy.ON_FAILURE : RestartPolicy.ALWAYS;
            case "OnFailure" -> RestartPolicy.ON_FAILURE;
            default -> RestartPolicy.NEVER;
        };
    }

    /** kubectl delete --now asks for one second, which is no time to shut down. */
    private static Lifecycle.@Nullable Deletion deletion(JsonNode metadata) {
        Instant deadline = instant(metadata, "deletionTimestamp");
        int seconds = metadata.path("deletionGracePeriodSeconds").asInt(0);
        return deadline == null || seconds <= 1 ? null : new Lifecycle.Deletion(deadline, seconds);
    }

    private static Lifecycle.@Nullable Sandbox sandbox(JsonNode condition) {
        Instant since = instant(condition, "lastTransitionTime");
        return since == null
                ? null
                : new Lifecycle.Sandbox(text(condition, "status").equals("True"), since);
    }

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
