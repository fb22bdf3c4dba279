package io.kubepods.plugin.fix;

import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.checks.ends.ExitCodes;
import io.kubepods.diagnosis.checks.runtime.HeapFixes;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives values to the fixes that only the plugin writes: for a probe that failed from slowness, and for a heap that ran out. */
final class Estimates {
    private static final String LEAK = " If the heap fills again, look for a leak.";

    private Estimates() {}

    /** @param pod null if it was deleted */
    static Problem addTo(Problem problem, @Nullable ListedPod pod) {
        if (pod == null
                || problem.isNote()
                || !problem.edits().isEmpty()
                || !problem.commands().isEmpty()) {
            return problem;
        }
        PodSpec spec = pod.pod().spec();
        boolean lacksHeap =
                problem.fix().equals(ExitCodes.JVM_HEAP_FIX) || problem.fix().equals(ExitCodes.NODE_HEAP_FIX);
        Problem worded = lacksHeap ? largerHeap(problem, spec.container(String.valueOf(problem.container()))) : problem;
        return Raise.of(worded)
                .flatMap(raise -> raise.estimate(spec).map(edit -> raise.with(List.of(edit), true)))
                .orElse(worded);
    }

    private static Problem largerHeap(Problem problem, ContainerSpec container) {
        Long limit = container.limits().memoryBytes() > 0 ? container.limits().memoryBytes() : null;
        RuntimeFacts runtime = RuntimeState.ofSpec(container.runtime(), limit);
        Heap heap = runtime == null ? null : runtime.heap();
        return heap == null
                ? problem
                : HeapFixes.enlarge(problem.toBuilder().lacks(Problem.MEMORY), heap, limit, LEAK)
                        .build();
    }
}
