package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.measure.audit.Finding;

/** Reports one {@link Finding} of the audit. Findings in the spec are only notes, because they may be intended. */
public record AuditFinding(Finding finding) implements Check {
    private static final int KERNEL_SEVERITY = 5;

    /** The severity and the texts of a finding. Only docs/reference/problems.md shows the details. */
    private record Words(int severity, String title, String evidence, String fix, String details) {}

    @Override
    public Kind kind() {
        Words words = words();
        String when =
                (words.evidence + " " + words.details).strip() + (words.severity == 0 ? " This is only a note." : "");
        return new Kind(finding.label(), Scope.CONTAINER, when, words.fix).with(Trait.OF_STYLE);
    }

    @Override
    public Result run(Facts facts) {
        if (!facts.files().findings().contains(finding)) {
            return Result.FINE;
        }
        Words words = words();
        return Result.of(Problem.titled(words.title)
                .severity(words.severity)
                .evidence(words.evidence)
                .fix(words.fix));
    }

    public String sentence() {
        return words().evidence;
    }

    private Words words() {
        return switch (finding) {
            case ONLY_CPU_MISSING_FROM_GUARANTEED ->
                new Words(
                        0,
                        "with CPU limits the pod would be Guaranteed",
                        "This container has a memory limit, but neither a CPU request nor a CPU limit.",
                        "Set requests.cpu and limits.cpu to the same value. If the pod should be Burstable, set only the request.",
                        "All memory limits of the pod equal their requests, so only CPU keeps the pod from being Guaranteed. A Burstable pod has less protection from OOM kills. The container also gets the lowest CPU weight.");
            case SIDECAR_DEMOTES_POD ->
                new Words(
                        0,
                        "without this container the pod would be Guaranteed",
                        "All other containers have CPU and memory limits equal to their requests.",
                        "Set its limits equal to its requests.",
                        "This sidecar makes the whole pod Burstable. That also raises the main container's oom_score_adj.");
            case MEMORY_LIMIT_IN_MEGABYTES ->
                new Words(
                        0,
                        "its memory limit is in M, not Mi",
                        "The limit is in M (1,000,000 bytes). Probably Mi (1,048,576 bytes) was meant, which is 5 % more.",
                        "Write Mi.",
                        "It is reported if the request uses Mi, or if the number is typical for powers of two, such as 512M.");
            case CPU_LIMIT_BELOW_10M ->
                new Words(
                        0,
                        "its CPU limit is below 10m",
                        "The kernel accepts no CPU limit below 10m, so the container gets 10m: 1 ms of CPU time in every 100 ms.",
                        "Raise the limit, or remove it.",
                        "");
            case FRACTIONAL_CPU_LIMIT ->
                new Words(
                        0,
                        "its CPU limit is no whole number",
                        "The limit is above one core, and has a fraction. Some language runtimes round it up to choose their number of threads. These threads then use up"
                                + " the quota before the period ends.",
                        "Set a whole number, or set the runtime's number of threads.",
                        "");
            case LIMIT_FAR_ABOVE_REQUEST ->
                new Words(
                        0,
                        "its memory limit is far above its request",
                        "The limit is at least four times the request, on a node where the limits of all pods exceed the memory.",
                        "Raise the request to the memory that the container uses.",
                        "If the pods use what their limits allow, the kernel kills the containers with the lowest requests.");
            case OOM_GROUP_RESET ->
                new Words(
                        KERNEL_SEVERITY,
                        "memory.oom.group was reset",
                        "memory.oom.group is 0, but the kubelet had set it to 1. Now an OOM kills one process and leaves the others of the container running.",
                        "Restart the pod. Until the container runtime is updated, do not run systemctl daemon-reload on nodes with pods.",
                        "systemctl daemon-reload resets the file if the runtime wrote it without telling systemd (runc up to 1.5.1). It is reported only if the agent is sure that the file was 1.");
            case STALE_MEMORY_QOS ->
                new Words(
                        KERNEL_SEVERITY,
                        "still has values from MemoryQoS",
                        "MemoryQoS is now switched off in the kubelet, but memory.high, memory.low or memory.min is still set.",
                        "Restart the pod.",
                        "The kernel still slows the container down at memory.high. This check needs `--kubelet.config`.");
            case MEMORY_PROTECTION_BROKEN ->
                new Words(
                        KERNEL_SEVERITY,
                        "its memory protection is broken",
                        "memory.min or memory.low has no full effect, because a parent cgroup has a lower value.",
                        "Give the cgroups above it at least the same protection.",
                        "In Kubernetes 1.36, kubepods has no memory.low. In kind, the pods are below a cgroup without any protection.");
            case MEMORY_MIN_EQUALS_MAX ->
                new Words(
                        KERNEL_SEVERITY,
                        "its page cache cannot be reclaimed",
                        "memory.min equals memory.max, and page cache fills at least half of the limit.",
                        "Set the memory limit above the request.",
                        "The container can be OOM-killed while its memory is full of files.");
        };
    }
}
