package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.oom.counters.UnattributedMemory;

/** Reports files of earlier containers in memory volumes, which take much of the pod's memory limit. */
public final class LeftoverFiles implements Check {
    public static final String ID = "leftover_files";

    @Override
    public Kind kind() {
        return new Kind(
                ID,
                Scope.POD,
                "Files that earlier containers wrote to memory volumes take at least an eighth of the pod's memory limit. A restart does not free them.",
                "Delete the files when the container starts, or raise the pod's memory limit.");
    }

    @Override
    public Result run(Facts facts) {
        Long fileBytes = facts.podCgroup().leftoverBytes();
        Long limit = facts.podCgroup().limitBytes();
        if (fileBytes == null || limit == null || fileBytes == 0 || !UnattributedMemory.isLarge(fileBytes, limit)) {
            return Result.FINE;
        }
        return Result.of(
                Problem.titled("old files take " + bytes(fileBytes) + " of the pod's memory limit of " + limit(limit))
                        .severity(60.0 * Math.min(fileBytes, limit) / Math.max(1, limit))
                        .evidence("Earlier containers wrote them to memory volumes, which a restart does not empty.")
                        .fix("Delete them.")
                        .then(Raise.podMemory(PodMemoryLimit.of(facts.spec()), Raise.When.IF_NEEDED))
                        .lacks(Problem.MEMORY));
    }
}
