package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.ContainerCgroups;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.CpuStatLog;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.measure.Known;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.AuditedContainer;
import io.kubepods.measure.audit.Auditor;
import io.kubepods.measure.audit.Finding;
import io.kubepods.measure.growth.FloorHistory;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.history.HourlyIncrease;
import io.kubepods.measure.limits.LimitedContainer;
import io.kubepods.measure.limits.LimitsTrack;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.throttling.Contention;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.QuotaCounters;
import io.kubepods.measure.throttling.StalledTime;
import io.kubepods.measure.throttling.ThrottleWindow;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One existing container: its cgroup, its first process and its name. A restarted container gets a new object.
 */
public final class ContainerState extends ContainerCgroups implements AuditedContainer, LimitedContainer {

    private final PodState pod;
    private final String id;

    @Nullable
    InitProcess init;

    private final ThrottleWindow throttle = new ThrottleWindow();
    private final ContainerDelays delays = new ContainerDelays(this);
    private final CpuHistory history = new CpuHistory();
    final Contention contention = new Contention();
    final HourlyIncrease bursts = new HourlyIncrease();
    final StalledTime stalled = new StalledTime();
    private final QuotaCounters quota = new QuotaCounters();

    WaitsReader.@Nullable Track waits;

    @Nullable
    LimitsTrack limits;

    @Nullable
    FloorHistory floor;

    private @Nullable Forecast forecast;

    /** A sandbox has none. */
    private @Nullable UsageObserver observer;

    private final RuntimeState runtime = new RuntimeState();

    private final Audit audit = new Audit(Auditor.CONFIRMED_AFTER_NANOS);

    /** True if only the files that identify a sandbox were read. */
    boolean isReadAsSandbox;

    int ticksSeen;
    private long startsUntil;

    boolean isShown;

    /** The last tick in which {@link ThrottlingReader} has read it on its own. */
    long polledInTick;

    long contentionReadInTick;

    /** Null unless a {@link DeferredPod} reads it. */
    @Nullable
    CpuStatLog statLog;

    /** The highest OOM badness of its processes. */
    long badness = Value.ABSENT;

    boolean hasUnreadProcesses;

    long processCount = Value.ABSENT;

    int oomRank;

    private Pod.@Nullable Container container;
    final SandboxDetector sandbox = new SandboxDetector(this);

    ContainerState(PodState pod, Cgroup cgroup) {
        super(cgroup);
        this.pod = pod;
        id = Objects.requireNonNull(cgroup.name().containerId());
    }

    @Override
    public PodState pod() {
        return pod;
    }

    /** 64 hex digits. */
    public String id() {
        return id;
    }

    /** The name in the pod's spec, or the first 12 digits of the id if the API has not named the container yet. */
    @Override
    public String name() {
        return container == null ? CgroupName.shortId(id) : container.name();
    }

    /** The container as the API describes it, or described it last; null if the API has not named it yet. */
    @Override
    public Pod.@Nullable Container container() {
        return container;
    }

    @Override
    public boolean isNamed() {
        return container != null;
    }

    /** False if the API says that a newer instance has replaced this one. */
    @Override
    public boolean isCurrent() {
        return container == null || container.current();
    }

    /** True for the pod's sandbox (pause) container. It is included in the pod's values and has no series of its own. */
    @Override
    public boolean isSandbox() {
        return sandbox.isSandbox();
    }

    /**
     * True while the first process still belongs to the container runtime. A sandbox looks the same before its pause process runs,
     * so a starting container has no series yet.
     */
    public boolean isStarting() {
        return sandbox.isStarting();
    }

    /** The first process; null if there is none, or if a pid namespace hides it. */
    @Override
    public @Nullable InitProcess init() {
        return init;
    }

    /** True for a sandbox with nothing but a pause process, which sleeps for ever. */
    boolean isOnlyPause() {
        return isSandbox()
                && init != null
                && init.command().equals("pause")
                && cgroup.sample().single(CgroupFile.PIDS_CURRENT) == 1;
    }

    /** The number of its processes; {@link Value#ABSENT} if a pid namespace hides them. */
    public long processCount() {
        return processCount;
    }

    /** True if it is one of {@link NodeModel#shownContainers}. */
    public boolean isShown() {
        return isShown;
    }

    /** Looks up the name again. Returns true if anything has changed. */
    boolean rename() {
        Pod named = pod.pod();
        Pod.@Nullable Container before = container;
        container = named == null ? null : named.containers().get(id);
        if (container == null && before != null) {
            // The API lists the current and the previous instance. The cgroup of an older one may still exist.
            container = before.past();
        }
        return !Objects.equals(container, before);
    }

    /** The throttling counters of cpu.stat, from the level that has the quota. They continue if the quota moves to the other level. */
    public long throttling(CpuStat key) {
        return quota.get(key);
    }

    /**
     * Time in which the container wanted to run but its own quota or an ancestor's prevented it, in microseconds, summed over CPUs.
     * From cpu.stat.local; before Linux 6.6 an estimate.
     *
     * @return {@link Value#ABSENT} if neither the container nor an ancestor has a quota, or if no counter is available
     */
    public long stalledMicros() {
        boolean isCounted = stalled.isReported() || cpuMax().hasQuota() || pod.throttledMicros() != Value.ABSENT;
        return isCounted && !Double.isNaN(effectiveCpuLimit()) ? stalled.micros() : Value.ABSENT;
    }

    /** Compares its cgroup files (both levels) and its first process with the spec. */
    @Override
    public Audit audit() {
        return audit;
    }

    public long sharesOf(long weight) {
        return audit.sharesOf(weight);
    }

    /** The order in which the kernel would kill processes if the node ran out of memory now: 1 is first, 0 is unknown. */
    public int oomRank() {
        return oomRank;
    }

    public boolean has(Finding finding) {
        return audit.has(finding);
    }

    /** Throttling by its own quota in the last minute, and the wait that its own and its pod's quota caused. */
    public ThrottleWindow throttle() {
        return throttle;
    }

    public ContainerDelays delays() {
        return delays;
    }

    /**
     * The share of the last minute's periods in which the pod's CPU limit held this container back: 0 if it hardly waited, NaN if the
     * pod's limit is not {@linkplain PodState#isCpuLimitShared shared} or had too few periods.
     */
    public double podThrottleRatio() {
        return ifHeldByPod(pod.throttle().ratio());
    }

    /** The same for the worst tick of the minute. */
    public double podThrottleWorst() {
        return ifHeldByPod(pod.throttle().worst());
    }

    private double ifHeldByPod(double share) {
        if (!pod.isCpuLimitShared()) {
            return Double.NaN;
        }
        return throttle.hasWaited() ? share : 0 * share;
    }

    /** The share of the last minute in which it waited for CPUs that others used; NaN if unknown. */
    public double contention() {
        Cgroup ofPod = cgroup.parent();
        Cgroup above = ofPod == null ? null : ofPod.parent();
        // Ticks do not read the throttling by a quota above the pod.
        return above == null || Double.isNaN(above.leastCpuLimit()) ? contention.ratio() : Double.NaN;
    }

    public @Nullable SharedMemory sharedMemory() {
        return limits == null ? null : limits.sharedMemory();
    }

    /** The CPU time that was read last. Between samples, {@link #history} and {@link #throttle} may be four ticks older. */
    public long usageMicros() {
        return Math.max(cgroup.sample().cpuStat(CpuStat.USAGE_USEC), statLog == null ? Value.ABSENT : statLog.usage());
    }

    public CpuHistory history() {
        return history;
    }

    /** Null before its memory was read, and for a sandbox. */
    public @Nullable FloorHistory floor() {
        return floor;
    }

    public @Nullable Trend trend() {
        return floor == null ? null : floor.trend();
    }

    /** From the last sample; null unless its memory grows towards a limit. */
    public @Nullable Forecast forecast() {
        return forecast;
    }

    public void setForecast(@Nullable Forecast forecast) {
        this.forecast = forecast;
    }

    public RuntimeState runtime() {
        return runtime;
    }

    public @Nullable RuntimeFacts runtimeFacts() {
        return runtime.facts(pod.spec().container(name()).runtime(), Known.amount(limit(CgroupFile.MEMORY_MAX)));
    }

    public UsageObserver observer() {
        if (observer == null) {
            observer = new UsageObserver();
        }
        return observer;
    }

    /** The CPU limit that throttles the container in more than 1 % of the periods, or keeps delaying it; 0 if none does. */
    public double throttledAt() {
        return isThrottled() || podThrottleRatio() > UsageObserver.MAX_THROTTLED ? effectiveCpuLimit() : 0;
    }

    private boolean isThrottled() {
        return throttle.ratio() > UsageObserver.MAX_THROTTLED || delays.burstCores() > 0;
    }

    /** True if the pod's CPU limit throttles the container. The kubelet gives a container without a limit the pod's quota. */
    public boolean isHeldByPod() {
        boolean hasOwnLimit = pod.spec().container(name()).resources().limits().hasCpu();
        return podThrottleRatio() > UsageObserver.MAX_THROTTLED
                || delays.burstCoresOfPod() > 0
                || (!hasOwnLimit && isThrottled());
    }

    /** True if its own quota had a period in the last minute. */
    boolean hasPeriods() {
        return throttle.isActive(throttling(CpuStat.NR_PERIODS));
    }

    /**
     * Adds the values of a tick. For a container created since the previous tick, the counters start at zero.
     *
     * @param hasOneQuota true if only its own quota can throttle it, so that cpu.stat.local need not be read
     */
    void tick(long now, long tickBefore, boolean hasOneQuota, double waitingByStealTime) {
        if (ticksSeen == 0 && cgroup.isSeenFromBirth()) {
            throttle.tick(tickBefore, 0, 0, 0, 0, 0);
            if (!isSandbox()) {
                observer().cpu().started(tickBefore);
            }
        }
        if (ticksSeen++ == 0) {
            startsUntil = cgroup.isSeenFromBirth() ? now + Delay.START.toNanos() : now;
        }
        if (hasOneQuota) {
            quota.read(cgroup);
            stalled.readOwn(cgroup);
        } else {
            readThrottling();
        }
        long usage = cgroup.sample().cpuStat(CpuStat.USAGE_USEC);
        long periods = throttling(CpuStat.NR_PERIODS);
        long throttled = throttling(CpuStat.NR_THROTTLED);
        long wait = stalled.byOwnAndPodMicros();
        if (throttle.useQuota(cpuMax())) {
            bursts.clear();
            delays.forgetOwn();
            pod.cpuLimitChanged(now);
        }
        throttle.tick(
                now,
                periods,
                throttled,
                wait,
                cpuMax().periodMicros(),
                hasOneQuota ? 0 : pod.throttle().newStops());
        if (now - startsUntil >= 0) {
            bursts.add(now, throttle.histogram().mostlyThrottled());
        }
        Cgroup shared = !hasOneQuota && pod.isCpuLimitShared() ? pod.cgroup() : null;
        delays.tick(now, usage, hasOneQuota, shared != null, now - startsUntil < 0);
        long podPeriods = shared == null ? Value.ABSENT : shared.sample().cpuStat(CpuStat.NR_PERIODS);
        long podThrottled = shared == null ? Value.ABSENT : shared.sample().cpuStat(CpuStat.NR_THROTTLED);
        history.tick(now, usage, periods, throttled, podPeriods, podThrottled, wait);
        if (!isSandbox()) {
            observer().poll(now, usage, stalled.micros());
            if (observer().cpu().isContentionDue()) {
                // A higher request does not help against steal time.
                double waiting = contention();
                observer().cpu().contention(waiting <= waitingByStealTime ? 0 : waiting);
            }
        }
    }

    /** Updates the throttling counters and the stalled time from the files read last. */
    void readThrottling() {
        if (!isPartlyUnreadable(CgroupFile.CPU_MAX)) { // otherwise the level with the quota is unknown
            quota.read(cpuLevel());
        }
        stalled.read(cgroup, inner(), pod.cgroup(), pod.throttledMicros());
    }

    @Override
    public String toString() {
        return pod + "/" + name();
    }
}
