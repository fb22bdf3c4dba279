package io.kubepods.plugin.fix;

import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.checks.ends.ExitCodes;
import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.diagnosis.checks.runtime.HeapFixes;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives values to the fixes that only the plugin writes: for a probe that failed from slowness, a heap that ran out, and an OOM kill without agents. */
final class Estimates {
    private static final String LEAK = " If the heap fills again, look for a leak.";

    private Estimates() {}

    /** @param pod null if it was deleted */
    static Problem addTo(Problem problem, @Nullable ListedPod pod, boolean lacksAgent) {
        if (pod == null
                || problem.isNote()
                || !problem.edits().isEmpty()
                || !problem.commands().isEmpty()) {
            return problem;
        }
        PodSpec spec = pod.pod().spec();
        if (lacksAgent && problem.id().equals(OomKilled.ID)) {
            return afterOomKill(problem, spec);
        }
        boolean lacksHeap =
                problem.fix().equals(ExitCodes.JVM_HEAP_FIX) || problem.fix().equals(ExitCodes.NODE_HEAP_FIX);
        Problem worded = lacksHeap ? largerHeap(problem, spec.container(String.valueOf(problem.container()))) : problem;
        return Raise.of(worded)
                .flatMap(raise -> raise.estimate(spec).map(edit -> raise.with(List.of(edit), true)))
                .orElse(worded);
    }

    private static Problem afterOomKill(Problem problem, PodSpec spec) {
        ContainerSpec container = spec.container(String.valueOf(problem.container()));
        Long limit = limit(container);
        if (limit == null) {
            return problem;
        }
        Heap heap = heap(container);
        if (heap != null && heap.isTooLargeFor(limit)) {
            Edit edit = HeapFixes.edit(heap, heap.fittingBytes(limit), limit);
            return problem.toBuilder()
                    .fix(
                            "A full heap does not fit this limit. Lower the heap" + edit.range()
                                    + ", or give it more memory.",
                            edit)
                    .build();
        }
        Problem worded = problem.toBuilder()
                .lacks(Problem.MEMORY)
                .fix(
                        "Unless the whole node ran out of memory, raise its limits.memory. If it has a leak, that only delays the next kill.")
                .build();
        return Raise.of(worded)
                .flatMap(raise -> raise.nextStep(spec).map(edit -> raise.with(List.of(edit), true)))
                .orElse(problem);
    }

    private static @Nullable Long limit(ContainerSpec container) {
        return container.limits().memoryBytes() > 0 ? container.limits().memoryBytes() : null;
    }

    private static @Nullable Heap heap(ContainerSpec container) {
        RuntimeFacts runtime = RuntimeState.ofSpec(container.runtime(), limit(container));
        return runtime == null ? null : runtime.heap();
    }

    private static Problem largerHeap(Problem problem, ContainerSpec container) {
        Heap heap = heap(container);
        return heap == null
                ? problem
                : HeapFixes.enlarge(problem.toBuilder().lacks(Problem.MEMORY), heap, limit(container), LEAK)
                        .build();
    }
}
