package io.kubepods.node;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupReader;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.CpuStat;
import io.kubepods.history.CpuHistory;
import io.kubepods.throttling.ThrottleWindow;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Updates the throttling windows in each tick. Reads cpu.stat, cpu.stat.local of throttled containers, and the limits of new
 * ones. Reads cpu.pressure every ten seconds.
 */
final class ThrottlingReader {
    /** Limits of a new cgroup are read in its first ticks, because the runtime sets them shortly after it creates the cgroup. */
    private static final int TICKS_WITH_LIMITS = 3;

    /**
     * Ticks between two reads of the limits while periods are counted. A pod may be resized between two scrapes, and the kernel makes
     * the period longer if its timer cannot keep up.
     */
    private static final int TICKS_BETWEEN_LIMITS = 16;

    /** If ticks are longer than this, everything is read in each: {@link CpuHistory} needs the CPU time every ten seconds. */
    private static final long SLOW_TICK_NANOS = 2_000_000_000L;

    private static final int TICKS_WITHOUT_QUOTA = 5;

    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    private static final CgroupFile[] LIMIT = {CgroupFile.CPU_MAX, CgroupFile.CPU_MAX_BURST};
    private static final CgroupFile[] LOCAL = {CgroupFile.CPU_STAT_LOCAL};
    private static final CgroupFile[] PRESSURE = {CgroupFile.CPU_PRESSURE};

    private final CgroupSample own = new CgroupSample();
    private final CgroupReader reader;
    private final Consumer<ContainerState> polled;
    /** Without a quota nothing is throttled, and only the CPU time is needed. */
    private final PollSchedule<PodState> pods =
            new PollSchedule<>(TICKS_WITHOUT_QUOTA, this::mayBeThrottled, this::tick);

    private final PollSchedule<ContainerState> containers =
            new PollSchedule<>(TICKS_WITHOUT_QUOTA, this::mayBeThrottled, this::tick);
    private long tickBefore;
    private long now;
    private long ticks;

    /** @param polled called for each container whose cpu.stat was read */
    ThrottlingReader(CgroupReader reader, Consumer<ContainerState> polled) {
        this.reader = reader;
        this.polled = polled;
    }

    /** @param hasChanged true if a cgroup was created or deleted, or a limit was written */
    void tick(List<PodState> allPods, List<ContainerState> allContainers, boolean hasChanged, long time) {
        tickBefore = now;
        now = time;
        ticks++;
        pods.tick(allPods, hasChanged, ticks); // before their containers
        containers.tick(allContainers, hasChanged, ticks);
    }

    private void tick(PodState pod) {
        Cgroup cgroup = pod.cgroup();
        if (cgroup == null || !mayBeThrottled(pod)) {
            return;
        }
        reader.read(cgroup, STAT, now);
        if (mustReadLimits(cgroup, pod.ticksSeen, pod.hasPeriods(), pod.throttle())) {
            reader.readAnew(cgroup, LIMIT, now);
        }
        pod.throttle().skipIdleTime(tickBefore); // if it was not read in every tick
        pod.tick(cgroup, now, tickBefore);
    }

    private void tick(ContainerState container) {
        if (isKnownSandbox(container)) {
            return;
        }
        boolean isNew = container.ticksSeen < TICKS_WITH_LIMITS;
        Cgroup inner = container.inner;
        PodState pod = container.pod();
        boolean hasOneQuota =
                !isNew && inner == null && !pod.hasQuota() && pod.throttle().isEmpty();
        long countBefore = throttleCount(container.cgroup()) + throttleCount(inner);
        read(container, STAT);
        boolean wasThrottled = throttleCount(container.cgroup()) + throttleCount(inner) != countBefore;
        boolean hasPeriods = container.hasPeriods();
        if (mustReadLimits(container.cgroup(), container.ticksSeen, hasPeriods, container.throttle())) {
            reader.readAnew(container.cgroup(), LIMIT, now);
            if (inner != null) {
                reader.readAnew(inner, LIMIT, now);
            }
        }
        if (!hasOneQuota && (isNew || wasThrottled || !pod.throttle().isEmpty())) {
            read(container, LOCAL);
        }
        container.throttle().skipIdleTime(tickBefore);
        container.tick(now, tickBefore, hasOneQuota);
        if (container.contention.isDue(now)) {
            readContention(container);
        }
        polled.accept(container);
    }

    private void readContention(ContainerState container) {
        reader.readInto(own, container.cgroup(), PRESSURE, now);
        container.contention.add(
                now,
                own.pressure(CgroupFile.CPU_PRESSURE).fullMicros(),
                Math.max(0, container.stalled.micros()),
                container.cgroup().sample().cpuStat(CpuStat.USAGE_USEC));
    }

    private void read(ContainerState container, CgroupFile[] files) {
        reader.read(container.cgroup(), files, now);
        Cgroup inner = container.inner;
        if (inner != null) {
            reader.read(inner, files, now);
        }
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
        Cgroup inner = container.inner;
        return !isKnownSandbox(container)
                && (container.pod().hasQuota()
                        || mayBeThrottled(container.cgroup(), container.ticksSeen, container.hasPeriods())
                        || (inner != null && hasQuota(inner)));
    }

    /** Without a watch, cpu.stat is the only sign of a new quota. */
    private boolean mayBeThrottled(Cgroup cgroup, int ticksSeen, boolean hasPeriods) {
        return !cgroup.isWatched()
                || ticksSeen < TICKS_WITH_LIMITS
                || hasQuota(cgroup)
                || hasPeriods
                || now - tickBefore > SLOW_TICK_NANOS;
    }

    private boolean hasQuota(Cgroup cgroup) {
        if (!cgroup.sample().isKnown(CgroupFile.CPU_MAX)) {
            reader.read(cgroup, LIMIT, now);
        }
        return cgroup.sample().cpuMax().hasQuota();
    }

    /** A number that rises whenever the cgroup is throttled. */
    private static long throttleCount(@Nullable Cgroup cgroup) {
        return cgroup == null
                ? 0
                : cgroup.sample().cpuStat(CpuStat.NR_THROTTLED)
                        + cgroup.sample().cpuStat(CpuStat.THROTTLED_USEC);
    }

    /** True also if periods are counted again after a minute without any, because the quota may be new. */
    private static boolean mustReadLimits(Cgroup cgroup, int ticksSeen, boolean hasPeriods, ThrottleWindow window) {
        boolean isDue = (ticksSeen + cgroup.id()) % TICKS_BETWEEN_LIMITS == 0; // not all in one tick
        return ticksSeen < TICKS_WITH_LIMITS || (hasPeriods && (window.isEmpty() || isDue));
    }
}
