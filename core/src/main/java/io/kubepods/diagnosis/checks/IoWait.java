package io.kubepods.diagnosis.checks;

import static io.kubepods.diagnosis.HumanUnits.percent;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;

public final class IoWait implements Check {
    public static final Result NO_PRESSURE =
            Result.unknown("waits for CPU, memory and I/O", "the kernel has no pressure files");

    private static final double MUCH = 0.1;

    @Override
    public Kind kind() {
        return new Kind(
                "io_wait",
                Scope.RUNNING_CONTAINER,
                "In at least 10 % of the last minute, all tasks of the container waited for I/O. If it lacks memory for its files, that is reported instead.",
                "Look at the latency of its volumes, and at other pods that use the same disks.");
    }

    @Override
    public Result run(Facts facts) {
        Double share = facts.measured().ioWait();
        if (share == null) {
            return NO_PRESSURE;
        }
        if (share < MUCH) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("waited " + percent(share) + " of the time for I/O")
                .severity(50 * share)
                .evidence(
                        "In that time, none of its threads could go on before a disk or a network file system had answered.")
                .fix("Look at the latency of its volumes, and at other pods that use the same disks."));
    }
}
