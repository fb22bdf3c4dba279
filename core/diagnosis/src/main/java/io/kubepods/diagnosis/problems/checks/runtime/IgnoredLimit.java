package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.sizing.FirstEstimate;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeFacts.NodeHeap;

/** Writes the evidence and the fix for a JVM that may have sized its heap by the node's memory, not by its limit. */
final class IgnoredLimit {
    private IgnoredLimit() {}

    static Problem.Builder addTo(Problem.Builder problem, RuntimeFacts runtime, NodeHeap byNode, long limit) {
        String size = "about " + bytes(byNode.bytes());
        problem.evidence(byNode.isLikely() ? "The JVM has reserved enough addresses for a heap of " + size + "." : "")
                .evidence(
                        byNode.areControllersListed()
                                ? "JVMs before 8u372, 11.0.16 and 15 do not see the limits of cgroup v2."
                                : "This kernel's /proc/cgroups lacks a controller, so many JVMs before 25 see no limits (JDK-8346874).");
        if (!byNode.isLikely() && byNode.areControllersListed()) { // most JVMs 8 and 11 are newer
            return problem.evidence("If this is one, its heap may grow to " + size + ", and it needs -Xmx.");
        }
        problem.suspicion("The JVM has sized its heap by the node's memory, to " + size + ".");
        return fix(problem, runtime, limit);
    }

    /** Raises the limit, and sets -Xmx to the whole old limit, so that all data that has fitted still fits. */
    static Problem.Builder fix(Problem.Builder problem, RuntimeFacts runtime, long limit) {
        // -Xmx also holds if the JVM does not see the limit.
        Heap heap = runtime.heap();
        Heap fixed = Heap.ofJvm(limit, heap == null ? 0 : heap.initialBytes());
        return problem.fix(HeapFixes.raise(limit, FirstEstimate.of(Resource.MEMORY, limit)))
                .then(new Step.AlsoSet(Edit.of(fixed.option(), null, fixed.optionFor(limit, limit))));
    }
}
