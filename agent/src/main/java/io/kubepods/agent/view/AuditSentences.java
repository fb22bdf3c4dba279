package io.kubepods.agent.view;

import io.kubepods.audit.Asked;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.Finding;
import io.kubepods.kubelet.Quantities;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.report.PodReport;
import java.util.function.LongFunction;

/** Describes findings, and the comparison of a file with the spec. */
final class AuditSentences {
    private AuditSentences() {}

    /** A few words, such as "fractional CPU limit". */
    static String title(Finding finding) {
        return finding.label().replace('_', ' ').replace("cpu", "CPU");
    }

    static String of(Finding finding) {
        return switch (finding) {
            case ONLY_CPU_MISSING_FROM_GUARANTEED ->
                "This container has a memory limit, but neither a CPU request nor a CPU limit. With CPU limits the pod would be"
                        + " Guaranteed.";
            case SIDECAR_DEMOTES_POD ->
                "Without this container the pod would be Guaranteed: all others have CPU and memory limits equal to their requests.";
            case MEMORY_LIMIT_IN_MEGABYTES ->
                "The memory limit is in M (1,000,000 bytes). Probably Mi (1,048,576 bytes) was meant, which is 5 % more.";
            case CPU_LIMIT_BELOW_10M ->
                "The CPU limit is below 10m, the lowest that the kernel accepts. The container gets 10m: 1 ms of CPU time in every"
                        + " 100 ms.";
            case FRACTIONAL_CPU_LIMIT ->
                "The CPU limit is above one core and not a whole number. Language runtimes that derive their number of threads from it"
                        + " round up, and the threads use up the quota before the period ends.";
            case OOM_GROUP_RESET ->
                "memory.oom.group is 0, but the kubelet had it set to 1. An OOM kills one process and leaves the others of the container"
                        + " running. The cause is systemctl daemon-reload, if the runtime writes the file without telling systemd.";
            case STALE_MEMORY_QOS ->
                "memory.high, memory.low or memory.min still has a value from MemoryQoS, which is now switched off in the kubelet.";
            case MEMORY_PROTECTION_BROKEN ->
                "memory.min or memory.low has no full effect, because a parent cgroup has a lower value.";
            case MEMORY_MIN_EQUALS_MAX ->
                "memory.min equals memory.max, and at least half of it is page cache, which cannot be reclaimed before the limit is"
                        + " hit.";
            case LIMIT_FAR_ABOVE_REQUEST ->
                "The memory limit is at least four times the request, on a node where the limits of all pods exceed the memory.";
        };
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

    static String verdict(PodReport.FileCheck file) {
        return switch (file.verdict()) {
            case AS_ASKED -> "as asked";
            case DIFFERS -> "differs";
            case DRIFT -> "DRIFT";
            case RESIZING -> "resize in progress";
            case NOT_THERE ->
                file.file() == EnforcedFile.OOM_SCORE_ADJ ? "no visible process" : "not supported by this kernel";
            case UNKNOWN -> "spec unknown";
        };
    }
}
