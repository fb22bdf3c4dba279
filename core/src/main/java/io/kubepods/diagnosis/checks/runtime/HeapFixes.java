package io.kubepods.diagnosis.checks.runtime;

import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.measure.needs.Resource;
import io.kubepods.model.runtime.Heap;
import org.jspecify.annotations.Nullable;

/** Changes the option that sizes a heap. */
public final class HeapFixes {
    /** A smaller step is not worth a rollout. */
    private static final double LEAST_FACTOR = 1.2;

    private static final long LEAST_STEP = 100L << 20;

    private HeapFixes() {}

    public static Edit edit(Heap heap, long bytes, long limit) {
        return Edit.of(
                heap.option(),
                heap.isPercentage() ? null : heap.optionFor(heap.bytes(), limit),
                heap.optionFor(bytes, limit));
    }

    /**
     * Doubles a full heap, as far as the limit allows.
     *
     * @param more sentences to append
     */
    public static Problem.Builder enlarge(Problem.Builder problem, Heap heap, @Nullable Long limit, String more) {
        if (heap.isPercentage()) {
            return problem.fix(
                    Raise.limit(Resource.MEMORY).between("Raise", ", of which the heap gets a share." + more));
        }
        long doubled = heap.bytes() + Math.max(heap.bytes(), LEAST_STEP);
        long larger = limit == null ? doubled : Math.min(doubled, heap.fittingBytes(limit));
        if (larger < LEAST_FACTOR * heap.bytes()) {
            return problem.fix(Raise.limit(Resource.MEMORY)
                    .between(
                            "Raise",
                            ", and then " + heap.option() + ", because a larger heap does not fit yet." + more));
        }
        Edit edit = edit(heap, larger, 0);
        return problem.fix("Raise the heap" + edit.range() + "." + more, edit);
    }
}
