package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.MemoryObserver;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.Clients;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.history.MemoryHistory;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.throttling.DelayedMinutes;
import io.kubepods.measure.throttling.LimitDelays;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.model.runtime.RuntimeFacts;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Needs} of one instance of a container, with what only its processes and its pod's cgroup show. */
final class NeedsReader {
    private static final CgroupFile[] PEAK = {CgroupFile.MEMORY_PEAK};
    private static final CgroupFile[] AT_END = {
        CgroupFile.MEMORY_PEAK, CgroupFile.MEMORY_STAT, CgroupFile.MEMORY_EVENTS,
    };

    private final NodeModel model;
    private final CgroupReader reader;
    private final RuntimeFinder runtimes;
    private final Function<@Nullable Pod, Thresholds> thresholdsOf;
    private final CpuSharing sharing;
    private final CgroupSample sample = new CgroupSample();
    private AdviceSettings settings = AdviceSettings.DEFAULT;
    private boolean isCacheUseKnown = true;

    NeedsReader(
            NodeModel model,
            CgroupReader reader,
            RuntimeFinder runtimes,
            Function<@Nullable Pod, Thresholds> thresholdsOf,
            CpuSharing sharing) {
        this.sharing = sharing;
        this.thresholdsOf = thresholdsOf;
        this.model = model;
        this.reader = reader;
        this.runtimes = runtimes;
    }

    void configure(AdviceSettings settings, boolean isCacheUseKnown) {
        this.settings = settings;
        this.isCacheUseKnown = isCacheUseKnown;
    }

    /** Reads a job's memory.peak and looks for its runtime. Neither can be read after the job has terminated. */
    void watchJob(ContainerDiagnostics job, long now) {
        if (reader.readInto(sample, job.container().cgroup(), PEAK, now)) {
            job.usage().memory().peaked(sample.single(CgroupFile.MEMORY_PEAK));
        }
        Cgroup pod = job.container().pod().cgroup();
        if (pod != null && !isOnlyContainer(job.container()) && reader.readInto(sample, pod, PEAK, now)) {
            job.usage().memory().podPeaked(sample.single(CgroupFile.MEMORY_PEAK));
        }
        findRuntime(job.container(), job.usage(), now);
    }

    /** Returns the needs of a running container. Call after a sample of the node. */
    Needs ofRunning(ContainerDiagnostics observed, long now) {
        return ofRunning(observed, isHeldBack(observed.container()), now);
    }

    /** Returns the needs of a running container. {@code isHeldBack} is true if throttling should raise its limit. */
    Needs ofRunning(ContainerDiagnostics observed, boolean isHeldBack, long now) {
        ContainerState container = observed.container();
        findRuntime(container, observed.usage(), now);
        Cgroup pod = container.pod().cgroup();
        return needs(observed, isHeldBack, (pod == null ? container.cgroup() : pod).sample(), now);
    }

    /** Returns true if a CPU limit keeps delaying the container, and for all batch work, which any throttling slows. */
    boolean isHeldBack(ContainerState container) {
        Pod pod = container.pod().fromApi();
        double threshold = thresholdsOf.apply(pod).delay().toMillis() / 1e3;
        return Clients.of(pod) == Clients.NONE
                || Stream.of(
                                container.cpu().limitDelays().own(),
                                container.cpu().limitDelays().byPod())
                        .filter(Objects::nonNull)
                        .anyMatch(
                                delay -> delay.isAtLimit() || new DelayedMinutes(delay.minutes(), threshold).recurs());
    }

    /** Returns the needs of a terminated container. Reads its pod's cgroup, which has counted the last second too. */
    Needs ofEnded(ContainerDiagnostics observed, boolean isJob, long now) {
        ContainerState container = observed.container();
        MemoryObserver memory = observed.usage().memory();
        Cgroup pod = container.pod().cgroup();
        if (pod == null) {
            return needs(observed, isHeldBack(container), container.cgroup().sample(), now);
        }
        reader.readInto(sample, pod, AT_END, now);
        boolean isAloneInJob = isJob && isOnlyContainer(container);
        if (isAloneInJob) {
            memory.peaked(sample.single(CgroupFile.MEMORY_PEAK));
        }
        long hitsOfPod = Math.max(sample.limitHits(), pod.sample().limitHits());
        memory.ended(
                hitsOfPod + container.cgroup().sample().limitHits(),
                isAloneInJob ? sample.coldCache() : 0,
                sample.single(CgroupFile.MEMORY_PEAK));
        return needs(observed, isHeldBack(container), sample, now);
    }

    private static boolean isOnlyContainer(ContainerState container) {
        Pod pod = container.pod().fromApi();
        return pod != null && !pod.info().onlyContainer().isEmpty();
    }

    private void findRuntime(ContainerState container, UsageObserver observer, long now) {
        if (observer.needsRuntimeSearch()) {
            // systemd in a container moves all processes to cgroups of its own.
            boolean mayBeNested = observer.isEnough() && container.init() != null;
            observer.setRuntime(runtimes.find(
                    container.processes(), mayBeNested ? AdaptiveRuntime.HIDDEN : observer.runtime(), now));
        }
    }

    private Needs needs(ContainerDiagnostics observed, boolean isHeldBack, CgroupSample ofPod, long now) {
        ContainerState container = observed.container();
        PodSpec spec = container.pod().spec();
        UsageObserver observer = observed.usage();
        if (observer.runtime() == null && spec.container(container.name()).isMemoryLimitInEnv()) {
            observer.setRuntime(AdaptiveRuntime.ENVIRONMENT);
        }
        RuntimeFacts runtime = Objects.requireNonNullElse(observed.runtimeFacts(), RuntimeFacts.UNKNOWN);
        observer.setHeapFixed(RuntimeNeeds.hasFixedHeap(runtime)
                && !spec.container(container.name()).isMemoryLimitInEnv());
        // The lowest values do not apply to containers that share the pod's resources.
        AdviceSettings margins = spec.resources() == null
                ? settings
                : new AdviceSettings(settings.cpuMargin(), settings.memoryMargin(), 0, 0);
        Resources inSpec = withPodsMemoryLimit(spec, container.name());
        Needs measured = observer.needs(inSpec, isHeldBack ? cpuLimitStep(observed) : null, margins, isCacheUseKnown);
        measured = measured.withRequest(Resource.CPU, sharing.request(container, measured.cpuRequest(), now));
        measured = measured.withLimit(
                Resource.MEMORY, memoryLimit(observed, measured.memoryLimit(), Resource.MEMORY.limit(inSpec)));
        measured = measured.withRequest(
                Resource.MEMORY, withSpikes(container, measured.memoryRequest(), Resource.MEMORY.request(inSpec)));
        measured = pageCache(observed).cap(withOnePeak(measured, Resource.MEMORY.request(inSpec)), inSpec);
        if (container.cpu().limitDelays().isAtLimit()) {
            measured = SpareCpu.cap(measured, model, container.pod().fromApi(), container.name());
        }
        boolean isBypassed = observed.bypassesBound(Resource.MEMORY.limit(inSpec));
        Needs needs =
                RuntimeNeeds.add(measured, runtime, inSpec, observer.memory().peakWithoutCache(), isBypassed);
        if (observed.forecast() != null) {
            return needs.withMemoryDoubted(Basis.Kind.MEMORY_GROWS);
        }
        return hasTmpfsLeftovers(container, ofPod) ? needs.withMemoryDoubted(Basis.Kind.TMPFS_LEFT_BEHIND) : needs;
    }

    /** Makes an unchanged request name the limit's peak. That is from memory.peak, and the request's from readings. */
    private static Needs withOnePeak(Needs needs, long requestInSpec) {
        Need request = needs.memoryRequest();
        Basis ofLimit = needs.memoryLimit().basis();
        boolean areBothPeaks =
                request.basis().kind() == Basis.Kind.MEMORY_PEAK && ofLimit.kind() == Basis.Kind.MEMORY_PEAK;
        return areBothPeaks && request.amount() == requestInSpec
                ? needs.withRequest(Resource.MEMORY, new Need(requestInSpec, ofLimit, request.doubt()))
                : needs;
    }

    /** Makes a request cover the container's short spikes, unless it stays as in the spec. */
    private static Need withSpikes(ContainerState container, Need measured, long requestInSpec) {
        // A spike alone raises no request, because that would reserve a node. But no new value may be below a spike.
        MemoryHistory history = container.memoryPeak().history();
        Basis.Kind reason = measured.basis().kind();
        boolean isOfWorkingSet = reason == Basis.Kind.WORKING_SET || reason == Basis.Kind.FLOOR;
        if (history == null || !isOfWorkingSet || history.highest() <= Resource.MEMORY.roundUp(measured.amount())) {
            return measured;
        }
        long peak = history.highest();
        long amount = measured.amount() > requestInSpec ? peak : Math.min(requestInSpec, peak);
        return new Need(amount, new Basis(Basis.Kind.MEMORY_PEAK, peak), measured.doubt());
    }

    /** Adjusts the measured limit for a VM, a shortage, growing memory, and a lower alert threshold. */
    private Need memoryLimit(ContainerDiagnostics observed, Need measured, long limitInSpec) {
        ContainerState container = observed.container();
        if (limitInSpec <= 0 || measured.amount() <= 0) {
            return measured;
        }
        if (container.pod().runsGuest() && !measured.basis().kind().isLowerBound()) {
            return measured.withAmount(Math.min(measured.amount(), limitInSpec)); // a full guest needs no margin
        }
        if (measured.amount() > limitInSpec && measured.basis().kind().isLowerBound()) {
            return measured.withAmount(Math.max(measured.amount(), FirstEstimate.of(Resource.MEMORY, limitInSpec)));
        }
        if (observed.forecast() != null && observed.forecast().isWarning()) {
            return measured.withAmount(Math.min(measured.amount(), limitInSpec)); // a margin would soon be used up
        }
        Thresholds thresholds = thresholdsOf.apply(container.pod().fromApi());
        if (thresholds.memory() >= Thresholds.DEFAULT.memory()) {
            return measured;
        }
        // The usual margin leaves too little room for a lower threshold, so the alert would return.
        long peakBytes = observed.usage().memory().peakWithoutCache();
        long quietLimit = Math.round(peakBytes / (thresholds.memoryWarning() - Thresholds.MEMORY_MARGIN));
        return measured.atLeast(
                peakBytes >= thresholds.memoryWarning() * limitInSpec ? quietLimit : Math.min(quietLimit, limitInSpec),
                Basis.Kind.MEMORY_NEED);
    }

    PageCache pageCache(ContainerDiagnostics observed) {
        return new PageCache(
                model.status().allocatable().memoryBytes(),
                observed.usage().memory().peakWithoutCache(),
                thresholdsOf.apply(observed.container().pod().fromApi()));
    }

    /**
     * Returns the next CPU limit; null if {@code limitThatThrottles} is 0. That includes slight throttling, and a
     * container that only catches up after waiting for neighbours.
     */
    private @Nullable Need cpuLimitStep(ContainerDiagnostics observed) {
        ContainerState container = observed.container();
        LimitDelays delays = container.cpu().limitDelays();
        double bursts = delays.burstCores() > 0 ? delays.burstCores() : delays.recentBurstCores();
        double limit = container.throttling().limitThatThrottles();
        return limit > 0
                ? CpuSteps.limit(observed.usage().cpu().use(), limit, bursts, delays.isAtLimit(), settings)
                : null;
    }

    /** Returns the container's resources. As in the kubelet, a missing memory limit is that of spec.resources. */
    private static Resources withPodsMemoryLimit(PodSpec spec, String container) {
        Resources own = spec.container(container).resources();
        return new Resources(
                own.requests(),
                Resource.MEMORY.amounts(Resource.MEMORY.limit(spec.podLevel())).replacedBy(own.limits()));
    }

    /** True if the pod has files in tmpfs whose writer has ended. In the next pod, any of its containers may write them. Unlike
     * {@code UnattributedMemory}, this needs no file that only some profiles read. */
    private static boolean hasTmpfsLeftovers(ContainerState container, CgroupSample ofPod) {
        long containersShmem = container.pod().containers().stream()
                .filter(each -> !each.isSandbox())
                .mapToLong(
                        each -> ContainerDiagnostics.of(each).usage().memory().shmem())
                .sum();
        return ofPod.memoryStat(MemoryStat.SHMEM) > 1.1 * containersShmem + MemoryObserver.FEW_BYTES;
    }
}
