package io.kubepods.advice;

import io.kubepods.cgroup.Value;

/**
 * The observation or rule behind a recommended value.
 *
 * @param amount thousandths of a core, or bytes; {@link Value#ABSENT} if it is unknown, negligible or not used by this kind
 */
public record Basis(Kind kind, long amount) {
    public enum Kind {
        UNCHANGED,
        THROTTLED,
        THROTTLED_BY_POD,
        /** The amount is the usage in the busiest minute. */
        USUAL_CPU,
        /** The amount is the usage in the busiest 100 ms. */
        CPU_BURSTS,
        /** The amount is page cache that the container does not need. */
        WORKING_SET,
        /** The amount is the need at the peak. */
        MEMORY_PEAK,
        MEMORY_NEED,
        MEMORY_PRESSURE,
        OOM_KILL,
        HIGHEST_CONTAINER_LIMIT,
        SUM_OF_REQUESTS
    }

    public Basis(Kind kind) {
        this(kind, Value.ABSENT);
    }
}
