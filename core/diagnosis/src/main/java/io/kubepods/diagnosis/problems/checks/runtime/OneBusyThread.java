package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.HumanUnits.cores;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.runtime.ThreadUse;

/** Adds a note if one thread does most of a container's work, so that more CPU would not help. */
public final class OneBusyThread implements Check {
    private static final double MIN_BUSIEST_CORES = 0.9;

    /** The container's CPU use from which other threads do a good part of the work. */
    private static final double MAX_CORES = 1.5;

    private static final String FIX =
            "If it is too slow, spread the work over more threads or replicas. More CPU does not help.";

    @Override
    public Kind kind() {
        return new Kind(
                "one_busy_thread",
                Scope.RUNNING_CONTAINER,
                "One thread runs at least 90 % of the time and does most of the work, without a CPU limit or under one of more than one core. This is only a note, because batch work looks the same.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        ThreadUse threads = facts.measured().runtimeOrUnknown().threads();
        Measurements.Cpu cpu = facts.measured().cpu();
        Measurements.Throttling quota = cpu.own() != null ? cpu.own() : cpu.pods();
        Double limitCores = quota == null ? null : quota.limitCores();
        Double usedCores = cpu.cores();
        if (threads == null
                || threads.busiestCores() < MIN_BUSIEST_CORES
                || usedCores == null
                || usedCores >= MAX_CORES
                || (limitCores != null && isHeldBack(limitCores, threads))) {
            return Result.FINE;
        }
        String unused = limitCores == null ? "more than one CPU" : "its CPU limit of " + cores(limitCores);
        return Result.of(Problem.titled("one thread runs " + percent(Math.min(1, threads.busiestCores()))
                        + " of the time, and cannot use " + unused)
                .fix(FIX));
    }

    /** Returns true if the limit, and not the number of threads, may be what holds the container back. */
    private static boolean isHeldBack(double limitCores, ThreadUse threads) {
        return limitCores <= 1 || threads.isThrottled();
    }
}
