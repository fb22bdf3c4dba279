package io.kubepods.diagnosis.sizing;

import static io.kubepods.diagnosis.sizing.PodAdvisor.isSameWork;
import static io.kubepods.diagnosis.sizing.PodAdvisor.names;

import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.sizing.PodAdvisor.Inputs;
import io.kubepods.diagnosis.sizing.TerminatedInstances.Terminated;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.TerminationLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the recommendations for this node's pods, and decides when {@link PodAdvisor} computes one again. */
public final class Advisor {
    /** How long a replica that terminated early keeps its series: a few scrapes. Prometheus remembers the highest. */
    private static final long EXPORT_NANOS = 5 * UsageObserver.MINUTE_NANOS;

    private final NodeModel model;
    private final PodSource source;
    private final NeedsReader reader;
    private final CpuSharing sharing;

    private final TerminatedInstances terminated = new TerminatedInstances();
    private final KnownKills kills;

    /** The running containers of jobs. */
    private final List<ContainerDiagnostics> jobs = new ArrayList<>();

    private List<OomIncident> ooms = List.of();
    private NodeRoom room = NodeRoom.UNKNOWN;

    /** By the pod's uid. */
    private Map<String, Result> results = Map.of();

    private List<PodRecommendation> recommendations = List.of();

    private long podGeneration;
    private int observedCount;
    private int growingCount;
    private long updatedAt;
    private boolean isOutdated = true;

    /** Whether a fix may be a first estimate, which is a large raise of a limit that hides the real need. */
    public enum Estimate {
        /** No estimate, as when the problem may be of an earlier limit. */
        NONE,
        ANY,
        /** An estimate within the bound for page cache, because the container may only lack cache. */
        FOR_CACHE
    }

    /** A pod's recommendation and its inputs. The inputs are null after one of their containers was removed. */
    private record Result(@Nullable Inputs inputs, @Nullable PodRecommendation recommendation) {}

    public Advisor(
            NodeModel model,
            PodSource source,
            CgroupReader reader,
            RuntimeFinder runtimes,
            TerminationLog terminations,
            Function<@Nullable Pod, Thresholds> thresholds,
            Predicate<Pod> acceptsThrottling) {
        this.model = model;
        this.source = source;
        sharing = new CpuSharing(model, thresholds, acceptsThrottling);
        this.reader = new NeedsReader(model, reader, runtimes, thresholds, sharing);
        kills = new KnownKills(model, terminations);
    }

    /** Sets margins and minimums. The use of cache is unknown if the kernel's active list does not show it. */
    public void configure(AdviceSettings settings, boolean isCacheUseKnown) {
        reader.configure(settings, isCacheUseKnown);
    }

    /** Returns how many terminated containers were forgotten early for lack of room. Any thread may call it. */
    public long droppedInstances() {
        return terminated.dropped();
    }

    public void tick(long now) {
        for (int i = 0; i < jobs.size(); i++) {
            reader.watchJob(jobs.get(i), now);
        }
    }

    /** Marks the advice as outdated because these pods have changed, and updates the list of running jobs. */
    public void changed(List<PodState> pods) {
        for (PodState pod : pods) {
            isOutdated = true;
            jobs.removeIf(job -> job.container().pod() == pod);
            if (isJob(pod.fromApi())) {
                model.shownContainersOf(pod).forEach(each -> jobs.add(ContainerDiagnostics.of(each)));
            }
        }
    }

    static boolean isJob(@Nullable Pod pod) {
        return pod != null && pod.isBatch();
    }

    /** Keeps the needs of a container whose cgroup was removed. Call before the model forgets the cgroup. */
    public void removed(Cgroup cgroup, long now) {
        ContainerState container = model.containerOf(cgroup);
        if (container == null) {
            return;
        }
        Pod pod = container.pod().fromApi();
        if (pod != null && container.isShown() && container.isNamed()) {
            keepNeeds(container, pod, now);
        }
        forgetInputsWith(container);
    }

    /** Drops the cached inputs that have this container. They would hold it until a scrape, which may never come. */
    private void forgetInputsWith(ContainerState container) {
        String uid = uidOf(container.pod());
        Result result = results.get(uid);
        if (result != null && result.inputs != null && result.inputs.running().contains(container)) {
            results.put(uid, new Result(null, result.recommendation));
        }
    }

    private static String uidOf(PodState state) {
        Pod pod = state.fromApi();
        return pod == null ? state.uid() : pod.uid();
    }

    private void keepNeeds(ContainerState container, Pod pod, long now) {
        ContainerDiagnostics diagnostics = ContainerDiagnostics.of(container);
        boolean isInit = pod.info().spec().initContainers().stream()
                .anyMatch(each -> !each.sidecar() && each.name().equals(container.name()));
        if (isInit && !diagnostics.usage().isEnough() && !isJob(pod)) {
            return;
        }
        Needs needs = reader.ofEnded(diagnostics, isJob(pod), now);
        boolean isSeenFromBirth = container.cgroup().isSeenFromBirth();
        terminated.add(new Terminated(pod, container.name(), container.id(), needs, now, isSeenFromBirth));
    }

    /** Sets who makes pods wait for CPUs, and updates all advice if that has changed. Call after a sample. */
    public void setBlame(CpuBlame blame, long now) {
        if (sharing.setBlame(blame, now)) {
            updatedAt = now - UsageObserver.MINUTE_NANOS;
            update(now);
        }
    }

    /** Computes all values once a minute and after a kill. In between, it computes those of the pods that have changed. */
    public void update(long now) {
        List<OomIncident> incidents = kills.find();
        int observedNow = countObserved(model.shownContainers());
        boolean isDue = now - updatedAt >= UsageObserver.MINUTE_NANOS || !incidents.equals(ooms);
        int growingNow = countGrowing(model.shownContainers());
        boolean hasSameCounts = observedNow == observedCount && growingNow == growingCount;
        if (!isDue && !isOutdated && hasSameCounts && podGeneration == source.generation()) {
            return;
        }
        isOutdated = false;
        observedCount = observedNow;
        growingCount = growingNow;
        podGeneration = source.generation();
        terminated.update(source, now);
        NodeRoom newRoom = NodeRoom.find(model, source);
        boolean computesAll = isDue || results.isEmpty() || !newRoom.equals(room);
        if (computesAll) {
            ooms = incidents;
            room = newRoom;
            updatedAt = now;
            kills.update(incidents);
        }
        sharing.invalidate();
        List<PodRecommendation> all = new Round(computesAll, now).recommendAll();
        if (!all.equals(recommendations)) {
            recommendations = all;
        }
    }

    /** Returns the advice for all pods, also some without a cgroup. The list stays the same while no value changes. */
    public List<PodRecommendation> recommendations() {
        return recommendations;
    }

    /** The recommendations for the pod's containers, also for those that do not run now. */
    public List<Recommendation> ofContainers(PodState state) {
        Result result = results.get(uidOf(state));
        PodRecommendation advice = result == null ? null : result.recommendation;
        return advice == null
                ? List.of()
                : advice.containers().stream()
                        .filter(each -> !each.isOfShortRuns())
                        .toList();
    }

    /**
     * Returns the values that raise this field, from the pod's recommendation if it has them. Call after {@link #update}.
     *
     * @param pod null if the API does not have it
     */
    public Fix fix(Field field, String namespace, String name, @Nullable Pod pod, Estimate estimate) {
        PodSpec spec = pod == null ? PodSpec.NONE : pod.info().spec();
        Optional<PodRecommendation> advice = recommendations.stream()
                .filter(each -> each.pod().equals(name) && each.namespace().equals(namespace))
                .findFirst()
                .or(() -> ofKilledRun(pod));
        Fix fix = advice.flatMap(each -> Fix.from(each, field, spec)).orElse(null);
        if (fix == null && pod != null && estimate != Estimate.NONE && Fix.canEstimate(field, spec)) {
            long promised = advice.map(each -> each.addedBeside(field)).orElse(0L);
            fix = new PodAdvisor(model, reader, kills, room, sharing)
                    .estimate(field, pod, promised, estimate == Estimate.FOR_CACHE, updatedAt);
        }
        if (fix == null && advice.filter(each -> each.hasNoRoomFor(field)).isPresent()) {
            return Fix.without(Fix.Status.NO_ROOM);
        }
        if (fix == null) {
            return Fix.without(advice.map(each -> whyNoRaise(each, field)).orElse(Fix.Status.NOT_YET));
        }
        return pod == null ? fix : fix.on(model.node(), field.resource(), pod);
    }

    /** Computes advice for a job's killed run. Only one run has a recommendation, but each kill needs a value. */
    private Optional<PodRecommendation> ofKilledRun(@Nullable Pod pod) {
        if (pod == null || !isJob(pod) || !kills.hasAny(pod)) {
            return Optional.empty();
        }
        Inputs inputs = new Inputs(pod, List.of(), 0, 0, List.of(), List.of());
        return Optional.ofNullable(new PodAdvisor(model, reader, kills, room, sharing).recommend(inputs, updatedAt));
    }

    /** Returns why the advice does not raise the field. A reason is known only for a CPU request. */
    private Fix.Status whyNoRaise(PodRecommendation advice, Field field) {
        ResourceSetting request = advice.containers().stream()
                .filter(each -> each.container().equals(field.container()) && !each.isOfShortRuns())
                .map(each -> each.request(Resource.CPU))
                .findFirst()
                .orElse(null);
        boolean isCpuRequest = field.resource() == Resource.CPU && !field.isLimit();
        if (isCpuRequest && request == null) {
            return Fix.Status.NOT_YET;
        }
        if (!isCpuRequest || request == null || request.isWithheld() || request.inSpec() <= 0) {
            return Fix.Status.UNKNOWN;
        }
        if (sharing.blame().explainsWaits()) {
            return Fix.Status.EXPLAINED;
        }
        return request.reason().kind().isLowerBound() ? Fix.Status.NODE_FULL : Fix.Status.UNKNOWN;
    }

    private static int countObserved(List<ContainerState> containers) {
        int count = 0;
        for (int i = 0; i < containers.size(); i++) {
            count += ContainerDiagnostics.of(containers.get(i)).usage().isEnough() ? 1 : 0;
        }
        return count;
    }

    private static int countGrowing(List<ContainerState> containers) {
        int count = 0;
        for (int i = 0; i < containers.size(); i++) {
            count += ContainerDiagnostics.of(containers.get(i)).forecast() == null ? 0 : 1;
        }
        return count;
    }

    /** Pods of jobs with a kill, on any node, the newest first. */
    private List<Pod> findKilledRuns() {
        return Stream.concat(terminated.all().stream().map(Terminated::pod), source.all().stream())
                .filter(pod -> isJob(pod) && kills.hasAny(pod))
                .sorted(Comparator.comparing((Pod pod) -> pod.lastExit().orElse(Instant.MAX))
                        .reversed())
                .toList();
    }

    /** One pass over all pods. */
    private final class Round {
        private final PodAdvisor advisor = new PodAdvisor(model, reader, kills, room, sharing);
        /** True if all pods are computed again; false if only those whose inputs have changed. */
        private final boolean computesAll;

        private final long now;
        private final Map<String, Result> before = results;
        private final Map<WorkloadId, List<Terminated>> terminatedOf = terminated.byWorkload();
        private final List<Pod> killedRuns = findKilledRuns();
        private final Map<WorkloadId, List<Pod>> killedRunsOf =
                killedRuns.stream().collect(Collectors.groupingBy(WorkloadId::of));
        private final Map<WorkloadId, List<Pod>> advised = new HashMap<>();
        private final Map<String, PodRecommendation> byName = new LinkedHashMap<>();

        Round(boolean computesAll, long now) {
            this.computesAll = computesAll;
            this.now = now;
        }

        List<PodRecommendation> recommendAll() {
            results = new HashMap<>();
            Map<PodState, List<ContainerState>> running = new LinkedHashMap<>();
            model.shownPods().forEach(pod -> running.put(pod, new ArrayList<>()));
            model.shownContainers()
                    .forEach(each -> running.computeIfAbsent(each.pod(), _ -> new ArrayList<>())
                            .add(each));
            running.forEach((state, containers) -> add(
                    Objects.requireNonNullElseGet(
                            state.fromApi(), () -> new Pod(state.uid(), "", state.name(), Map.of(), Pod.Info.UNKNOWN)),
                    containers));
            for (Pod pod : withoutCgroup()) {
                if (!hasResizedSuccessor(pod) && !hasAdviceForSameWork(pod)) {
                    add(pod, List.of());
                }
            }
            return byName.values().stream().filter(Objects::nonNull).toList();
        }

        private boolean hasAdviceForSameWork(Pod pod) {
            return advisedOfWorkload(pod)
                    .anyMatch(other -> isSameWork(pod, other) && names(pod).equals(names(other)));
        }

        /** True if a pod of this name has other resources. Reports go by name: old advice could lower its limits. */
        private boolean hasResizedSuccessor(Pod pod) {
            return advisedOfWorkload(pod)
                    .anyMatch(other -> other.name().equals(pod.name())
                            && !other.info().resources().equals(pod.info().resources()));
        }

        /** Returns the pods to advise without a cgroup: runs of jobs, and pods that were killed or terminated early. */
        private List<Pod> withoutCgroup() {
            List<Pod> pods = new ArrayList<>();
            terminated.all().stream()
                    .map(Terminated::pod)
                    .filter(Advisor::isJob)
                    .forEach(pods::add);
            ooms.stream()
                    .flatMap(oom -> Stream.ofNullable(source.find(oom.podUid())))
                    .forEach(pods::add);
            pods.addAll(source.hasOtherNodes() ? List.of() : killedRuns);
            for (Terminated each : terminated.all()) {
                if (each.isShort()
                        && (now - each.time() < EXPORT_NANOS || kills.hasAny(each.pod()))
                        && Stream.concat(advisedOfWorkload(each.pod()), pods.stream())
                                .noneMatch(pod -> each.isLike(pod, each.name()))) {
                    pods.add(each.pod());
                }
            }
            return pods;
        }

        private Stream<Pod> advisedOfWorkload(Pod pod) {
            return advised.getOrDefault(WorkloadId.of(pod), List.of()).stream();
        }

        private void add(Pod pod, List<ContainerState> running) {
            WorkloadId workload = WorkloadId.of(pod);
            Inputs inputs = new Inputs(
                    pod,
                    running,
                    countObserved(running),
                    countGrowing(running),
                    terminatedOf.getOrDefault(workload, List.of()),
                    killedRunsOf.getOrDefault(workload, List.of()));
            Result result = before.get(pod.uid());
            if (result == null || computesAll || !inputs.equals(result.inputs)) {
                Result computed = new Result(inputs, advisor.recommend(inputs, now));
                result = result != null && result.equals(computed) ? result : computed; // the copy is cheap garbage
            }
            results.put(pod.uid(), result);
            advised.computeIfAbsent(workload, _ -> new ArrayList<>()).add(pod);
            byName.putIfAbsent(pod.namespace() + "/" + pod.name(), result.recommendation);
        }
    }
}
