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
                "In at least 10 % of the last minute, all tasks of the container waited for I/O.",
                "Look at the disks and network file systems that it uses.");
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
                .fix("Look at the disks and network file systems that it uses."));
    }
}
