package io.kubepods.diagnosis.problems.checks.host;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.problems.Blame;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.cpu.PodThrottled;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import io.kubepods.diagnosis.problems.checks.cpu.ThrottledInBursts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports a pod whose workload is the culprit while other pods wait for CPUs. A workload that accepts this problem may
 * serve clients, so the node's alert does not name it as the cause. See {@link Blame#cause}.
 */
public final class CpuHog implements Check {
    public static final String ID = Blame.CPU_HOG;

    private static final Duration STARTUP = Duration.ofMinutes(1);

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.POD,
                        "Other pods wait for CPUs, and this pod's workload is [the culprit](../runbooks.md#kubepodsnodecpucontention)."
                                + " Its work is not urgent, and it uses far more CPU than it requests.",
                        "Give it a CPU limit, and accept `throttled`. If clients do wait for it, set no limit, and accept `cpu_hog`.",
                        Set.of(CpuContention.class, Throttled.class, ThrottledInBursts.class, PodThrottled.class))
                .with(Trait.HARMS_NODE);
    }

    @Override
    public Result run(Facts facts) {
        Blame blame = facts.node().cpuBlame();
        if (blame == null
                || !blame.blames(facts.pod())
                || !isPastItsStart(
                        facts, requireNonNull(blame.culprit()).largest().name())) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("uses far more CPU than it requests, while other pods wait")
                .severity(20)
                .evidence(facts.node().cpuWords().users(null))
                .evidence("Waiting for CPUs: " + facts.node().cpuWords().waiting() + ".");
        List<Edit> edits = blame.edits();
        if (edits.isEmpty()) {
            return Result.of(problem.fix("Run fewer of its pods on this node, or find out what keeps them so busy."));
        }
        return Result.of(problem.fix(
                FixWords.limitForCulprit(edits.getFirst().to() + " for its container "
                                + edits.getFirst().container()) + " " + FixWords.IF_CULPRIT_SERVES,
                Stream.concat(edits.stream(), Stream.of(Edit.ACCEPT_THROTTLING)).toList()));
    }

    /** True after the container's first minute, because many programs need much more CPU for their start. A container that the status does not show yet has just started. */
    private static boolean isPastItsStart(Facts facts, String container) {
        Instant latestStart = facts.time().minus(STARTUP);
        return requireNonNull(facts.pod()).containers().values().stream()
                .filter(each -> each.name().equals(container) && each.current() && each.exit() == null)
                .anyMatch(each -> each.startedAt() == null || !each.startedAt().isAfter(latestStart));
    }
}
