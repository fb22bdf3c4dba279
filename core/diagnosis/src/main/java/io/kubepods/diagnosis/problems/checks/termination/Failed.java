package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.history.Growth;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.runtime.Heap;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports a container that exited with an error, and suspects a cause by its exit code or its earlier problems. */
public final class Failed implements Check {
    public static final String ID = "error";

    static final int SEVERITY = 80;

    /** We assume that V8 gives its heap half of the memory limit, but at most this much. */
    private static final long MAX_DEFAULT_HEAP_BYTES = 2L << 30;

    /** The shortest history that can rule out a full heap. A heap can fill between the samples of a shorter one. */
    private static final int MIN_HISTORY_SECONDS = 10;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The program exited with an error, or crashed.",
                        "Fix the error in its last log. If a rollout has caused it, go back to the last healthy revision.")
                .with(Trait.IN_LAST_LOG, Trait.OF_PROGRAM)
                .alerts(Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        TerminatedContainer container = ExitEvidence.container(facts, TerminationCause.ERROR);
        if (container == null) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("failed" + ExitEvidence.withCode(container))
                .severity(SEVERITY)
                .fix("Read its log.");
        if (ProbeFailed.mayExplainError(container, TerminationProblems.before(Objects.requireNonNull(facts.end())))) {
            problem.suspicion("It was slow, so a probe may have failed. Only the pod's Events can prove that.");
        }
        ContainerExit exit = container.exit();
        if (exit != null) {
            ExitCodes.explain(
                    problem,
                    exit.code(),
                    facts.measured().runtimeOrUnknown().name(),
                    mayHaveFilledHeap(container.memory(), facts.measured()));
        }
        return Result.of(LimitEvidence.add(ExitEvidence.add(problem, facts, container), facts));
    }

    /** Returns true if the working set reached half of the heap's size; null if the history is too short to tell. */
    private static @Nullable Boolean mayHaveFilledHeap(@Nullable Growth memory, Measurements measured) {
        Heap heap = measured.runtimeOrUnknown().heap();
        long limitBytes = Objects.requireNonNullElse(measured.memory().limitBytes(), Long.MAX_VALUE);
        long heapBytes = heap == null ? Math.min(limitBytes / 2, MAX_DEFAULT_HEAP_BYTES) : heap.bytes();
        if (memory != null && memory.toBytes() >= heapBytes / 2) {
            return true;
        }
        return (memory == null || memory.seconds() < MIN_HISTORY_SECONDS) ? null : false;
    }
}
