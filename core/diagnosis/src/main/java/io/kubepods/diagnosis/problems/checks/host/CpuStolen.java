package io.kubepods.diagnosis.problems.checks.host;

import static io.kubepods.diagnosis.problems.HumanUnits.cores;
import static io.kubepods.diagnosis.problems.HumanUnits.count;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.host.Host;
import io.kubepods.measure.node.Measurements;
import java.util.Set;

/**
 * Reports a container that is slow because the hypervisor takes CPU time from the node. This steal time comes from
 * /proc/stat, and some hypervisors do not report it. A task counts as running while its CPU is stolen, so a container
 * can be slow without any pressure.
 */
public final class CpuStolen implements Check {
    private static final String ID = "cpu_stolen";

    private static final double IDLE_CORES = 0.01;
    private static final String FIX =
            "Move the node to a host with free CPUs, or to a machine type with dedicated ones."
                    + " If it is a burstable machine, check its CPU credits. Higher requests do not help.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The hypervisor takes CPU time from the node. In the last minute, this steal time was at least 10 % of the node's total CPU time, and 25 % of its busy time. It is not reported for a container that is ready and idle.",
                        FIX,
                        Set.of(ListenOverflows.class))
                .with(Trait.SHARED_BY_NODE, Trait.SLOWS_PROGRAM)
                .alerts(CpuContention.TRIGGER);
    }

    @Override
    public Result run(Facts facts) {
        Measurements measured = facts.measured();
        Host.Steal steal = measured.onHost().steal();
        boolean waits = LimitUse.isCrowdedOut(requireNonNullElse(measured.cpu().contention(), 0.0));
        if (steal == null) {
            return waits ? Result.unknown("steal time", "no value") : Result.FINE;
        }
        boolean isAffected = waits
                || requireNonNullElse(measured.cpu().cores(), 0.0) >= IDLE_CORES
                || facts.overdue() != null
                || facts.end() != null;
        if (steal.explainedWaiting() == 0 || !isAffected) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("slowed down because the hypervisor takes " + percent(steal.ofAll())
                        + " of the node's CPU time")
                .severity(60 * steal.ofWanted())
                .evidence("The node has " + count(Math.max(1, Math.round(steal.cpus())), "CPU")
                        + ". In the last minute it used " + cores(steal.usedCores()) + ", and lost "
                        + cores(steal.stolenCores()) + " as steal time.")
                .evidence(
                        waits
                                ? "The container waited "
                                        + percent(measured.cpu().contention()) + " of the time for a CPU."
                                : "")
                .fix(FIX)
                .fixedBy(Problem.OPERATOR)
                .lacks(Problem.CPU));
    }

    /** True if steal time is this problem, or the worst one before this termination. No request or limit helps. */
    public static boolean isCauseOf(Problem problem) {
        return problem.id().equals(ID) || problem.before().stream().limit(1).anyMatch(CpuStolen::isCauseOf);
    }
}
