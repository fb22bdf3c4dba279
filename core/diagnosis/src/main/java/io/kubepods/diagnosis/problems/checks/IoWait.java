package io.kubepods.diagnosis.problems.checks;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.count;
import static io.kubepods.diagnosis.problems.HumanUnits.listed;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.measure.host.Host;
import io.kubepods.measure.node.Measurements;
import java.util.ArrayList;
import java.util.List;

/** Reports a container whose tasks all wait for I/O, and names who keeps its disk busy. */
public final class IoWait implements Check {
    public static final Result NO_PRESSURE =
            Result.unknown("waits for CPU, memory and I/O", "the kernel has no pressure files");

    private static final double MIN_WAIT_SHARE = 0.1;

    @Override
    public Kind kind() {
        return new Kind(
                        "io_wait",
                        Scope.RUNNING_CONTAINER,
                        "In at least 10 % of the last minute, all tasks of the container waited for I/O. If the cause is too little memory, the agent reports the memory shortage instead. If the container's disk is busy, the agent names the pod or system service that causes two thirds of the load.",
                        "Look at the latency of its volumes, and at other pods that use the same disks.")
                .with(Trait.SHARED_BY_NODE, Trait.SLOWS_PROGRAM);
    }

    @Override
    public Result run(Facts facts) {
        Double share = facts.measured().ioWait();
        if (share == null) {
            return NO_PRESSURE;
        }
        if (!waits(facts.measured())) {
            return Result.FINE;
        }
        String waited = "waited " + percent(share) + " of the time for I/O";
        // The kernel does not say which disk a task waits for. So if NFS is slow, this may wrongly blame a local disk.
        Host.BusyDisk disk = facts.measured().onHost().disk();
        Problem.Builder problem = Problem.titled(waited).severity(50 * share);
        if (disk == null) {
            return Result.of(problem.evidence(
                            "In that time, none of its threads could go on before a disk or a network file system had answered.")
                    .fix("Look at the latency of its volumes, and at other pods that use the same disks."));
        }
        problem.evidence(traffic(disk));
        if (disk.isOwn()) {
            return Result.of(problem.title(waited + ", and its own pod keeps the disk " + disk.device() + " busy")
                    .fix("Let it read and write less, or give it a faster disk."));
        }
        return Result.of(problem.title(waited + ", while " + disk.user() + " kept the disk " + disk.device() + " busy")
                .fix("Slow down or move " + disk.user() + ", or give one of the two a disk of its own.")
                .fixedBy(Problem.OPERATOR));
    }

    public static boolean waits(Measurements measured) {
        return measured.ioWait() != null && measured.ioWait() >= MIN_WAIT_SHARE;
    }

    /** Describes the load: "ml/backup writes 80Mi a second, in 160 requests. The disk was busy 98 % of the time." */
    public static String traffic(Host.BusyDisk disk) {
        List<String> amounts = new ArrayList<>();
        if (disk.readBytes() >= disk.writtenBytes() / 100) {
            amounts.add("reads " + bytes(disk.readBytes()));
        }
        if (disk.writtenBytes() >= disk.readBytes() / 100) {
            amounts.add("writes " + bytes(disk.writtenBytes()));
        }
        return disk.user() + " " + listed(amounts) + " a second, in " + count(disk.requests(), "request") + "."
                + (disk.busy() == null ? "" : " The disk was busy " + percent(disk.busy()) + " of the time.");
    }
}
