package io.kubepods.diagnosis.needs;

import io.kubepods.linux.cgroup.Value;

/**
 * The observation or rule behind a recommended value.
 *
 * @param amount thousandths of a core, or bytes; {@link Value#ABSENT} if it is unknown, negligible or not used by this kind
 * @param isStep true if the value is a bounded step, because the counters do not show the need
 */
public record Basis(Kind kind, long amount, boolean isStep) {
    public enum Kind {
        /** If the container stays at its CPU limit, the amount is that limit. */
        THROTTLED,
        THROTTLED_BY_POD,
        /** The amount is the percentage of time in which it waited. */
        CPU_CONTENTION,
        USUAL_CPU,
        /** The amount is the usage in the busiest 100 ms. */
        CPU_BURSTS,
        /** It reaches its CPU limit, but that does no harm. */
        NO_DELAY,
        CPU_START,
        /** The amount is page cache that the container does not need. */
        WORKING_SET,
        WITHOUT_CACHE,
        /** The amount is the need at the peak. */
        MEMORY_PEAK,
        MEMORY_NEED,
        MEMORY_PRESSURE,
        REFAULTS,
        /** The amount is the growth in a minute, if it goes on. */
        OOM_KILL,
        FLOOR,
        /** The amount is the heap's maximum. */
        WHOLE_HEAP,
        ROOM_TO_COLLECT,
        /** The amount is the memory limit that would be enough otherwise. */
        KEEPS_COLLECTOR,
        EXCLUSIVE_CPUS,
        NODE_SIZE,
        HIGHEST_CONTAINER_LIMIT,
        SUM_OF_REQUESTS,
        /** The pod accepts throttling, or its alert asks for that. So its CPU values do not rise. */
        CAN_WAIT,
        /** The CPU limit for a container that makes other pods wait. */
        CULPRIT,
        /** A raise of a resource that the container has a problem with. */
        RAISED_WITH_PROBLEM,
        /** A raise that the fix of a problem with the same resource does not need. A pod's block of YAML has it only as a comment. */
        BESIDE_FIX,
        /** Withholds a value in reports, because the container has a problem with the resource. */
        HAS_PROBLEM,
        /** No value, but other replicas and runs may still lower it. */
        SHORT_RUN,

        // Reasons to withhold a value. Their names are label values.
        NOT_OBSERVED,
        START_NOT_SEEN,
        HEAP_FOLLOWS_LIMIT,
        COLLECTOR_BUSY,
        PROCESSES_HIDDEN,
        CACHE_USE_UNKNOWN,
        PEAK_UNKNOWN,
        TMPFS_LEFT_BEHIND,
        MEMORY_GROWS,
        KILLED;

        /** True if the container was held back, so that its real need may be higher. */
        public boolean isLowerBound() {
            return switch (this) {
                case THROTTLED, THROTTLED_BY_POD, CPU_CONTENTION, MEMORY_PRESSURE, REFAULTS, OOM_KILL, NODE_SIZE ->
                    true;
                default -> false;
            };
        }

        /** True if the container lacks the resource now. */
        public boolean isShortage() {
            return isLowerBound() || this == RAISED_WITH_PROBLEM || this == HAS_PROBLEM;
        }
    }

    public static Basis step(Kind kind) {
        return new Basis(kind, Value.ABSENT, true);
    }

    public Basis(Kind kind, long amount) {
        this(kind, amount, false);
    }

    public Basis(Kind kind) {
        this(kind, Value.ABSENT);
    }
}
