package io.kubepods.diagnosis.sizing;

import static io.kubepods.diagnosis.sizing.PodAdvisor.isSameWork;
import static io.kubepods.diagnosis.sizing.PodAdvisor.names;

import io.kubepods.oom.OomIncident;
import io.kubepods.termination.TerminationLog;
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
import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.sizing.TerminatedInstances.Terminated;
import io.kubepods.diagnosis.sizing.PodAdvisor.Inputs;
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
    /** How long a replica that ended early keeps its series: a few scrapes, because Prometheus remembers the highest value. */
    private static final long EXPORT_NANOS = 5 * UsageObserver.MINUTE_NANOS;

    private final NodeModel model;
    private final PodSource source;
    private final NeedsReader reader;
    private final CpuSharing sharing;

    private final TerminatedInstances ended = new TerminatedInstances();
    private final KnownKills kills;

    /** The running containers of jobs. */
    private final List<ContainerDiagnostics> jobs = new ArrayList<>();

    private List<OomIncident> ooms = List.of();
    private NodeRoom room = NodeRoom.UNKNOWN;

    /** By the pod's uid. */
    private Map<String, Result> results = Map.of();

    private List<PodRecommendation> recommendations = List.of();

    private long generation;
    private int observed;
    private int growing;
    private long updatedAt;
    private boolean isOutdated = true;

    /** Whether a fix may be a first estimate. */
    public enum Estimate {
        /** The problem may be of an earlier limit. */
        NONE,
        ANY,
        /** The container may only lack page cache. */
        FOR_CACHE
    }

    /** @param inputs null after one of their containers was removed */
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

    /** @param isCacheUseKnown false if the kernel's list of active pages does not show which files are in use */
    public void configure(AdviceSettings settings, boolean isCacheUseKnown) {
        reader.configure(settings, isCacheUseKnown);
    }

    /** The ended containers that were forgotten early, because there were too many. Any thread may call it. */
    public long droppedInstances() {
        return ended.dropped();
    }

    public void tick(long now) {
        for (int i = 0; i < jobs.size(); i++) {
            reader.watchJob(jobs.get(i), now);
        }
    }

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

    /** Call before the model forgets the cgroup. */
    public void removed(Cgroup cgroup, long now) {
        ContainerState container = model.containerOf(cgroup);
        if (container == null) {
            return;
        }
        Pod pod = container.pod().fromApi();
        if (pod != null && container.isShown() && container.isNamed()) {
            end(container, pod, now);
        }
        forgetInputsWith(container);
    }

    /** The inputs would keep the container in the heap until the next scrape, which may never come. */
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

    private void end(ContainerState container, Pod pod, long now) {
        ContainerDiagnostics observed = ContainerDiagnostics.of(container);
        boolean isInit = pod.info().spec().initContainers().stream()
                .anyMatch(each -> !each.sidecar() && each.name().equals(container.name()));
        if (isInit && !observed.usage().isEnough() && !isJob(pod)) {
            return;
        }
        Needs needs = reader.ofEnded(observed, isJob(pod), now);
        boolean isSeenFromBirth = container.cgroup().isSeenFromBirth();
        ended.add(new Terminated(pod, container.name(), container.id(), needs, now, isSeenFromBirth));
    }

    /** Call after a sample, whenever the blame was found again. */
    public void setBlame(CpuBlame blame, long now) {
        if (sharing.setBlame(blame, now)) {
            updatedAt = now - UsageObserver.MINUTE_NANOS;
            update(now);
        }
    }

    /** Computes all values once a minute and after a kill. In between, it computes those of the pods that have changed. */
    public void update(long now) {
        List<OomIncident> incidents = kills.find();
        int enough = countObserved(model.shownContainers());
        boolean isDue = now - updatedAt >= UsageObserver.MINUTE_NANOS || !incidents.equals(ooms);
        int growingNow = countGrowing(model.shownContainers());
        if (!isDue && !isOutdated && enough == observed && growingNow == growing && generation == source.generation()) {
            return;
        }
        isOutdated = false;
        observed = enough;
        growing = growingNow;
        generation = source.generation();
        ended.update(source, now);
        NodeRoom newRoom = NodeRoom.find(model, source);
        boolean isOfAll = isDue || results.isEmpty() || !newRoom.equals(room);
        if (isOfAll) {
            ooms = incidents;
            room = newRoom;
            updatedAt = now;
            kills.update(incidents);
        }
        sharing.invalidate();
        List<PodRecommendation> all = new Round(isOfAll, now).recommendAll();
        if (!all.equals(recommendations)) {
            recommendations = all;
        }
    }

    /** Returns the same list as long as no value changes. It includes some pods without a cgroup. */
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

    /** Only one run of a job has a recommendation, but each kill needs a value. */
    private Optional<PodRecommendation> ofKilledRun(@Nullable Pod pod) {
        if (pod == null || !isJob(pod) || !kills.hasAny(pod)) {
            return Optional.empty();
        }
        Inputs inputs = new Inputs(pod, List.of(), 0, 0, List.of(), List.of());
        return Optional.ofNullable(new PodAdvisor(model, reader, kills, room, sharing).recommend(inputs, updatedAt));
    }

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
        return Stream.concat(ended.all().stream().map(Terminated::pod), source.all().stream())
                .filter(pod -> isJob(pod) && kills.hasAny(pod))
                .sorted(Comparator.comparing((Pod pod) -> pod.lastExit().orElse(Instant.MAX))
                        .reversed())
                .toList();
    }

    /** One pass over all pods. */
    private final class Round {
        private final PodAdvisor advisor = new PodAdvisor(model, reader, kills, room, sharing);
        /** False if only pods with other inputs are computed again. */
        private final boolean isOfAll;

        private final long now;
        private final Map<String, Result> before = results;
        private final Map<WorkloadId, List<Terminated>> endedOf = ended.byWorkload();
        private final List<Pod> killedRuns = findKilledRuns();
        private final Map<WorkloadId, List<Pod>> killedRunsOf =
                killedRuns.stream().collect(Collectors.groupingBy(WorkloadId::of));
        private final Map<WorkloadId, List<Pod>> advised = new HashMap<>();
        private final Map<String, PodRecommendation> byName = new LinkedHashMap<>();

        Round(boolean isOfAll, long now) {
            this.isOfAll = isOfAll;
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
                if (!hasResizedSuccessor(pod)
                        && advisedLike(pod)
                                .noneMatch(other ->
                                        isSameWork(pod, other) && names(pod).equals(names(other)))) {
                    add(pod, List.of());
                }
            }
            return byName.values().stream().filter(Objects::nonNull).toList();
        }

        /** True if a pod with the same name has other resources. Reports look advice up by name, so that for the old pod could lower the new limits. */
        private boolean hasResizedSuccessor(Pod pod) {
            return advisedLike(pod)
                    .anyMatch(other -> other.name().equals(pod.name())
                            && !other.info().resources().equals(pod.info().resources()));
        }

        /** The last run of each job, and pods that were killed or ended early. */
        private List<Pod> withoutCgroup() {
            List<Pod> gone = new ArrayList<>();
            ended.all().stream().map(Terminated::pod).filter(Advisor::isJob).forEach(gone::add);
            ooms.stream()
                    .flatMap(oom -> Stream.ofNullable(source.find(oom.podUid())))
                    .forEach(gone::add);
            gone.addAll(source.hasOtherNodes() ? List.of() : killedRuns);
            for (Terminated each : ended.all()) {
                if (each.isShort()
                        && (now - each.time() < EXPORT_NANOS || kills.hasAny(each.pod()))
                        && Stream.concat(advisedLike(each.pod()), gone.stream())
                                .noneMatch(pod -> each.isLike(pod, each.name()))) {
                    gone.add(each.pod());
                }
            }
            return gone;
        }

        private Stream<Pod> advisedLike(Pod pod) {
            return advised.getOrDefault(WorkloadId.of(pod), List.of()).stream();
        }

        private void add(Pod pod, List<ContainerState> running) {
            WorkloadId workload = WorkloadId.of(pod);
            Inputs inputs = new Inputs(
                    pod,
                    running,
                    countObserved(running),
                    countGrowing(running),
                    endedOf.getOrDefault(workload, List.of()),
                    killedRunsOf.getOrDefault(workload, List.of()));
            Result result = before.get(pod.uid());
            if (result == null || isOfAll || !inputs.equals(result.inputs)) {
                Result computed = new Result(inputs, advisor.recommend(inputs, now));
                result = result != null && result.equals(computed) ? result : computed; // the new one dies young
            }
            results.put(pod.uid(), result);
            advised.computeIfAbsent(workload, _ -> new ArrayList<>()).add(pod);
            byName.putIfAbsent(pod.namespace() + "/" + pod.name(), result.recommendation);
        }
    }
}
