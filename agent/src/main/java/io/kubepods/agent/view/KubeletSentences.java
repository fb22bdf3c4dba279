package io.kubepods.agent.view;

import io.kubepods.kubelet.OomScoreReason;
import io.kubepods.kubelet.QosClass;
import io.kubepods.kubelet.QosReason;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.kubelet.ResourceAmounts;
import java.util.Objects;

/** Explains the QoS class and oom_score_adj that the kubelet derives from a spec. */
final class KubeletSentences {
    private KubeletSentences() {}

    static String of(QosReason why) {
        String reason = switch (why.qos()) {
            case BESTEFFORT ->
                (why.isPodLevel() ? "spec.resources has no" : "no container has a")
                        + " request or limit for CPU or memory";
            case GUARANTEED ->
                (why.isPodLevel() ? "spec.resources" : "every container")
                        + " has CPU and memory limits, and requests that equal them";
            case BURSTABLE -> gap(Objects.requireNonNull(why.gap()), why.isPodLevel());
        };
        boolean mayMislead = why.isPodLevel() && why.qos() != QosClass.GUARANTEED;
        return why.qos().apiName() + ", because " + reason
                + (mayMislead ? "; the containers' own resources do not count" : "") + ".";
    }

    static String of(OomScoreReason reason) {
        if (reason instanceof OomScoreReason.ByRequest formula) {
            return reason.value() + ": " + formula(formula) + ".";
        }
        return reason.value() + ": the pod is "
                + (reason instanceof OomScoreReason.ByClass fixed ? fixed.qos().apiName() : "node-critical") + ".";
    }

    private static String gap(QosReason.Gap gap, boolean isPodLevel) {
        ResourceAmounts requests = gap.resources().requests();
        ResourceAmounts limits = gap.resources().limits();
        String what = switch (gap.kind()) {
            case NO_CPU_LIMIT -> "no CPU limit";
            case NO_MEMORY_LIMIT -> "no memory limit";
            case CPU_REQUEST_DIFFERS ->
                difference("CPU", requests.hasCpu(), QuantityText.cpu(requests), QuantityText.cpu(limits));
            case MEMORY_REQUEST_DIFFERS ->
                difference("memory", requests.hasMemory(), QuantityText.memory(requests), QuantityText.memory(limits));
        };
        return (isPodLevel ? "spec.resources" : "container " + gap.container()) + " has " + what;
    }

    private static String difference(String resource, boolean hasRequest, String request, String limit) {
        return (hasRequest ? "a " + resource + " request of " + request : "no " + resource + " request")
                + ", but a limit of " + limit;
    }

    private static String formula(OomScoreReason.ByRequest score) {
        String bound = switch (score.bound()) {
            case NONE -> "";
            case MAIN_CONTAINERS -> "; a sidecar gets at most the highest value of the main containers";
            case BURSTABLE_RANGE -> "; the value is limited to 3 to 999 for Burstable pods";
        };
        return "1000 - 1000 * " + score.requestBytes() + " / " + score.capacityBytes() + " = " + score.unbounded()
                + ", from the memory request"
                + (score.hasShareOfPod() ? ", the container's share of the pod's request" : "")
                + " and the node's memory" + bound
                + (score.isResized() ? "; processes that started before a resize keep their value" : "");
    }
}
