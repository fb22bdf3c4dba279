package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.MEMORY;

import io.kubepods.measure.Thresholds;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;

/**
 * Bounds the memory of a container that rereads its files. Its data may be larger than any node, so page cache gets at most half of this node's memory.
 *
 * <p>Page cache counts as needed memory if it is mapped or was used twice. A lower recommendation always leaves room for this cache. But cache causes a
 * higher recommendation only if the container rereads its files.
 *
 * @param allocatable the node's memory; not positive if unknown
 * @param unreclaimableBytes the most memory of the container that the kernel could not have reclaimed
 */
record PageCache(long allocatable, long unreclaimableBytes, Thresholds thresholds) {
    /** Returns the highest limit to recommend. There is no cap if the unreclaimable memory is near the current limit. */
    long highestLimit(long limitInSpec) {
        if (allocatable <= 0 || unreclaimableBytes >= thresholds.memoryWarning() * limitInSpec) {
            return Long.MAX_VALUE;
        }
        return half() >= FirstEstimate.LEAST_RAISE * limitInSpec ? half() : limitInSpec;
    }

    private long half() {
        return MEMORY.roundDown(allocatable / 2);
    }

    /** Caps the recommended request and limit. A container that rereads its files fills its limit, so the request is at most that limit. */
    Needs cap(Needs needs, Resources inSpec) {
        long limit = MEMORY.limit(inSpec);
        if (limit <= 0 || needs.memoryLimit().basis().kind() != Basis.Kind.REFAULTS) {
            return needs;
        }
        long used = allocatable <= 0 ? limit : Math.min(limit, Math.max(half(), unreclaimableBytes));
        Need request = needs.memoryRequest();
        Needs capped = needs.withRequest(
                MEMORY, request.withAmount(Math.min(request.amount(), Math.max(used, MEMORY.request(inSpec)))));
        return needs.memoryLimit().amount() > highestLimit(limit)
                ? capped.withLimit(MEMORY, new Need(highestLimit(limit), Basis.Kind.NODE_SIZE))
                : capped;
    }
}
