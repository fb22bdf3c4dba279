package io.kubepods.diagnosis.report.reporter;

import io.kubepods.measure.audit.Asked;
import io.kubepods.model.kubelet.OomScoreReason;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.QosReason;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.ResourceAmounts;
import java.util.Objects;
import java.util.function.LongFunction;

/** Says what a spec asks for, and which QoS class and oom_score_adj the kubelet derives from it. */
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
            case BURSTABLE -> whyNotGuaranteed(Objects.requireNonNull(why.gap()), why.isPodLevel());
        };
        boolean mayMislead = why.isPodLevel() && why.qos() != QosClass.GUARANTEED;
        return why.qos().apiName() + ", because " + reason
                + (mayMislead ? "; the containers' own resources do not count" : "") + ".";
    }

    static String of(OomScoreReason reason) {
        String why = switch (reason) {
            case OomScoreReason.ByRequest request -> formula(request);
            case OomScoreReason.ByClass fixed -> "the pod is " + fixed.qos().apiName();
            case OomScoreReason.NodeCritical _ -> "the pod is node-critical";
        };
        return reason.value() + ": " + why + ".";
    }

    static String of(Asked asked) {
        return switch (asked.setting()) {
            case CPU_REQUEST -> setting(asked, "CPU request", "requests.cpu", QuantityText::milliCpu);
            case CPU_LIMIT -> setting(asked, "CPU limit", "limits.cpu", QuantityText::milliCpu);
            case MEMORY_REQUEST -> setting(asked, "memory request", "requests.memory", QuantityText::bytes);
            case MEMORY_LIMIT -> setting(asked, "memory limit", "limits.memory", QuantityText::bytes);
            case ALLOCATABLE_CPU -> "allocatable cpu " + QuantityText.milliCpu(asked.amount());
            case ALLOCATABLE_MEMORY -> "at least the allocatable memory of " + QuantityText.bytes(asked.amount());
            case UNRESERVED_MEMORY -> "the node's memory minus reservations";
        };
    }

    private static String setting(Asked asked, String words, String field, LongFunction<String> format) {
        if (asked.amount() == Quantities.ABSENT) {
            return "no " + words + (asked.owner() == Asked.Owner.CONTAINERS ? " of all containers" : "");
        }
        String owner = switch (asked.owner()) {
            case SELF -> "";
            case POD -> " of the pod";
            case CONTAINERS -> " of its containers";
            case PODS -> " of its pods";
        };
        return field + " " + format.apply(asked.amount()) + owner;
    }

    private static String whyNotGuaranteed(QosReason.Gap gap, boolean isPodLevel) {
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
