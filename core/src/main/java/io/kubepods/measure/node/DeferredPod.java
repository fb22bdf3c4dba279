package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.CpuStatLog;
import io.kubepods.linux.cgroup.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pod whose cpu.stat files are read in every tick, but accounted for several ticks at once. The results are the same. The accounts of a node do
 * not stay in the CPU's caches for a second, and fetching them costs more than reading and accounting together.
 */
final class DeferredPod {
    final PodState pod;
    final Cgroup cgroup;

    /** The {@linkplain CpuStatLog#slot slot} of the ticks in which it is accounted. */
    final int turn;

    long accountedTick;
    boolean isOutdated;

    private final Member[] members;

    /** Null if the pod has no quota. */
    private final @Nullable CpuStatLog own;

    /** The pod's file is not read if its containers use less in a tick, in microseconds. */
    private final long lowUsage;

    /** For each tick; {@link Value#ABSENT} if the pod's file was read. */
    private final long[] estimatedPeriods = new long[CpuStatLog.TICKS];

    /** @param processes the same as scope, except with crun */
    private record Member(ContainerState container, CpuStatLog scope, CpuStatLog processes) {
        static Member of(ContainerState container) {
            CpuStatLog scope = new CpuStatLog(container.cgroup());
            container.statLog = scope;
            return new Member(
                    container, scope, container.inner() == null ? scope : new CpuStatLog(container.processes()));
        }
    }

    /** Call after the pod and these containers were read and accounted in this tick. */
    DeferredPod(PodState pod, Cgroup cgroup, List<ContainerState> containers, long tick, int turn) {
        this.pod = pod;
        this.cgroup = cgroup;
        this.turn = turn;
        accountedTick = tick;
        members = containers.stream().map(Member::of).toArray(Member[]::new);
        own = pod.hasQuota() ? new CpuStatLog(cgroup) : null;
        // gVisor runs the pod in its sandbox, so that the containers' usage stays 0.
        boolean isUsageKnown = !containers.isEmpty()
                && containers.stream().allMatch(each -> each.cgroup().sample().cpuStat(CpuStat.USAGE_USEC) > 0);
        // Only the pod's counters show the throttling by a limit that its containers share.
        lowUsage = isUsageKnown && !pod.isCpuLimitShared()
                ? cgroup.sample().cpuMax().quotaMicros()
                : 0;
    }

    boolean estimatesSharedLimit() {
        return own != null && lowUsage > 0 && pod.isCpuLimitShared();
    }

    boolean hasQuota() {
        return own != null;
    }

    /**
     * If no container was throttled, and in the whole tick they used less than the pod's quota of one period, the pod can hardly have been
     * throttled. If only one container ran, it has the pod's periods. The pod's own file is then read only in its turn.
     *
     * @return false if this tick must be read as usual: after an error, and after throttling that needs cpu.stat.local
     */
    boolean read(CgroupReader reader, int slot) {
        long used = 0;
        long periods = 0;
        boolean mayEstimate = slot != turn;
        for (Member each : members) {
            if (!reader.readInto(each.scope, slot)
                    || (each.processes != each.scope && !reader.readInto(each.processes, slot))) {
                return false;
            }
            if (!hasOneQuota(each) && (each.scope.wasThrottled() || each.processes.wasThrottled())) {
                return false;
            }
            long more = each.processes.morePeriods();
            mayEstimate &= more == 0 || (more > 0 && periods == 0);
            periods += more;
            used += each.scope.moreUsage();
        }
        boolean isEstimated = mayEstimate && used >= 0 && used < lowUsage;
        estimatedPeriods[slot] = isEstimated ? periods : Value.ABSENT;
        return own == null || isEstimated || (reader.readInto(own, slot) && !own.wasThrottled());
    }

    private boolean hasOneQuota(Member member) {
        return own == null && member.processes == member.scope;
    }

    /** Accounts the oldest tick that waits. */
    void accountNext(long time, long timeBefore, double waitingByStealTime) {
        int slot = CpuStatLog.slot(++accountedTick);
        long estimated = estimatedPeriods[slot];
        if (own != null && estimated != Value.ABSENT) {
            pod.throttle().estimate(time, estimated, cgroup.sample().cpuMax().periodMicros());
            pod.ticksSeen++;
        } else if (own != null) {
            own.restore(slot);
            pod.tick(cgroup, time, timeBefore);
        }
        for (Member each : members) {
            each.scope.restore(slot);
            each.processes.restore(slot);
            each.container.tick(time, timeBefore, hasOneQuota(each), waitingByStealTime);
        }
    }
}
