package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.checks.limits.OpenFilesNearLimit;
import io.kubepods.diagnosis.problems.checks.limits.SharedMemoryFull;
import io.kubepods.diagnosis.problems.checks.limits.ThreadsRefused;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.termination.Termination;
import java.util.Map;
import java.util.Objects;

/** Suspects a limit of threads, files or /dev/shm as the cause of a program's error. */
final class LimitEvidence {
    private static final Map<String, String> SUSPICIONS = Map.of(
            ThreadsRefused.ID, "It failed because it could not start a thread or process.",
            OpenFilesNearLimit.ID, "It failed because it could not open another file or connection.");

    private LimitEvidence() {}

    static Problem.Builder add(Problem.Builder problem, Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        for (Problem before : TerminationProblems.before(termination)) {
            if (SUSPICIONS.containsKey(before.id())) {
                return problem.suspicion(SUSPICIONS.get(before.id()))
                        .cause(Cause.UNKNOWN)
                        .fix(before.steps())
                        .fixedBy(before.fixedBy());
            }
        }
        Long shmem = facts.measured().limitsOrUnknown().shmemBytes();
        if (shmem != null
                && termination.memoryVolumes() == null
                && SharedMemory.looksFull(shmem, SharedMemory.DEFAULT_BYTES)) {
            problem.evidence("It had " + bytes(shmem) + " of tmpfs files and shared memory.")
                    .suspicion("/dev/shm is full. It usually has only 64Mi, whatever the memory limit is.")
                    .cause(Cause.UNKNOWN)
                    .fix(SharedMemoryFull.FIX, SharedMemoryFull.EDIT);
        }
        return problem;
    }
}
