package io.kubepods.diagnosis.checks.runtime;

import static io.kubepods.diagnosis.HumanUnits.bytes;

import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.Problem;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeFacts.NodeHeap;
import java.util.Objects;

/** The words for a JVM that may have sized its heap by the node's memory. */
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
        return fix(
                problem,
                runtime,
                byNode,
                limit,
                byNode.isLikely() ? "" : " If it is killed again, look outside the heap.");
    }

    /** In doubt, the heap must not be larger than it is if the JVM sees the limit. */
    static Problem.Builder fix(
            Problem.Builder problem, RuntimeFacts runtime, NodeHeap byNode, long limit, String more) {
        Heap heap = runtime.heap();
        long byDefault = byNode.isLikely() ? limit : Objects.requireNonNullElse(runtime.defaultHeapBytes(), limit);
        Heap meant = heap == null ? Heap.ofJvm(byDefault, 0) : Heap.ofJvm(heap.bytes(), heap.initialBytes());
        Edit edit = Edit.of(
                meant.option(), null, meant.optionFor(Math.min(meant.bytes(), meant.fittingBytes(limit)), limit));
        return problem.fix("Set " + edit.to() + ", which also holds if the JVM does not see the limit." + more, edit);
    }
}
