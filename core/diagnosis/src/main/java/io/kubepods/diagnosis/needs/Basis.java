package io.kubepods.diagnosis.needs;

import io.kubepods.linux.cgroup.Value;

/**
 * The observation or rule behind a recommended value.
 *
 * @param amount thousandths of a core, or bytes; {@link Value#ABSENT} if it is unknown, negligible or not used by this kind
 * @param isStep true if the value is a bounded step, because the counters do not show the need
 */
public record Basis(Kind kind, long amount, boolean isStep) {
    /** The reason for a value. "The amount" is that of the {@link Basis}. */
    public enum Kind {
        /** If the container stays at its CPU limit, the amount is that limit. */
        THROTTLED,
        THROTTLED_BY_POD,
        /** The container waits for CPUs that others use. The amount is the percentage of time in which it waited. */
        CPU_CONTENTION,
        USUAL_CPU, // enough for 95 % of the time
        /** The limit is enough for 99 % of the periods. The amount is the usage in the busiest 100 ms. */
        CPU_BURSTS,
        /** The container reaches its CPU limit, but that causes no recurring delay. */
        NO_DELAY,
        CPU_START, // a lower limit would slow down the container's start
        /** The highest working set. The amount is page cache that the container does not need. */
        WORKING_SET,
        WITHOUT_CACHE, // the request leaves out a part of the reclaimable cache
        /** A peak of memory. The amount is the need at that peak. */
        MEMORY_PEAK,
        MEMORY_NEED, // the highest need and a margin
        MEMORY_PRESSURE,
        REFAULTS,
        /** The container was OOM-killed. The amount is its memory's growth in a minute, if that growth goes on. */
        OOM_KILL,
        FLOOR, // the lowest value to recommend
        /** The value holds the runtime's whole heap. The amount is the heap's maximum. */
        WHOLE_HEAP,
        ROOM_TO_COLLECT, // twice the peak, because GOMEMLIMIT follows the limit
        /** With less, the JVM changes its collector. The amount is the memory limit that would otherwise be enough. */
        KEEPS_COLLECTOR,
        EXCLUSIVE_CPUS, // whole cores stay, because they may be exclusive
        /** The node cannot spare the whole need. The amount is what it can spare. */
        NODE_SIZE,
        HIGHEST_CONTAINER_LIMIT, // a pod's limit must cover each container's limit
        SUM_OF_REQUESTS, // a pod's value must cover its containers' requests
        /** The pod accepts throttling, or its alert asks for that. So its CPU values do not rise. */
        CAN_WAIT,
        /** The CPU limit for a container that makes other pods wait. */
        CULPRIT,
        /** A raise of a resource that the container has a problem with. */
        RAISED_WITH_PROBLEM,
        /** A raise that the fix of a problem with the same resource does not need. */
        BESIDE_FIX,
        /** Withholds a value in reports, because the container has a problem with the resource. */
        HAS_PROBLEM,
        /** Withholds the CPU values if only instances that terminated early are known. Their memory still counts. */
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

        /** Returns true if the container was held back, so that its real need may be higher. */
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

    /** Returns the basis of a bounded step, without an amount. */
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
