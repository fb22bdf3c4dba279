package io.kubepods.oom.attribution;

import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.names.TrackedPod;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The time between the saved state and this agent's start. Less is known about the kills in that time.
 *
 * @param lackingContainers the ids of the pods for which {@link #lacksContainers} was true in the saved state
 */
public record Downtime(long nanos, List<Long> lackingContainers) {
    /** The number of ticks after the agent's start in which the kills of the downtime are recorded. */
    private static final int TICKS_TO_RECORD = 2;

    /** A pod or container is unlikely to come and go in this time. A short Job needs only a few seconds more. */
    private static final long SHORT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long LONG_NANOS = TimeUnit.HOURS.toNanos(1);

    /** True if the kills that are recorded after this many ticks may be from the downtime. */
    public boolean isRecordedAfter(long completedTicks) {
        return completedTicks < TICKS_TO_RECORD;
    }

    /** True after more than an hour. A kill that the kernel log lacks then gets no time: it may be too old to alert. */
    public boolean isLong() {
        return nanos > LONG_NANOS;
    }

    /** True if the unexplained kills of this pod or slice may be in a child that came and went while the agent was down. */
    boolean mayHideChildOf(CgroupOomCounters parent, long completedTicks) {
        // New kills can make a parent wait, so that it records those of the downtime late.
        if (parent.hasRecordedBefore() && !isRecordedAfter(completedTicks)) {
            return false;
        }
        boolean isLongEnough = nanos > SHORT_NANOS;
        return parent.isSlice()
                ? isLongEnough || parent.cgroup.hasAbandonedChildren()
                : isLongEnough && lackingContainers.contains(parent.cgroup.id());
    }

    /** True for a pod of several containers if one of them, not counting init containers, has no cgroup. */
    public static boolean lacksContainers(CgroupOomCounters counters) {
        TrackedPod pod = counters.pod;
        return pod != null
                && counters.isParent()
                && pod.spec().allContainers().count() > 1
                && pod.spec().containers().stream().anyMatch(each -> !hasChildNamed(counters, each.name()));
    }

    private static boolean hasChildNamed(CgroupOomCounters pod, String name) {
        return pod.children().stream()
                .anyMatch(child -> child.owner.isNamed() && child.owner.name().equals(name));
    }
}
