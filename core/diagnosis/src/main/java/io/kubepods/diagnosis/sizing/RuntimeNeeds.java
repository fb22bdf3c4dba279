package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.CPU;
import static io.kubepods.model.kubelet.Resource.MEMORY;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds what a runtime needs beyond its measured use. */
final class RuntimeNeeds {
    /** With less memory, or with one CPU, a JVM chooses the serial collector instead of G1 (os::is_server_class_machine, JDK 9 to 25). */
    private static final long G1_BYTES = 1_792L << 20;

    private RuntimeNeeds() {}

    /** Returns true if a lower memory limit is known to leave the heap as it is. A fixed GOMEMLIMIT does not count. */
    static boolean hasFixedHeap(RuntimeFacts runtime) {
        Heap heap = runtime.heap();
        return heap != null && heap.isFixed() && runtime.isProven() && !heap.isWholeRuntime();
    }

    /**
     * Keeps the needs from falling below what the heap and the garbage collector need. A busy collector withholds all.
     * If GOMEMLIMIT follows the memory limit, that limit never falls below twice the peak: Go needs room to collect.
     *
     * @param peakBytes the most memory that the kernel could not have reclaimed
     * @param isBypassed true if memory outside the runtime fills much of the limit, so that the use does not follow that limit
     */
    static Needs add(Needs needs, RuntimeFacts runtime, Resources inSpec, long peakBytes, boolean isBypassed) {
        if (runtime.threads() != null && runtime.threads().isCollectorBusy()) {
            Need none = Need.UNKNOWN.doubted(Kind.COLLECTOR_BUSY);
            return new Needs(none, none, none, none, needs.observed());
        }
        Need cpuLimit = needs.cpuLimit();
        Need request = needs.memoryRequest();
        Need limit = needs.memoryLimit();
        Heap heap = runtime.heap();
        if (heap != null && heap.isWholeRuntime()) {
            // Near GOMEMLIMIT, Go collects all the time.
            limit = heap.isFixed()
                    ? keepAtLeast(
                            limit, heap.fittingLimit(), MEMORY.limit(inSpec), new Basis(Kind.WHOLE_HEAP, heap.bytes()))
                    : keepAtLeast(limit, 2 * peakBytes, MEMORY.limit(inSpec), new Basis(Kind.ROOM_TO_COLLECT));
            if (heap.fillsAnyLimit(MEMORY.limit(inSpec)) && !isBypassed) {
                request = request.withAmount(Math.min(request.amount(), MEMORY.limit(inSpec)));
                limit = limit.withAmount(Math.min(limit.amount(), MEMORY.limit(inSpec)));
            }
        } else if (heap != null && heap.isFixed()) {
            // All that was measured may be beside the heap.
            long whole = Math.max(heap.fittingLimit(), heap.bytes() + peakBytes);
            Basis basis = new Basis(Kind.WHOLE_HEAP, heap.bytes());
            request = MEMORY.request(inSpec) > 0 ? keepAtLeast(request, whole, MEMORY.request(inSpec), basis) : request;
            limit = keepAtLeast(limit, whole, MEMORY.limit(inSpec), basis);
        }
        if (runtime.choosesCollector() && allowsG1(inSpec)) {
            cpuLimit = keepAtLeast(cpuLimit, 2 * Resource.CORE, CPU.limit(inSpec), new Basis(Kind.KEEPS_COLLECTOR));
            limit = keepAtLeast(limit, G1_BYTES, MEMORY.limit(inSpec), new Basis(Kind.KEEPS_COLLECTOR, limit.amount()));
        }
        return new Needs(needs.cpuRequest(), cpuLimit, request, limit, needs.observed());
    }

    private static boolean allowsG1(Resources inSpec) {
        return (CPU.limit(inSpec) <= 0 || CPU.limit(inSpec) > Resource.CORE)
                && (MEMORY.limit(inSpec) <= 0 || MEMORY.limit(inSpec) >= G1_BYTES);
    }

    /** Raises a known need to {@code least}, but not above the spec's value. So it only keeps a value from falling. */
    private static Need keepAtLeast(Need need, long least, long inSpec, Basis basis) {
        return need.amount() < 0
                ? need
                : need.atLeast(new Need(inSpec > 0 ? Math.min(least, inSpec) : least, basis, null));
    }

    /**
     * Raises the limit after an OOM kill further, if it would still not hold the heap.
     *
     * @param atKill the victim's runtime and command line, which the next instance may not have shown yet
     */
    static Needs afterKill(
            Needs needs,
            @Nullable ContainerDiagnostics observed,
            ContainerSpec spec,
            Supplier<Optional<RuntimeFacts>> atKill) {
        Need limit = needs.memoryLimit();
        long limitNow = spec.limits().memoryBytes();
        if (limit.basis().kind() != Kind.OOM_KILL || limitNow <= 0) {
            return needs;
        }
        RuntimeFacts known = observed == null ? RuntimeState.ofSpec(spec.runtime(), limitNow) : observed.runtimeFacts();
        RuntimeFacts runtime = atKill.get().orElse(known);
        Heap heap = runtime == null ? null : runtime.heap();
        if (heap == null || !heap.isTooLargeFor(limitNow)) {
            return needs;
        }
        long limitForHeap = HeapSteps.limit(heap, limitNow);
        return needs.withLimit(MEMORY, limit.withAmount(Math.max(limit.amount(), limitForHeap)));
    }
}
