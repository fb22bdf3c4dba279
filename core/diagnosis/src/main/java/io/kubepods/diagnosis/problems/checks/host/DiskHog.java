package io.kubepods.diagnosis.problems.checks.host;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.measure.host.Host;
import io.kubepods.measure.node.Measurements;
import java.util.List;
import java.util.stream.Stream;

/** Reports a pod that keeps a disk busy while other pods wait for that disk. */
public final class DiskHog implements Check {
    private static final String FIX =
            "Let it read and write less or more slowly, or give it a disk of its own. Kubernetes has no limit for disk I/O.";

    @Override
    public Kind kind() {
        return new Kind(
                        "disk_hog",
                        Scope.POD,
                        "Other pods wait for a disk that is busy at least half of the time, and this pod causes two thirds of its load."
                                + " The kernel does not say which disk a task waits for. So if NFS is slow, the agent may wrongly blame a local disk.",
                        FIX)
                .with(Trait.HARMS_NODE);
    }

    @Override
    public Result run(Facts facts) {
        Host.BusyDisk disk = facts.running().stream()
                .flatMap(each -> Stream.ofNullable(each.onHost().disk()))
                .filter(Host.BusyDisk::isOwn)
                .findFirst()
                .orElse(null);
        if (disk == null) {
            return Result.FINE;
        }
        List<String> victims = facts.neighbours().stream()
                .filter(pod -> pod.running().stream().anyMatch(each -> waitsForDiskOf(each, disk.user())))
                .map(Facts.Neighbour::pod)
                .toList();
        if (victims.isEmpty()) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("keeps the disk " + disk.device() + " busy, while other pods wait")
                .severity(20)
                .evidence(IoWait.traffic(disk))
                .evidence("Waiting for I/O: " + Victims.listed(victims) + ".")
                .fix(FIX));
    }

    private static boolean waitsForDiskOf(Measurements other, String user) {
        Host.BusyDisk disk = other.onHost().disk();
        return IoWait.waits(other) && disk != null && disk.user().equals(user);
    }
}
