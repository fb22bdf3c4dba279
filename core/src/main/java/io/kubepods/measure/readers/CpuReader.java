package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.throttling.CpuCounters;
import org.jspecify.annotations.Nullable;

/**
 * Reads the CPU files of one container, and passes the counters to its {@code ContainerCpu}. {@link CpuSchedule} decides in which ticks.
 * cpu.stat is read each time, the other files only if they may have changed.
 */
final class CpuReader {
    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    private static final CgroupFile[] STAT_LOCAL = {CgroupFile.CPU_STAT_LOCAL};

    private final ContainerState container;
    private final CgroupReader reader;
    private final CpuTick tick;
    private final CpuCounters counters = new CpuCounters();
    private int reads;
    private long readInTick;
    private long readAt;

    CpuReader(ContainerState container, CgroupReader reader, CpuTick tick) {
        this.container = container;
        this.reader = reader;
        this.tick = tick;
    }

    /** Reads a container whose pod has no quota. Does nothing for the others, which this tick has {@linkplain #readAfterPod read already}. */
    void read() {
        read(/* podMayThrottle= */ false);
    }

    /** Reads the container right after its pod, whose quota may have throttled it. */
    void readAfterPod() {
        PodState pod = container.pod();
        read(pod.hasQuota() || !pod.throttleWindow().isEmpty());
    }

    private void read(boolean podMayThrottle) {
        if (readInTick == tick.number() || isKnownSandbox()) {
            return;
        }
        long throttledBefore = throttleCount();
        reader.read(container, STAT, tick.now());
        long periods = container.throttling().counter(CpuStat.NR_PERIODS);
        if (CpuLimitReads.isDue(container.cgroup(), container.throttleWindow(), periods, reads)) {
            reader.readAnew(container, CpuLimitReads.FILES, tick.now());
        }
        // Up to three quotas apply: the pod's, the container's, and that of the inner cgroup that crun creates in it.
        // A new container may not have them all yet.
        boolean mayHaveSeveralQuotas = isNew() || podMayThrottle || container.inner() != null;
        if (mayHaveSeveralQuotas) {
            readLocalStat(throttledBefore);
            container.throttling().updateFromAllQuotas();
        } else {
            container.throttling().updateFromOwnQuota();
        }
        account();
        observeNeeds();
        reads++;
        readInTick = tick.number();
        readAt = tick.now();
    }

    /** With several quotas, only cpu.stat.local has the whole wait. It changes only if one of them has throttled the container. */
    private void readLocalStat(long throttledBefore) {
        if (isNew()
                || throttleCount() != throttledBefore
                || container.pod().throttleWindow().wasJustThrottled()) {
            reader.read(container, STAT_LOCAL, tick.now());
        }
    }

    private void account() {
        counters.set(
                container.usageMicros(),
                container.throttling().counter(CpuStat.NR_PERIODS),
                container.throttling().counter(CpuStat.NR_THROTTLED),
                container.throttling().stalled().byOwnAndPodMicros());
        boolean sharesPodLimit = container.pod().isCpuLimitShared();
        container.cpu().add(tick.previous(), tick.now(), counters, container.cpuMax(), sharesPodLimit);
        tick.addThrottled(container.throttleWindow().newMicros());
    }

    /** Passes the usage to the recommendations. */
    private void observeNeeds() {
        if (container.isSandbox()) {
            return;
        }
        UsageObserver observer = container.observer();
        if (reads == 0 && container.cgroup().isSeenFromBirth()) {
            observer.cpu().started(tick.previous());
        }
        observer.poll(
                tick.now(),
                container.usageMicros(),
                container.throttling().stalled().micros());
        if (observer.cpu().isContentionDue()) {
            // A higher request does not help against steal time.
            double waiting = container.contention();
            observer.cpu().contention(waiting <= tick.waitingByStealTime() ? 0 : waiting);
        }
    }

    /** Reads only the limit, if the container was never read. */
    void readFirstLimit() {
        if (reads == 0) {
            reader.readAnew(container, CpuLimitReads.FILES, tick.now());
        }
    }

    /** True if the container may be throttled, or if ticks are too slow to skip any. */
    boolean needsEveryTick() {
        if (isKnownSandbox()) {
            return false;
        }
        Cgroup inner = container.inner();
        return isNew()
                || CpuLimitReads.mayHaveQuota(reader, container.cgroup(), tick.now())
                || container.throttleWindow().isActive(container.throttling().counter(CpuStat.NR_PERIODS))
                || tick.isSlow()
                || (inner != null && CpuLimitReads.hasQuota(reader, inner, tick.now()));
    }

    /** A sandbox has no limit of its own. A new one may still turn out to be a container. */
    boolean isKnownSandbox() {
        return container.isSandbox() && !isNew();
    }

    boolean wasReadWithin(long nanos) {
        return reads > 0 && tick.now() - readAt < nanos;
    }

    ContainerState container() {
        return container;
    }

    private boolean isNew() {
        return reads < CpuLimitReads.TICKS_AS_NEW;
    }

    /** A number that rises whenever the container is throttled. */
    private long throttleCount() {
        return throttleCount(container.cgroup()) + throttleCount(container.inner());
    }

    private static long throttleCount(@Nullable Cgroup cgroup) {
        return cgroup == null
                ? 0
                : cgroup.sample().cpuStat(CpuStat.NR_THROTTLED)
                        + cgroup.sample().cpuStat(CpuStat.THROTTLED_USEC);
    }
}
