package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.MEMORY;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.measure.Thresholds;
import io.kubepods.model.kubelet.Resources;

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
    /** Returns the highest limit to recommend: half the node's memory, or the current limit if half adds under 20 %. */
    long highestLimit(long limitInSpec) {
        if (allocatable <= 0 || unreclaimableBytes >= thresholds.memoryWarning() * limitInSpec) {
            return Long.MAX_VALUE; // no cap: the node is unknown, or unreclaimable memory is near the current limit
        }
        return halfOfNode() >= FirstEstimate.LEAST_RAISE * limitInSpec ? halfOfNode() : limitInSpec;
    }

    private long halfOfNode() {
        return MEMORY.roundDown(allocatable / 2);
    }

    /** Caps the recommended request and limit. A container that rereads its files fills its limit, so the request is at most that limit. */
    Needs cap(Needs needs, Resources inSpec) {
        long limit = MEMORY.limit(inSpec);
        if (limit <= 0 || needs.memoryLimit().basis().kind() != Basis.Kind.REFAULTS) {
            return needs;
        }
        long maxRequest = allocatable <= 0 ? limit : Math.min(limit, Math.max(halfOfNode(), unreclaimableBytes));
        Need request = needs.memoryRequest();
        Needs capped = needs.withRequest(
                MEMORY, request.withAmount(Math.min(request.amount(), Math.max(maxRequest, MEMORY.request(inSpec)))));
        return needs.memoryLimit().amount() > highestLimit(limit)
                ? capped.withLimit(
                        MEMORY, new Need(highestLimit(limit), new Basis(Basis.Kind.NODE_SIZE, halfOfNode()), null))
                : capped;
    }
}
