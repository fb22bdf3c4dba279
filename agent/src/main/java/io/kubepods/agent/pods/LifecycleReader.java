package io.kubepods.agent.pods;

import static io.kubepods.agent.kube.KubernetesJson.elements;
import static io.kubepods.agent.kube.KubernetesJson.find;
import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.agent.kube.ErrorMessages;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.PodSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Reads the probes of a pod, and why Kubernetes stops it. */
final class LifecycleReader {
    /** Only the message has these values (evictionMessage of pkg/kubelet/eviction/helpers.go, 1.36). */
    private static final Pattern SHORTAGE = Pattern.compile(
            "The node was low on resource: (memory|ephemeral-storage|inodes|pids)\\.(?: Threshold quantity: (\\S+), available: (\\S+)\\.)?");

    private static final Pattern STORAGE_LIMIT = Pattern.compile("ephemeral (local )?storage|EmptyDir volume");

    private LifecycleReader() {}

    static Lifecycle read(JsonNode pod, PodSpec kept) {
        JsonNode spec = pod.path("spec");
        boolean isDeleted = pod.path("metadata").hasNonNull("deletionTimestamp");
        List<JsonNode> all = elements(spec, "initContainers", "containers");
        List<JsonNode> containers = all.size() <= PodSpecReader.maxContainers(pod) ? all : List.of();
        List<Lifecycle.Probe> probes = new ArrayList<>();
        Map<String, Integer> versions = new HashMap<>();
        for (JsonNode container : containers) {
            String name = text(container, "name");
            if (container.has("livenessProbe")) {
                probes.add(probe(name, "liveness", container.path("livenessProbe")));
            }
            if (container.has("startupProbe")) {
                probes.add(probe(name, "startup", container.path("startupProbe")));
            }
            versions.merge(name, version(container), Math::max);
        }
        return new Lifecycle(
                // Without the spec, the normal end of an init container would count as a problem.
                text(spec, "restartPolicy").equals("Always") && !kept.isTooLarge(),
                isDeleted,
                List.copyOf(probes),
                Map.copyOf(versions),
                disruption(pod, isDeleted),
                ReadinessReader.read(pod));
    }

    private static Lifecycle.Probe probe(String container, String type, JsonNode probe) {
        int timeout = probe.path("timeoutSeconds").asInt(1);
        long attempt = Math.max(timeout, probe.path("periodSeconds").asInt(10));
        long within = probe.path("initialDelaySeconds").asInt(0)
                + attempt * probe.path("failureThreshold").asInt(3);
        return new Lifecycle.Probe(container, type, timeout, type.equals("startup") ? within : null);
    }

    private static int version(JsonNode container) {
        List<JsonNode> restarting = new ArrayList<>();
        for (JsonNode policy : container.path("resizePolicy")) {
            if (text(policy, "restartPolicy").equals("RestartContainer")) {
                restarting.addAll(container.path("resources").findValues(text(policy, "resourceName")));
            }
        }
        return Objects.hash(text(container, "image"), restarting);
    }

    /** The control plane sets the condition before it deletes the pod, and the deletion may never follow. */
    private static Lifecycle.@Nullable Disruption disruption(JsonNode pod, boolean isDeleted) {
        JsonNode status = pod.path("status");
        JsonNode condition = find(status, "conditions", "type", "DisruptionTarget");
        boolean isTarget = text(condition, "status").equals("True");
        boolean isByKubelet = PodReader.hasEnded(pod) && !text(status, "reason").isEmpty();
        if (!isByKubelet && !(isTarget && isDeleted)) {
            return null;
        }
        JsonNode source = isByKubelet ? status : condition;
        String reason = ErrorMessages.oneLine(text(source, "reason"), PodLimits.WORD);
        String message = ErrorMessages.oneLine(text(source, "message"), PodLimits.MESSAGE);
        // A pod that the kubelet did not admit has no conditions. Its reason can be Evicted too.
        boolean isRejected = message.startsWith("Pod was rejected");
        Instant time = isTarget
                ? PodReader.instant(condition, "lastTransitionTime")
                : isRejected ? PodReader.instant(status, "startTime") : null;
        if (isRejected || !reason.equals("Evicted")) {
            return new Lifecycle.Disruption(reason, message, isByKubelet, time, null, null, null);
        }
        Matcher shortage = SHORTAGE.matcher(message);
        if (shortage.lookingAt()) {
            return new Lifecycle.Disruption(
                    reason,
                    message,
                    isByKubelet,
                    time,
                    shortage.group(1),
                    amount(shortage.group(2)),
                    amount(shortage.group(3)));
        }
        String resource = STORAGE_LIMIT.matcher(message).find() ? "ephemeral-storage" : "unknown";
        return new Lifecycle.Disruption(reason, message, isByKubelet, time, resource, null, null);
    }

    private static @Nullable Long amount(@Nullable String quantity) {
        Number amount = quantity == null ? null : QuantityReader.amount(StringNode.valueOf(quantity));
        return amount == null ? null : amount.longValue();
    }
}
