package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.throttling.CpuCounters;
import io.kubepods.measure.throttling.PodCpu;
import io.kubepods.measure.throttling.ShortageStep;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the CPU files of a pod or container, and passes the counters to its {@code ContainerCpu} or {@link PodCpu}. {@link CpuSchedule} decides
 * in which ticks. cpu.stat is read each time, the other files only if they may have changed.
 */
final class CpuReader {
    static final CgroupFile[] LIMIT = {CgroupFile.CPU_MAX, CgroupFile.CPU_MAX_BURST};
    static final CgroupFile[] PRESSURE = {CgroupFile.CPU_PRESSURE};
    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    private static final CgroupFile[] LOCAL = {CgroupFile.CPU_STAT_LOCAL};

    /** Limits of a new cgroup are read in its first ticks, because the runtime sets them shortly after it creates the cgroup. */
    private static final int TICKS_AS_NEW = 3;

    /** Ticks between two reads of the limits while periods are counted. The kernel makes the period longer if its timer cannot keep up. */
    private static final int TICKS_BETWEEN_LIMITS = 60;

    /** The same without inotify, because then nothing reports a resize. */
    private static final int TICKS_BETWEEN_UNWATCHED_LIMITS = 16;

    /** Slightly less than ten seconds, because ticks are never exactly on time. */
    private static final long PRESSURE_NANOS = 9_500_000_000L;

    /** The notes about one pod. */
    static final class PodTrack {
        final PodState pod;
        final List<Track> containers = new ArrayList<>();
        private @Nullable Cgroup lastCgroup;
        private int reads;

        PodTrack(PodState pod) {
            this.pod = pod;
        }

        boolean isNew() {
            return reads < TICKS_AS_NEW;
        }

        /** True if the pod's own quota had a period in the last minute. */
        boolean hasPeriods(Cgroup cgroup) {
            return pod.throttle().isActive(cgroup.sample().cpuStat(CpuStat.NR_PERIODS));
        }
    }

    /** The notes about one container. */
    static final class Track {
        final ContainerState container;
        private int reads;
        private long readInTick;
        private long readAt;
        private long weight;
        private boolean hasPressure;
        private long pressureReadAt;
        final BusyTime busy = new BusyTime();

        Track(ContainerState container) {
            this.container = container;
        }

        boolean isNew() {
            return reads < TICKS_AS_NEW;
        }

        /** A sandbox has no limit of its own. A new one may still turn out to be a container. */
        boolean isKnownSandbox() {
            return container.isSandbox() && !isNew();
        }

        boolean hasPeriods() {
            return container.throttle().isActive(container.throttling(CpuStat.NR_PERIODS));
        }
    }

    private final CgroupReader reader;
    private final CgroupSample pressure = new CgroupSample();
    private final CpuCounters counters = new CpuCounters();
    private long ticks;
    private long previousTick;
    private long now;
    private double waitingByStealTime;
    private long throttledMicros;

    CpuReader(CgroupReader reader) {
        this.reader = reader;
    }

    /** Returns the time since the previous tick, in nanoseconds. */
    long beginTick(long time, double waitingByStealTime) {
        this.waitingByStealTime = waitingByStealTime;
        ticks++;
        previousTick = now;
        now = time;
        return now - previousTick;
    }

    /** Reads a pod that may have a quota, and then its containers. */
    void read(PodTrack track, Cgroup cgroup) {
        PodState pod = track.pod;
        reader.read(cgroup, STAT, now);
        if (track.isNew() || (track.hasPeriods(cgroup) && areLimitsDue(cgroup, pod.throttle(), track.reads))) {
            reader.readAnew(cgroup, LIMIT, now);
        }
        account(track, cgroup);
        // Each container needs the limits of all others, to know whether they share the pod's.
        for (int i = 0; i < track.containers.size(); i++) {
            if (track.containers.get(i).reads == 0 && pod.hasQuota()) {
                reader.readAnew(track.containers.get(i).container, LIMIT, now);
            }
        }
        for (int i = 0; i < track.containers.size(); i++) {
            read(track.containers.get(i), pod.hasQuota() || !pod.throttle().isEmpty());
        }
    }

    /** Reads a container, unless it was read with its pod in this tick. */
    void read(Track track, boolean hasPodQuota) {
        if (track.readInTick == ticks || track.isKnownSandbox()) {
            return;
        }
        track.readInTick = ticks;
        track.readAt = now;
        ContainerState container = track.container;
        long countBefore = throttleCount(container);
        reader.read(container, STAT, now);
        if (track.isNew()
                || (track.hasPeriods() && areLimitsDue(container.cgroup(), container.throttle(), track.reads))) {
            reader.readAnew(container, LIMIT, now);
        }
        // With several quotas, only cpu.stat.local has the whole wait.
        if (track.isNew() || hasPodQuota || container.inner() != null) {
            boolean wasThrottled = throttleCount(container) != countBefore
                    || container.pod().throttle().wasJustThrottled();
            if (track.isNew() || wasThrottled) {
                reader.read(container, LOCAL, now);
            }
            container.updateThrottling();
        } else {
            container.updateOwnThrottling();
        }
        account(track);
        track.reads++;
        throttledMicros += container.throttle().newMicros();
    }

    private void account(PodTrack track, Cgroup cgroup) {
        PodCpu cpu = track.pod.cpu();
        cpu.window().skipIdleTime(previousTick); // if it was not read in every tick
        if (cgroup != track.lastCgroup) {
            cpu.begin(previousTick, track.lastCgroup == null && cgroup.isSeenFromBirth());
            track.lastCgroup = cgroup;
        }
        track.reads++;
        CgroupSample sample = cgroup.sample();
        counters.set(
                sample.cpuStat(CpuStat.USAGE_USEC),
                sample.cpuStat(CpuStat.NR_PERIODS),
                sample.cpuStat(CpuStat.NR_THROTTLED),
                sample.cpuStat(CpuStat.THROTTLED_USEC));
        cpu.add(now, counters, sample.cpuMax());
    }

    private void account(Track track) {
        ContainerState container = track.container;
        boolean isJustCreated = track.reads == 0 && container.cgroup().isSeenFromBirth();
        container.throttle().skipIdleTime(previousTick);
        if (track.reads == 0) {
            container.cpu().begin(now, previousTick, isJustCreated);
        }
        counters.set(
                container.usageMicros(),
                container.throttling(CpuStat.NR_PERIODS),
                container.throttling(CpuStat.NR_THROTTLED),
                container.stalled().byOwnAndPodMicros());
        container.cpu().add(now, counters, container.cpuMax(), container.pod().isCpuLimitShared());
        if (!container.isSandbox()) {
            observeNeeds(container, isJustCreated);
        }
    }

    /** Passes the usage to the recommendations. */
    private void observeNeeds(ContainerState container, boolean isJustCreated) {
        UsageObserver observer = container.observer();
        if (isJustCreated) {
            observer.cpu().started(previousTick);
        }
        observer.poll(now, container.usageMicros(), container.stalled().micros());
        if (observer.cpu().isContentionDue()) {
            // A higher request does not help against steal time.
            double waiting = container.contention();
            observer.cpu().contention(waiting <= waitingByStealTime ? 0 : waiting);
        }
    }

    /**
     * Reads cpu.pressure every ten seconds. If that has shown a wait, it is also read in each second in which the node is short of CPU.
     *
     * @param ofNode null if the node has enough
     * @return the seconds for which the container has waited for others in this shortage
     */
    double readPressure(Track track, @Nullable ShortageStep ofNode) {
        ShortageStep shortage = track.container.cpu().hasWaited() ? ofNode : null;
        boolean isDue = !track.hasPressure || now - track.pressureReadAt >= PRESSURE_NANOS;
        boolean hasCounters = track.reads > 0 && now - track.readAt < CpuShortageReader.MIN_STEP_NANOS;
        if ((shortage == null && !(isDue && hasCounters)) || track.isKnownSandbox()) {
            return 0;
        }
        if (shortage != null) {
            read(track, false);
        }
        ContainerState container = track.container;
        long weight = container.cgroup().sample().single(CgroupFile.CPU_WEIGHT); // scrapes read it
        if (weight > 0 && track.weight > 0 && weight != track.weight) {
            container.cpu().forgetContentionDelays();
        }
        track.weight = weight;
        reader.readInto(pressure, container.cgroup(), PRESSURE, now);
        long full = pressure.pressure(CgroupFile.CPU_PRESSURE).fullMicros();
        long throttled = Math.max(0, container.stalled().micros());
        double waited = container.cpu().addPressure(now, container.hasQuotaAbovePod() ? Value.ABSENT : full, shortage);
        if (isDue) {
            track.hasPressure = true;
            track.pressureReadAt = now;
            container.cpu().contention().add(now, full, throttled, container.usageMicros());
        }
        return waited;
    }

    /** Call each second while some container is delayed. Only a busy container is read for this, because the others cannot be the cause. */
    void readUse(Track track, double waitedSeconds) {
        if (track.isKnownSandbox()) {
            return;
        }
        if (track.busy.isRecent(now, track.container.cpu().lastCores())) {
            read(track, false);
        }
        track.container.cpu().addUse(now, waitedSeconds);
    }

    /** The throttled time of all containers since the agent's start, summed over CPUs. */
    long throttledMicros() {
        return throttledMicros;
    }

    /** Reads cpu.max only if it is not known. */
    boolean hasQuota(Cgroup cgroup) {
        if (!cgroup.sample().isKnown(CgroupFile.CPU_MAX)) {
            reader.read(cgroup, LIMIT, now);
        }
        return cgroup.sample().cpuMax().hasQuota();
    }

    /** For a cgroup that counts periods. If it had none in the last minute, its quota may be new. */
    private static boolean areLimitsDue(Cgroup cgroup, ThrottleWindow window, int reads) {
        int between = cgroup.isWatched() ? TICKS_BETWEEN_LIMITS : TICKS_BETWEEN_UNWATCHED_LIMITS;
        return window.isEmpty() || (reads + cgroup.id()) % between == 0; // not all cgroups in one tick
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
}
