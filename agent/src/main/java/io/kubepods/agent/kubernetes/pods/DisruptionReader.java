package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.pods.PodReader.instant;

import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.model.kubelet.Lifecycle.Disruption;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Reads why Kubernetes has stopped a pod. */
public final class DisruptionReader {
    private static final String EVICTED = "Evicted";
    private static final String STORAGE = "ephemeral-storage";
    private static final String BY_KUBELET = "TerminationByKubelet";

    /** Finds values that only the message has (evictionMessage of pkg/kubelet/eviction/helpers.go, 1.36). */
    private static final Pattern SHORTAGE = Pattern.compile(
            "The node was low on resource: (memory|ephemeral-storage|inodes|pids)\\.(?: Threshold quantity: (\\S+), available: (\\S+)\\.)?");

    private static final Pattern STORAGE_LIMIT = Pattern.compile("ephemeral (local )?storage|EmptyDir volume");

    private DisruptionReader() {}

    /** Returns why Kubernetes stops or has stopped the pod; null if the pod shows no such reason. */
    static @Nullable Disruption read(JsonNode pod) {
        JsonNode status = pod.path("status");
        JsonNode condition = find(status, "conditions", "type", "DisruptionTarget");
        boolean isTarget = text(condition, "status").equals("True");
        Instant time = isTarget ? instant(condition, "lastTransitionTime") : null;
        boolean hasEnded = PodReader.hasEnded(pod);
        if (hasEnded && !text(status, "reason").isEmpty() && !isFalseDeadlineExceeded(pod)) {
            return byKubelet(reason(status), message(status), time);
        }
        // If all containers answer SIGTERM with 0, the phase becomes Succeeded. The kubelet then drops its reason and
        // message, and only the condition remains (generateAPIPodStatus of pkg/kubelet/kubelet_pods.go, 1.30 to 1.37).
        if (hasEnded && isTarget && reason(condition).equals(BY_KUBELET)) {
            return byKubelet(reasonFromMessage(message(condition)), message(condition), time);
        }
        if (pod.path("metadata").hasNonNull("deletionTimestamp")) {
            // The control plane sets the condition before it deletes the pod, and the deletion may never follow.
            return isTarget
                    ? new Disruption(reason(condition), message(condition), false, time, null, null, null)
                    : null;
        }
        // An eviction for a storage limit sets no condition. Nothing else lets such a pod succeed, unless it is static.
        boolean isEvictedForStorage = text(status, "phase").equals("Succeeded")
                && hasAlwaysRestartedContainer(pod.path("spec"))
                && !PodReader.isStatic(pod);
        return isEvictedForStorage ? new Disruption(EVICTED, "", true, null, STORAGE, null, null) : null;
    }

    private static String reason(JsonNode source) {
        return ErrorMessages.oneLine(text(source, "reason"), PodLimits.WORD);
    }

    private static String message(JsonNode source) {
        return ErrorMessages.oneLine(text(source, "message"), PodLimits.MESSAGE);
    }

    private static boolean hasAlwaysRestartedContainer(JsonNode spec) {
        return elements(spec, "containers").stream()
                .anyMatch(each -> LifecycleReader.policy(spec, each) == RestartPolicy.ALWAYS);
    }

    /** Returns true if a pod that finished in time has the reason DeadlineExceeded. A restarted kubelet writes that. */
    private static boolean isFalseDeadlineExceeded(JsonNode pod) {
        JsonNode status = pod.path("status");
        if (!text(status, "reason").equals("DeadlineExceeded")) {
            return false;
        }
        Instant start = instant(status, "startTime");
        int deadlineSeconds = pod.path("spec").path("activeDeadlineSeconds").asInt(0);
        List<JsonNode> containers = elements(status, "containerStatuses");
        boolean hasFailedInTime = start != null
                && text(pod.path("spec"), "restartPolicy").equals("Never")
                && !containers.isEmpty()
                && containers.stream().allMatch(each -> hasEndedBefore(each, start.plusSeconds(deadlineSeconds)));
        return hasFailedInTime || text(status, "phase").equals("Succeeded");
    }

    private static boolean hasEndedBefore(JsonNode container, Instant time) {
        Instant finishedAt = instant(container.path("state").path("terminated"), "finishedAt");
        return finishedAt != null && finishedAt.isBefore(time);
    }

    /** Returns the reason for a message of eviction_manager.go, preemption.go or nodeshutdown_manager.go. */
    private static String reasonFromMessage(String message) {
        if (message.startsWith("The node ")) {
            return EVICTED;
        }
        if (message.startsWith("Pod was preempted")) {
            return "Preempting";
        }
        return message.contains("node shutdown") ? "Terminated" : BY_KUBELET;
    }

    /** Returns a disruption by the kubelet. For an eviction, the message gives the resource and its amounts. */
    public static Disruption byKubelet(String reason, String message, @Nullable Instant time) {
        Disruption plain = new Disruption(reason, message, true, time, null, null, null);
        if (plain.isRejection() || !reason.equals(EVICTED)) {
            return plain;
        }
        Matcher shortage = SHORTAGE.matcher(message);
        if (shortage.lookingAt()) {
            return new Disruption(
                    reason,
                    message,
                    true,
                    time,
                    shortage.group(1),
                    amount(shortage.group(2)),
                    amount(shortage.group(3)));
        }
        String resource = STORAGE_LIMIT.matcher(message).find() ? STORAGE : "unknown";
        return new Disruption(reason, message, true, time, resource, null, null);
    }

    private static @Nullable Long amount(@Nullable String quantity) {
        Number amount = quantity == null ? null : QuantityReader.amount(StringNode.valueOf(quantity));
        return amount == null ? null : amount.longValue();
    }
}
