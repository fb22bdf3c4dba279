package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.CpuStatLog;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Updates the throttling windows in each tick. Reads cpu.stat, cpu.stat.local after throttling, and the limits of new cgroups. Reads
 * cpu.pressure every ten seconds. Pods that need nothing but cpu.stat are {@linkplain DeferredPod deferred}.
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
    private final PollSchedule<PodState> pods =
            new PollSchedule<>(TICKS_PER_TURN, pod -> pod.deferred == null && mayBeThrottled(pod), this::tick);

    private final PollSchedule<ContainerState> containers =
            new PollSchedule<>(TICKS_PER_TURN, each -> each.statLog == null && mayBeThrottled(each), this::tick);
    private final List<DeferredPod> deferred = new ArrayList<>();

    /** The times of the last ticks. */
    private final long[] times = new long[CpuStatLog.TICKS + 1];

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

    /** Accounts all deferred ticks. Call before the accounts are used, or cpu.stat is read for a scrape. */
    void catchUp() {
        for (int i = 0; i < deferred.size(); i++) {
            catchUp(deferred.get(i), ticks);
        }
    }

    /** Call before the model gets or loses a cgroup of the pod, and before its new limits are read. */
    void beforeChange(@Nullable PodState pod) {
        if (pod != null && pod.deferred != null) {
            stopDeferring(pod.deferred, ticks);
        }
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
        times[(int) (ticks % times.length)] = time;
        if (isSlow() && !wasSlow) {
            pods.wakeAll();
            containers.wakeAll();
        }
        readDeferred();
        pods.tick();
        containers.tick();
    }

    private void readDeferred() {
        int slot = CpuStatLog.slot(ticks);
        for (int i = deferred.size() - 1; i >= 0; i--) {
            DeferredPod each = deferred.get(i);
            if (each.isOutdated || isSlow() || !each.read(reader, slot)) {
                stopDeferring(each, ticks - 1);
            } else if (each.turn == slot) {
                catchUp(each, ticks);
                readRareFiles(each);
            }
        }
    }

    private void catchUp(DeferredPod pod, long lastTick) {
        for (long tick = pod.accountedTick; tick < lastTick; tick++) {
            pod.accountNext(
                    times[(int) ((tick + 1) % times.length)], times[(int) (tick % times.length)], waitingByStealTime);
        }
    }

    private void readRareFiles(DeferredPod each) {
        PodState pod = each.pod;
        if (!pod.throttle().isEmpty() && areLimitsDue(each.cgroup, pod.ticksSeen, CpuStatLog.TICKS)) {
            reader.readAnew(each.cgroup, LIMIT, now);
        }
        each.isOutdated = pod.hasQuota() != each.hasQuota() || each.estimatesSharedLimit();
        for (int i = 0; i < pod.containers.size(); i++) {
            ContainerState container = pod.containers.get(i);
            if (container.statLog != null) {
                if (!container.throttle().isEmpty()
                        && areLimitsDue(container.cgroup(), container.ticksSeen, CpuStatLog.TICKS)) {
                    readLimits(container);
                }
                readContention(container);
            } else if (each.hasQuota() && !container.isSandbox()) { // it was taken for a sandbox
                each.isOutdated = true;
            }
        }
    }

    private void stopDeferring(DeferredPod each, long lastTick) {
        catchUp(each, lastTick);
        deferred.remove(each);
        each.pod.deferred = null;
        each.pod.containers.forEach(container -> container.statLog = null);
        update(each.pod);
    }

    private void tick(PodState pod) {
        Cgroup cgroup = pod.deferred == null ? pod.cgroup() : null;
        if (cgroup == null) {
            return;
        }
        if (mayBeThrottled(pod)) {
            readWithContainers(pod, cgroup);
        }
        if (mayDefer(pod, cgroup)) {
            List<ContainerState> members =
                    pod.containers.stream().filter(this::needsEveryTick).toList();
            members.forEach(this::tick);

            // Contention needs current accounts, and keeps its rhythm with this turn.
            int turn = CpuStatLog.slot(members.get(0).contentionReadInTick);
            pod.deferred = new DeferredPod(pod, cgroup, members, ticks, turn);
            deferred.add(pod.deferred);
        }
    }

    private boolean needsEveryTick(ContainerState container) {
        return container.pod().hasQuota() ? !isKnownSandbox(container) : mayBeThrottled(container);
    }

    /** A container that has more than one quota must not have been throttled in the last minute. */
    private boolean mayDefer(PodState pod, Cgroup cgroup) {
        boolean isPodQuiet =
                pod.hasQuota() ? isReadable(cgroup) && !pod.throttle().hasThrottling() : !mayBeThrottled(pod);
        if (!isPodQuiet || pod.ticksSeen < TICKS_WITH_LIMITS || isSlow() || pod.cgroups.size() > 1) {
            return false;
        }
        boolean hasMembers = false;
        for (int i = 0; i < pod.containers.size(); i++) {
            ContainerState each = pod.containers.get(i);
            if (needsEveryTick(each)) {
                boolean needsLocal = each.throttle().hasThrottling() && (pod.hasQuota() || each.inner() != null);
                if (needsLocal
                        || each.ticksSeen < TICKS_WITH_LIMITS
                        || !isReadable(each.cgroup())
                        || !isReadable(each.processes())) {
                    return false;
                }
                hasMembers = true;
            }
        }
        return hasMembers;
    }

    private static boolean isReadable(Cgroup cgroup) {
        return cgroup.isWatched()
                && cgroup.sample().isKnown(CgroupFile.CPU_STAT)
                && cgroup.sample().cpuStat(CpuStat.NR_PERIODS) != Value.ABSENT;
    }

    /** Reads a pod that may have a quota. */
    private void readWithContainers(PodState pod, Cgroup cgroup) {
        reader.read(cgroup, STAT, now);
        if (mustReadLimits(cgroup, pod.ticksSeen, pod.hasPeriods(), pod.throttle())) {
            reader.readAnew(cgroup, LIMIT, now);
        }
        pod.throttle().skipIdleTime(tickBefore); // if it was not read in every tick
        pod.tick(cgroup, now, tickBefore);
        // Each container needs the limits of all others, to know whether they share the pod's.
        for (int i = 0; i < pod.containers.size(); i++) {
            if (pod.hasQuota() && pod.containers.get(i).ticksSeen == 0) {
                readLimits(pod.containers.get(i));
            }
        }
        for (int i = 0; i < pod.containers.size(); i++) {
            ContainerState container = pod.containers.get(i);
            if (!isKnownSandbox(container)) {
                read(container, pod.hasQuota() || !pod.throttle().isEmpty());
            }
        }
    }

    private void tick(ContainerState container) {
        if (container.statLog == null && container.polledInTick != ticks && !isKnownSandbox(container)) {
            read(container, false); // a pod with a quota has read its containers
        }
    }

    private void read(ContainerState container, boolean hasPodQuota) {
        long countBefore = throttleCount(container);
        container.read(reader, STAT, now);
        container.polledInTick = ticks;
        boolean isNew = container.ticksSeen < TICKS_WITH_LIMITS;
        boolean hasOneQuota = !isNew && container.inner() == null && !hasPodQuota;
        if (mustReadLimits(container.cgroup(), container.ticksSeen, container.hasPeriods(), container.throttle())) {
            readLimits(container);
        }
        if (!hasOneQuota
                && (isNew
                        || throttleCount(container) != countBefore
                        || container.pod().throttle().wasJustThrottled())) {
            container.read(reader, LOCAL, now);
        }
        container.throttle().skipIdleTime(tickBefore);
        container.tick(now, tickBefore, hasOneQuota, waitingByStealTime);
        readContention(container);
    }

    private void readLimits(ContainerState container) {
        reader.readAnew(container.cgroup(), LIMIT, now);
        if (container.inner() != null) {
            reader.readAnew(container.processes(), LIMIT, now);
        }
    }

    private void readContention(ContainerState container) {
        if (!container.contention.isDue(now)) {
            return;
        }
        container.contentionReadInTick = ticks;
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
        return ticksSeen < TICKS_WITH_LIMITS
                || (hasPeriods && (window.isEmpty() || areLimitsDue(cgroup, ticksSeen, 1)));
    }

    private static boolean areLimitsDue(Cgroup cgroup, int ticksSeen, int ticksSinceLastCall) {
        int between = cgroup.isWatched() ? TICKS_BETWEEN_LIMITS : TICKS_BETWEEN_UNWATCHED_LIMITS;
        return (ticksSeen + cgroup.id()) % between < ticksSinceLastCall; // not all in one tick
    }
}
