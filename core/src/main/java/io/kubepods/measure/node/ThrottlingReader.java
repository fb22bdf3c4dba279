package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.throttling.ThrottleWindow;
import org.jspecify.annotations.Nullable;

/**
 * Updates the throttling windows in each tick. Reads cpu.stat, cpu.stat.local after throttling, and the limits of new cgroups. Reads
 * cpu.pressure every ten seconds.
 */
final class ThrottlingReader {
    /** Limits of a new cgroup are read in its first ticks, because the runtime sets them shortly after it creates the cgroup. */
    private static final int TICKS_WITH_LIMITS = 3;

    /** Ticks between two reads of the limits while periods are counted. The kernel makes the period longer if its timer cannot keep up. */
    private static final int TICKS_BETWEEN_LIMITS = 60;

    /** The same without inotify, because then nothing reports a resize. */
    private static final int TICKS_BETWEEN_UNWATCHED_LIMITS = 16;

    /** If ticks are longer than this, everything is read in each: {@link CpuHistory} needs the CPU time every ten seconds. */
    private static final long SLOW_TICK_NANOS = 2_000_000_000L;

    /** Cgroups that cannot have been throttled are read in every fifth tick. */
    private static final int TICKS_PER_TURN = 5;

    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    static final CgroupFile[] LIMIT = {CgroupFile.CPU_MAX, CgroupFile.CPU_MAX_BURST};
    private static final CgroupFile[] LOCAL = {CgroupFile.CPU_STAT_LOCAL};
    private static final CgroupFile[] PRESSURE = {CgroupFile.CPU_PRESSURE};

    private final CgroupSample own = new CgroupSample();
    private final CgroupReader reader;
    /** Without a quota nothing is throttled, and only the CPU time is needed. */
    private final PollSchedule<PodState> pods = new PollSchedule<>(TICKS_PER_TURN, this::mayBeThrottled, this::tick);

    private final PollSchedule<ContainerState> containers =
            new PollSchedule<>(TICKS_PER_TURN, this::mayBeThrottled, this::tick);
    private long tickBefore;
    private long now;
    private double waitingByStealTime;
    private long ticks;

    ThrottlingReader(CgroupReader reader) {
        this.reader = reader;
    }

    void add(ContainerState container) {
        containers.add(container);
    }

    void remove(ContainerState container) {
        containers.remove(container);
    }

    /** Call if one of the pod's cgroups was created or deleted, or a limit was written. */
    void update(PodState pod) {
        if (pod.isEmpty()) {
            pods.remove(pod);
            return;
        }
        pods.add(pod);
        pod.containers.forEach(containers::wake);
    }

    void tick(long time, double explainedWaiting) {
        waitingByStealTime = explainedWaiting;
        boolean wasSlow = isSlow();
        tickBefore = now;
        now = time;
        ticks++;
        if (isSlow() && !wasSlow) {
            pods.wakeAll();
            containers.wakeAll();
        }
        pods.tick();
        containers.tick();
    }

    /** Reads a pod that may have a quota, with all its containers. */
    private void tick(PodState pod) {
        Cgroup cgroup = pod.cgroup();
        if (cgroup == null || !mayBeThrottled(pod)) {
            return;
        }
        long estimatedPeriods = readContainers(pod, cgroup);
        if (estimatedPeriods != Value.ABSENT && mayEstimate(pod, cgroup)) {
            pod.throttle()
                    .estimate(now, estimatedPeriods, cgroup.sample().cpuMax().periodMicros());
        } else {
            reader.read(cgroup, STAT, now);
            if (mustReadLimits(cgroup, pod.ticksSeen, pod.hasPeriods(), pod.throttle())) {
                reader.readAnew(cgroup, LIMIT, now);
            }
            pod.throttle().skipIdleTime(tickBefore); // if it was not read in every tick
            pod.tick(cgroup, now, tickBefore);
        }
        for (int i = 0; i < pod.containers.size(); i++) {
            ContainerState container = pod.containers.get(i);
            if (container.polledInTick == ticks) {
                account(container, pod.hasQuota() || !pod.throttle().isEmpty());
            }
        }
    }

    /**
     * Reads cpu.stat of a pod's containers. If none was throttled, and in the whole tick they used less than the pod's quota of one period,
     * the pod can hardly have been throttled. If only one container ran, it has the pod's periods. Returns these; otherwise {@link
     * Value#ABSENT}.
     */
    private long readContainers(PodState pod, Cgroup cgroup) {
        long periods = Value.ABSENT;
        long used = 0;
        boolean isCalm = true;
        for (int i = 0; i < pod.containers.size(); i++) {
            ContainerState container = pod.containers.get(i);
            if (!isKnownSandbox(container)) {
                long usageBefore = container.polledInTick == ticks - 1 ? container.polledUsage : Value.ABSENT;
                long periodsBefore = container.polledPeriods;
                readStat(container);
                // gVisor runs the pod in its sandbox, so that the containers' usage stays 0.
                isCalm &= usageBefore > 0 && container.polledUsage >= usageBefore && !container.wasThrottled;
                used += container.polledUsage - usageBefore;
                long more = container.polledPeriods - periodsBefore;
                isCalm &= more == 0 || periods <= 0;
                periods = Math.max(periods, more);
            }
        }
        return isCalm && periods >= 0 && used < cgroup.sample().cpuMax().quotaMicros() ? periods : Value.ABSENT;
    }

    /** A limit that the containers share is always read, because only the pod's counters show its throttling. */
    private boolean mayEstimate(PodState pod, Cgroup cgroup) {
        return pod.ticksSeen >= TICKS_WITH_LIMITS
                && !isSlow()
                && pod.throttle().estimatedTicks() < TICKS_PER_TURN - 1
                && !pod.throttle().hasThrottling()
                && cgroup.sample().cpuStat(CpuStat.NR_PERIODS) != Value.ABSENT
                && pod.hasQuota()
                && !pod.isCpuLimitShared();
    }

    private void tick(ContainerState container) {
        if (container.polledInTick != ticks && !isKnownSandbox(container)) {
            readStat(container);
            account(container, false); // a pod with a quota has read its containers
        }
    }

    private void readStat(ContainerState container) {
        long countBefore = throttleCount(container);
        container.read(reader, STAT, now);
        container.wasThrottled = throttleCount(container) != countBefore;
        container.polledInTick = ticks;
        container.polledUsage = container.cgroup().sample().cpuStat(CpuStat.USAGE_USEC);
        container.polledPeriods = Math.max(0, container.processes().sample().cpuStat(CpuStat.NR_PERIODS));
    }

    /** Call after cpu.stat of the container and of its pod. */
    private void account(ContainerState container, boolean hasPodQuota) {
        boolean isNew = container.ticksSeen < TICKS_WITH_LIMITS;
        Cgroup inner = container.inner();
        boolean hasOneQuota = !isNew && inner == null && !hasPodQuota;
        if (mustReadLimits(container.cgroup(), container.ticksSeen, container.hasPeriods(), container.throttle())) {
            reader.readAnew(container.cgroup(), LIMIT, now);
            if (inner != null) {
                reader.readAnew(inner, LIMIT, now);
            }
        }
        if (!hasOneQuota
                && (isNew
                        || container.wasThrottled
                        || container.pod().throttle().wasJustThrottled())) {
            container.read(reader, LOCAL, now);
        }
        container.throttle().skipIdleTime(tickBefore);
        container.tick(now, tickBefore, hasOneQuota, waitingByStealTime);
        if (container.contention.isDue(now)) {
            readContention(container);
        }
    }

    private void readContention(ContainerState container) {
        reader.readInto(own, container.cgroup(), PRESSURE, now);
        container.contention.add(
                now,
                own.pressure(CgroupFile.CPU_PRESSURE).fullMicros(),
                Math.max(0, container.stalled.micros()),
                container.cgroup().sample().cpuStat(CpuStat.USAGE_USEC));
    }

    private boolean isSlow() {
        return now - tickBefore > SLOW_TICK_NANOS;
    }

    /** A sandbox has no limit of its own. A new one may still turn out to be a container. */
    private static boolean isKnownSandbox(ContainerState container) {
        return container.isSandbox() && container.ticksSeen >= TICKS_WITH_LIMITS;
    }

    private boolean mayBeThrottled(PodState pod) {
        Cgroup cgroup = pod.cgroup();
        return cgroup == null || mayBeThrottled(cgroup, pod.ticksSeen, pod.hasPeriods());
    }

    private boolean mayBeThrottled(ContainerState container) {
        Cgroup inner = container.inner();
        return !isKnownSandbox(container)
                && (mayBeThrottled(container.cgroup(), container.ticksSeen, container.hasPeriods())
                        || (inner != null && hasQuota(inner)));
    }

    /** Without a watch, cpu.stat is the only sign of a new quota. */
    private boolean mayBeThrottled(Cgroup cgroup, int ticksSeen, boolean hasPeriods) {
        return !cgroup.isWatched() || ticksSeen < TICKS_WITH_LIMITS || hasQuota(cgroup) || hasPeriods || isSlow();
    }

    private boolean hasQuota(Cgroup cgroup) {
        if (!cgroup.sample().isKnown(CgroupFile.CPU_MAX)) {
            reader.read(cgroup, LIMIT, now);
        }
        return cgroup.sample().cpuMax().hasQuota();
    }

    /** A number that rises whenever the container is throttled. */
    private static long throttleCount(ContainerState container) {
        return throttleCount(container.cgroup()) + throttleCount(container.inner());
    }

    private static long throttleCount(@Nullable Cgroup cgroup) {
        return cgroup == null
                ? 0
                : cgroup.sample().cpuStat(CpuStat.NR_THROTTLED)
                        + cgroup.sample().cpuStat(CpuStat.THROTTLED_USEC);
    }

    /** True also if periods are counted again after a minute without any, because the quota may be new. */
    private static boolean mustReadLimits(Cgroup cgroup, int ticksSeen, boolean hasPeriods, ThrottleWindow window) {
        int between = cgroup.isWatched() ? TICKS_BETWEEN_LIMITS : TICKS_BETWEEN_UNWATCHED_LIMITS;
        boolean isDue = (ticksSeen + cgroup.id()) % between == 0; // not all in one tick
        return ticksSeen < TICKS_WITH_LIMITS || (hasPeriods && (window.isEmpty() || isDue));
    }
}
