package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.GrowthWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import java.util.Set;

/** Reports the pod that causes a shortage of space or inodes on a disk of the node. */
public final class FillsNodeDisk implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "fills_node_disk",
                        Scope.POD,
                        "The node is short of disk space or inodes. This pod causes half of the growth in disk use, or exceeds its storage request by 10 % of the disk's size. This check needs `--kubelet.stats`.",
                        "Let it write less or delete old files, or give it a PersistentVolumeClaim. Set `requests.ephemeral-storage` and"
                                + " `limits.ephemeral-storage`.")
                .with(Trait.HARMS_NODE);
    }

    @Override
    public Result run(Facts facts) {
        DiskSpace space = facts.diskSpace();
        PodDisk pod = DiskWords.podDiskOrNull(facts);
        if (space == null || pod == null) {
            return Result.FINE; // NodeDiskShort says what was not checked
        }
        return DiskShortage.all(space)
                .filter(shortage -> shortage.isCausedBy(pod))
                .findFirst()
                .map(shortage -> Result.of(problem(shortage, pod)))
                .orElse(Result.FINE);
    }

    private static Problem.Builder problem(DiskShortage shortage, PodDisk pod) {
        Set<PodDisk.Kind> kinds = shortage.disk().holds();
        boolean isUrgent = shortage.outlook() != null || shortage.isBelowThreshold();
        int severityIfClear = isUrgent ? Problem.WORST_WARNING : 60;
        return shortage.describe(Problem.titled("fills " + shortage.name() + ": it uses " + shortage.use(pod))
                        .evidence(
                                shortage.disk().signal().isInodes()
                                        ? "Each file and directory takes an inode."
                                        : DiskWords.partsSentence(pod, part -> kinds.contains(part.kind()))))
                .severity(shortage.isUnclear() ? 0 : severityIfClear)
                .suspicion(shortage.isUnclear() ? GrowthWords.UNCLEAR : null)
                .fix(
                        "Let it write less or delete old files, or move them to a PersistentVolumeClaim. Set requests.ephemeral-storage and"
                                + " limits.ephemeral-storage to what it needs.");
    }
}
