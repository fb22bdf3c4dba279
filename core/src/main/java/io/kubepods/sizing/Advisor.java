package io.kubepods.sizing;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

import io.kubepods.ends.oom.OomIncident;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.needs.AdviceSettings;
import io.kubepods.measure.needs.Basis;
import io.kubepods.measure.needs.Needs;
import io.kubepods.measure.needs.PodRecommendation;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.NodeState;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.sizing.EndedInstances.Ended;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the recommendations for this node's pods from their running containers, ended instances and OOM kills. */
public final class Advisor {
    /** The restarts from which a replica keeps the others from being lowered. */
    private static final int CRASH_LOOP = 3;

    /** How long a replica that ended early keeps its series: a few scrapes, because Prometheus remembers the highest value. */
    private static final long EXPORT_NANOS = 5 * UsageObserver.MINUTE_NANOS;

    private static final long MAX_AGE_OF_SETTLED_NANOS = 3 * UsageObserver.MINUTE_NANOS;

    private final NodeModel model;
    private final PodSource source;
    private final NeedsReader reader;

    private final EndedInstances ended = new EndedInstances();
    private final KnownKills kills;

    /** The running containers of jobs. */
    private final List<ContainerState> jobs = new ArrayList<>();

    private List<OomIncident> ooms = List.of();
    private List<Pod> daemons = List.of();
    private NodeStatus status = NodeStatus.UNKNOWN;
    private List<PodRecommendation> recommendations = List.of();

    /** By the pod's uid. */
    private Map<String, Result> results = Map.of();

    private long generation;
    private int observed;
    private int growing;
    private long updatedAt;
    private long allUpdatedAt;
    private boolean isOutdated = true;

    /**
     * What a pod's recommendation is made of, besides its measurements and the node.
     *
     * @param observed the number of running containers that were observed long enough
     * @param growing the number of those whose memory grows
     * @param ended of its workload, like killedRuns
     */
    private record Inputs(
            Pod pod,
            List<ContainerState> running,
            int observed,
            int growing,
            List<Ended> ended,
            List<Pod> killedRuns) {}

    private record Result(Inputs inputs, @Nullable PodRecommendation recommendation) {}

    /** Which pods are computed again although their inputs are the same. */
    private enum Refresh {
        NONE,
        UNSETTLED,
        ALL
    }

    public Advisor(NodeModel model, PodSource source, CgroupReader reader, RuntimeFinder runtimes) {
        this.model = model;
        this.source = source;
        this.reader = new NeedsReader(reader, runtimes);
        kills = new KnownKills(model);
    }

    /** @param isCacheUseKnown false if the kernel's list of active pages does not show which files are in use */
    public void configure(AdviceSettings settings, boolean isCacheUseKnown) {
        reader.configure(settings, isCacheUseKnown);
    }

    /** The same list as long as no value changes. */
    public List<PodRecommendation> recommendations() {
        return recommendations;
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
            jobs.removeIf(job -> job.pod() == pod);
            if (isJob(pod.pod())) {
                jobs.addAll(model.shownContainersOf(pod));
            }
        }
    }

    static boolean isJob(@Nullable Pod pod) {
        return pod != null && pod.info().workload().runsToCompletion();
    }

    /** Call before the model forgets the cgroup. */
    public void removed(Cgroup cgroup, long now) {
        ContainerState container = model.containerOf(cgroup);
        Pod pod = container == null ? null : container.pod().pod();
        if (container != null && pod != null && container.isShown() && container.isNamed()) {
            end(container, pod, now);
        }
    }

    private void end(ContainerState container, Pod pod, long now) {
        UsageObserver observer = container.observer();
        boolean isInit = pod.info().spec().initContainers().stream()
                .anyMatch(each -> !each.sidecar() && each.name().equals(container.name()));
        if (isInit && !observer.isEnough() && !isJob(pod)) {
            return;
        }
        Needs needs = reader.ofEnded(container, isJob(pod), now);
        boolean isSeenFromBirth = container.cgroup().isSeenFromBirth();
        ended.add(new Ended(pod, container.name(), container.id(), needs, now, isSeenFromBirth));
    }

    /**
     * Computes all values once a minute and after a kill. In between, it computes those of the pods that have changed.
     *
     * @param withSettledPods false if the values of pods that are {@linkplain PodState#isLongSettled long settled} may be older
     */
    public void update(List<OomIncident> incidents, boolean withSettledPods, long now) {
        int enough = countObserved(model.shownContainers());
        long maxAge = withSettledPods ? UsageObserver.MINUTE_NANOS : MAX_AGE_OF_SETTLED_NANOS;
        boolean areAllDue = now - allUpdatedAt >= maxAge || !incidents.equals(ooms);
        boolean isDue = areAllDue || now - updatedAt >= UsageObserver.MINUTE_NANOS;
        int growingNow = countGrowing(model.shownContainers());
        if (!isDue && !isOutdated && enough == observed && growingNow == growing && generation == source.generation()) {
            return;
        }
        isOutdated = false;
        observed = enough;
        growing = growingNow;
        generation = source.generation();
        ended.update(source, now);
        List<Pod> newDaemons = findDaemons();
        NodeStatus newStatus = model.node().get(0).status();
        boolean isOfAll = areAllDue || results.isEmpty() || !newDaemons.equals(daemons) || !newStatus.equals(status);
        Refresh refresh = isOfAll ? Refresh.ALL : isDue ? Refresh.UNSETTLED : Refresh.NONE;
        if (isOfAll) {
            allUpdatedAt = now;
        }
        if (refresh != Refresh.NONE) {
            ooms = incidents;
            daemons = newDaemons;
            status = newStatus;
            updatedAt = now;
            kills.update(incidents);
        }
        List<PodRecommendation> all = new Round(refresh, now).recommendAll();
        recommendations = all.equals(recommendations) ? recommendations : all;
        model.setRecommendations(recommendations);
    }

    private static int countObserved(List<ContainerState> containers) {
        int count = 0;
        for (int i = 0; i < containers.size(); i++) {
            count += containers.get(i).observer().isEnough() ? 1 : 0;
        }
        return count;
    }

    private static int countGrowing(List<ContainerState> containers) {
        int count = 0;
        for (int i = 0; i < containers.size(); i++) {
            count += containers.get(i).forecast() == null ? 0 : 1;
        }
        return count;
    }

    /** Pods of jobs with a kill, on any node, the newest first. */
    private List<Pod> findKilledRuns() {
        return Stream.concat(ended.all().stream().map(Ended::pod), source.all().stream())
                .filter(pod -> isJob(pod) && kills.hasAny(pod))
                .sorted(Comparator.comparing((Pod pod) -> pod.lastExit().orElse(Instant.MAX))
                        .reversed())
                .toList();
    }

    /** Pods that every node like this one has. */
    private List<Pod> findDaemons() {
        Stream<Pod> here = source.hasOtherNodes()
                ? model.shownPods().stream().flatMap(each -> Stream.ofNullable(each.pod()))
                : source.all().stream();
        return here.filter(pod -> !pod.info().hasEnded()
                        && (pod.info().isStatic() || pod.workload().kind().equals("DaemonSet")))
                .toList();
    }

    private long room(Resource resource, Pod pod) {
        long allocatable = resource.in(status.allocatable());
        long taken = daemons.stream()
                .filter(each -> !isSameWorkload(each, pod))
                .mapToLong(
                        each -> Math.max(0, resource.in(each.info().resources().requests())))
                .sum();
        return allocatable <= 0 ? allocatable : Math.max(1, allocatable - taken);
    }

    /** One pass over all pods. */
    private final class Round {
        private final Refresh refresh;
        private final long now;
        private final Map<String, Result> before = results;
        private final Map<WorkloadId, List<Ended>> endedOf = ended.byWorkload();
        private final List<Pod> killedRuns = findKilledRuns();
        private final Map<WorkloadId, List<Pod>> killedRunsOf =
                killedRuns.stream().collect(Collectors.groupingBy(WorkloadId::of));
        private final Map<WorkloadId, List<Pod>> advised = new HashMap<>();
        private final Map<String, PodRecommendation> byName = new LinkedHashMap<>();

        Round(Refresh refresh, long now) {
            this.refresh = refresh;
            this.now = now;
        }

        List<PodRecommendation> recommendAll() {
            results = new HashMap<>();
            Map<PodState, List<ContainerState>> running = new LinkedHashMap<>();
            model.shownPods().forEach(pod -> running.put(pod, new ArrayList<>()));
            model.shownContainers()
                    .forEach(each -> running.computeIfAbsent(each.pod(), pod -> new ArrayList<>())
                            .add(each));
            running.forEach((state, containers) -> state.setRecommendation(add(
                    Objects.requireNonNullElseGet(
                            state.pod(), () -> new Pod(state.uid(), "", state.name(), Map.of(), Pod.Info.UNKNOWN)),
                    containers)));
            for (Pod pod : withoutCgroup()) {
                if (advisedLike(pod)
                        .noneMatch(other -> isSameWork(pod, other) && names(pod).equals(names(other)))) {
                    add(pod, List.of());
                }
            }
            return byName.values().stream().filter(Objects::nonNull).toList();
        }

        /** The last run of each job, and pods that were killed or ended early. */
        private List<Pod> withoutCgroup() {
            List<Pod> gone = new ArrayList<>();
            ended.all().stream().map(Ended::pod).filter(Advisor::isJob).forEach(gone::add);
            ooms.stream()
                    .flatMap(oom -> Stream.ofNullable(source.find(oom.podUid())))
                    .forEach(gone::add);
            gone.addAll(source.hasOtherNodes() ? List.of() : killedRuns);
            for (Ended each : ended.all()) {
                if (each.isShort()
                        && (now - each.time() < EXPORT_NANOS || kills.hasAny(each.pod()))
                        && Stream.concat(advisedLike(each.pod()), gone.stream())
                                .noneMatch(pod -> each.isLike(pod, each.name()))) {
                    gone.add(each.pod());
                }
            }
            return gone;
        }

        private boolean isDue(List<ContainerState> running) {
            return switch (refresh) {
                case NONE -> false;
                case UNSETTLED -> running.isEmpty() || !running.get(0).pod().isLongSettled(now);
                case ALL -> true;
            };
        }

        private Stream<Pod> advisedLike(Pod pod) {
            return advised.getOrDefault(WorkloadId.of(pod), List.of()).stream();
        }

        private @Nullable PodRecommendation add(Pod pod, List<ContainerState> running) {
            WorkloadId workload = WorkloadId.of(pod);
            Inputs inputs = new Inputs(
                    pod,
                    running,
                    countObserved(running),
                    countGrowing(running),
                    endedOf.getOrDefault(workload, List.of()),
                    killedRunsOf.getOrDefault(workload, List.of()));
            Result result = before.get(pod.uid());
            if (result == null || isDue(running) || !result.inputs.equals(inputs)) {
                Result computed = new Result(inputs, recommend(inputs, now));
                result = result != null && result.equals(computed) ? result : computed; // the new one dies young
            }
            results.put(pod.uid(), result);
            advised.computeIfAbsent(workload, unused -> new ArrayList<>()).add(pod);
            byName.putIfAbsent(pod.namespace() + "/" + pod.name(), result.recommendation);
            return result.recommendation;
        }
    }

    /** Pods of one job may differ, like Spark's driver and executors. */
    private static List<String> names(Pod pod) {
        return pod.info().spec().allContainers().map(ContainerSpec::name).toList();
    }

    private static boolean isSameWork(Pod one, Pod other) {
        return one.uid().equals(other.uid()) || (isJob(one) && isSameWorkload(one, other));
    }

    private static boolean isSameWorkload(Pod one, Pod other) {
        return WorkloadId.of(one).equals(WorkloadId.of(other));
    }

    private @Nullable PodRecommendation recommend(Inputs inputs, long now) {
        Pod pod = inputs.pod;
        List<ContainerState> running = inputs.running;
        PodSpec spec = pod.info().spec();
        if (spec.isTooLarge()) {
            return null;
        }
        NodeState node = model.node().get(0);
        PodSizer sizer = null;
        boolean hasBusySidecar = running.stream()
                .anyMatch(each -> each.isHeldByPod()
                        && BusySidecar.is(spec, each.name(), each.history().coresLastMinute()));
        // The spec has no ephemeral containers, for which the API forbids resources.
        Stream<String> names = spec.containers().isEmpty()
                ? running.stream().map(ContainerState::name)
                : spec.allContainers().map(ContainerSpec::name);
        for (String name : names.toList()) {
            Set<Resource> heldByPod = EnumSet.noneOf(Resource.class);
            ContainerState container = named(running, name);
            Needs needs = Needs.UNKNOWN;
            if (container != null && container.observer().isEnough()) {
                needs = reader.ofRunning(container, now);
                if (container.isHeldByPod() && !hasBusySidecar) {
                    heldByPod.add(Resource.CPU);
                }
            }
            needs = kills.addTo(withEnded(needs, inputs, name, container, now), spec, pod, name, container, heldByPod);
            for (Pod run : inputs.killedRuns) {
                if (!run.uid().equals(pod.uid()) && names(run).contains(name)) {
                    needs = kills.addTo(needs, spec, run, name, null, heldByPod);
                }
            }
            needs = RuntimeNeeds.afterKill(needs, container, spec.container(name));
            Trend trend = container == null || container.forecast() == null ? null : container.trend();
            needs = trend == null ? needs : needs.withGrowth(trend.bytesPerSecond());
            boolean isNew = container != null && container.cgroup().isSeenFromBirth();
            if (needs.equals(Needs.UNKNOWN) && isNew && pod.restarts(name) >= CRASH_LOOP) {
                needs = reader.ofRunning(Objects.requireNonNull(container), now).inCrashLoop();
            }
            for (Ended each : inputs.ended) {
                if (each.isLike(pod, name)
                        && each.isShort()
                        && each.needs().memoryLimit().amount() != ABSENT) {
                    needs = needs.andShortRun(each.needs());
                }
            }
            if (!needs.equals(Needs.UNKNOWN)) {
                sizer = sizer != null
                        ? sizer
                        : new PodSizer(
                                spec,
                                new Quantities(room(Resource.CPU, pod), room(Resource.MEMORY, pod)),
                                node.memory().total());
                sizer.setKillBelowLimit(kills.hasKillBelowLimitOf(pod));
                sizer.add(
                        name,
                        hasBusySidecar ? needs.withoutCpu(Basis.Kind.HAS_PROBLEM) : needs,
                        heldByPod,
                        container == null ? null : container.observer().runtime());
            }
        }
        return sizer == null ? null : sizer.result(pod.namespace(), pod.name(), pod.workload());
    }

    private static @Nullable ContainerState named(List<ContainerState> containers, String name) {
        return containers.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Adds earlier instances with the same resources. Their page cache may still serve this one, without being charged to it. */
    private Needs withEnded(Needs own, Inputs inputs, String name, @Nullable ContainerState container, long now) {
        Needs needs = own;
        for (Ended each : inputs.ended) {
            if (each.isLike(inputs.pod, name) && isSameWork(inputs.pod, each.pod()) && !each.isShort()) {
                needs = needs.and(each.needs());
            }
        }
        if (container != null && !container.observer().isEnough() && !needs.equals(own)) {
            return needs.and(reader.ofRunning(container, now)); // it may need more already
        }
        return needs;
    }
}
