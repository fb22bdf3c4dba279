package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.NodeDisk;
import io.kubepods.measure.storage.PodDisk;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Reports a pod that may be evicted, or cannot write, because others fill a disk of its node. */
public final class NodeDiskShort implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "node_disk_short",
                        Scope.POD,
                        "A disk of the node is within 3 % of the kubelet's eviction threshold for space or inodes, or will soon reach it. The problem is not reported if deleting images will probably free enough space, or if the kubelet would first evict another pod that fills the disk. For the first minute, it is only a note. This check needs `--kubelet.stats`.",
                        "Free space on the node, or enlarge its disk.")
                .with(Trait.SHARED_BY_NODE);
    }

    @Override
    public Result run(Facts facts) {
        DiskSpace space = facts.diskSpace();
        if (space == null || space.equals(DiskSpace.OFF)) {
            return Result.FINE;
        }
        if (space.disks().isEmpty()) {
            return DiskWords.notMeasured(facts);
        }
        PodDisk pod = DiskWords.podDiskOrNull(facts);
        if (pod != null && DiskShortage.all(space).anyMatch(shortage -> shortage.isCausedBy(pod))) {
            return Result.FINE; // FillsNodeDisk reports it
        }
        // The kubelet measures disks and pods at different times. So one reading can show a full disk without the pod
        // that has just filled it, or has just terminated.
        DiskSpace before = space.before();
        boolean lasts = before == null || DiskShortage.all(before).anyMatch(shortage -> isAtRisk(facts, shortage, pod));
        return DiskShortage.all(space)
                .filter(shortage -> shortage.isFull() || isAtRisk(facts, shortage, pod))
                .map(shortage -> problem(shortage, lasts))
                .max(Comparator.comparingInt(Problem::severity))
                .map(worst -> Result.of(worst.toBuilder()))
                .orElse(Result.FINE);
    }

    private static Problem problem(DiskShortage shortage, boolean lasts) {
        boolean hasCause = shortage.pods().stream().anyMatch(shortage::isCausedBy);
        String what = shortage.disk().signal().isInodes() ? "inodes" : "space";
        int severityIfNotFull = lasts ? 40 : 0;
        return shortage.describe(Problem.titled(
                        shortage.name() + (shortage.isFull() ? " is out of " : " is running out of ") + what))
                .severity(shortage.isFull() ? Problem.WORST_WARNING : severityIfNotFull)
                .fix(
                        hasCause
                                ? "Stop or limit the pod that fills the disk, or enlarge the disk."
                                : "Free space on the node, or enlarge the disk. Look also at images, system logs and hostPath volumes.")
                .fixedBy(Problem.OPERATOR)
                .build();
    }

    /** Returns true if the kubelet may evict this pod for the shortage, and would not first evict a pod at fault. */
    private static boolean isAtRisk(Facts facts, DiskShortage shortage, @Nullable PodDisk pod) {
        NodeDisk disk = shortage.disk();
        // By default, the kubelet deletes images only when 15 % are left. So healthy nodes get near this threshold.
        boolean isRoutine = disk.signal() == NodeDisk.Signal.IMAGE_BYTES
                && shortage.outlook() == null
                && (disk.isAssumed() || !shortage.isBelowThreshold());
        // rankDiskPressureFunc of pkg/kubelet/eviction/helpers.go: pods above their request first, then by priority.
        boolean isWithinRequest = pod != null
                && !disk.signal().isInodes()
                && pod.bytes() <= pod.spec().request();
        boolean isCauseEvictedFirst = shortage.pods().stream()
                .filter(other -> shortage.isCausedBy(other) && !other.priority().isCritical())
                .anyMatch(cause -> isWithinRequest
                        || cause.priority().value() <= facts.spec().priority().value());
        return !isRoutine
                && !shortage.isUnclear()
                && !isCauseEvictedFirst
                && !facts.spec().priority().isCritical();
    }
}
