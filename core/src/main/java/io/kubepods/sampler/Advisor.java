package io.kubepods.sampler;

import static io.kubepods.kubelet.Quantities.ABSENT;

import io.kubepods.advice.Advice;
import io.kubepods.advice.AdviceSettings;
import io.kubepods.advice.Needs;
import io.kubepods.advice.PodRecommendation;
import io.kubepods.advice.PodSizer;
import io.kubepods.advice.Resource;
import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupReader;
import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.ContainerSpec;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.kubelet.Quantities;
import io.kubepods.node.ContainerState;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeState;
import io.kubepods.node.PodState;
import io.kubepods.oom.OomIncident;
import io.kubepods.procfs.RuntimeFinder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the recommendations for this node's pods from their running containers, ended instances and OOM kills. */
public final class Advisor {
    /** The restarts from which a replica keeps the others from being lowered. */
    private static final int CRASH_LOOP = 3;

    /** How long a replica that ended early keeps its series: a few scrapes, because Prometheus remembers the highest value. */
    private static final long EXPORT_NANOS = 5 * Advice.MINUTE_NANOS;

    private static final int MAX_ENDED = 128;

    private final NodeModel model;
    private final PodSource source;
    private final NeedsReader reader;

    /** Instances that ended in the last hour, the newest first. */
    private final List<Ended> ended = new ArrayList<>();

    private final KnownKills kills;
    private List<ContainerState> shown = List.of();
    private List<ContainerState> jobs = List.of();
    private List<OomIncident> ooms = List.of();
    private List<PodRecommendation> recommendations = List.of();
    private long generation;
    private int observed;
    private long updatedAt;
    private boolean isOutdated = true;

    private record Ended(Pod pod, String name, String id, Needs needs, long time, boolean isSeenFromBirth) {
        /** True if it may not have come to its work. A job's whole run counts, unless it failed. */
        boolean isShort() {
            Pod.Container status = pod.containers().get(id);
            ContainerExit exit = status == null ? null : status.exit();
            boolean hasFailed = exit != null
                    && exit.code() != 0
                    && !pod.info().spec().container(name).sidecar();
            return needs.observed().compareTo(Advice.ENOUGH) < 0 && (!isJob(pod) || !isSeenFromBirth || hasFailed);
        }

        boolean isLike(Pod other, String container) {
            return name.equals(container)
                    && isSameWorkload(pod, other)
                    && pod.info()
                            .spec()
                            .container(name)
                            .equals(other.info().spec().container(name));
        }
    }

    Advisor(NodeModel model, PodSource source, CgroupReader reader, RuntimeFinder runtimes) {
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

    void tick(long now) {
        findJobs();
        for (int i = 0; i < jobs.size(); i++) {
            reader.watchJob(jobs.get(i), now);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the model makes a new list after each change
    private void findJobs() {
        if (shown != model.shownContainers()) {
            shown = model.shownContainers();
            jobs = shown.stream().filter(each -> isJob(each.pod().pod())).toList();
            isOutdated = true;
        }
    }

    private static boolean isJob(@Nullable Pod pod) {
        return pod != null && pod.info().workload().runsToCompletion();
    }

    /** Call before the model forgets the cgroup. */
    void removed(Cgroup cgroup, long now) {
        for (ContainerState container : model.shownContainers()) {
            Pod pod = container.pod().pod();
            if (container.cgroup() == cgroup && pod != null && container.isNamed()) {
                end(container, pod, now);
            }
        }
    }

    private void end(ContainerState container, Pod pod, long now) {
        Advice advice = container.advice();
        boolean isInit = pod.info().spec().initContainers().stream()
                .anyMatch(each -> !each.sidecar() && each.name().equals(container.name()));
        if (isInit && !advice.isEnough() && !isJob(pod)) {
            return;
        }
        Needs needs = reader.ofEnded(container, isJob(pod), now);
        boolean isSeenFromBirth = container.cgroup().isSeenFromBirth();
        ended.add(0, new Ended(pod, container.name(), container.id(), needs, now, isSeenFromBirth));
        if (ended.size() > MAX_ENDED) {
            // Crash loops must not push out what matters.
            ended.remove(ended.stream()
                    .filter(Ended::isShort)
                    .min(Comparator.comparingLong(
                            each -> each.needs.memoryLimit().amount()))
                    .orElse(ended.get(MAX_ENDED)));
        }
    }

    /** Computes the values once a minute, and at once after a kill or a change of pods. */
    void update(List<OomIncident> incidents, long now) {
        findJobs();
        int enough =
                (int) shown.stream().filter(each -> each.advice().isEnough()).count();
        boolean isSame =
                !isOutdated && enough == observed && generation == source.generation() && incidents.equals(ooms);
        if (isSame && now - updatedAt < Advice.MINUTE_NANOS) {
            return;
        }
        isOutdated = false;
        observed = enough;
        generation = source.generation();
        ooms = incidents;
        updatedAt = now;
        kills.update(incidents);
        ended.replaceAll(this::withStatus);
        ended.removeIf(each -> now - each.time > Advice.WINDOW.toNanos() || isUseless(each));
        List<PodRecommendation> all = recommendAll(now);
        recommendations = all.equals(recommendations) ? recommendations : all;
    }

    /** The API reports the exit after the cgroup is gone. */
    private Ended withStatus(Ended instance) {
        Pod pod = source.find(instance.pod.uid());
        return pod == null || !isJob(pod)
                ? instance
                : new Ended(pod, instance.name, instance.id, instance.needs, instance.time, instance.isSeenFromBirth);
    }

    /** A replica that ran long enough has exported its needs. */
    private boolean isUseless(Ended instance) {
        return !isJob(instance.pod) && !instance.isShort() && source.find(instance.pod.uid()) == null;
    }

    /** Pods of jobs with a kill, on any node, the newest first. */
    private List<Pod> killedRuns() {
        return Stream.concat(ended.stream().map(Ended::pod), source.all().stream())
                .filter(pod -> isJob(pod) && kills.hasAny(pod))
                .sorted(Comparator.comparing((Pod pod) -> pod.lastExit().orElse(Instant.MAX))
                        .reversed())
                .toList();
    }

    /** Pods that every node like this one has. */
    private List<Pod> daemons() {
        Stream<Pod> here = source.hasOtherNodes()
                ? model.shownPods().stream().flatMap(each -> Stream.ofNullable(each.pod()))
                : source.all().stream();
        return here.filter(pod -> !pod.info().hasEnded()
                        && (pod.info().isStatic() || pod.workload().kind().equals("DaemonSet")))
                .toList();
    }

    private long room(Resource resource, Pod pod, List<Pod> daemons) {
        long allocatable = resource.in(model.node().get(0).status().allocatable());
        long taken = daemons.stream()
                .filter(each -> !isSameWorkload(each, pod))
                .mapToLong(
                        each -> Math.max(0, resource.in(each.info().resources().requests())))
                .sum();
        return allocatable <= 0 ? allocatable : Math.max(1, allocatable - taken);
    }

    private List<PodRecommendation> recommendAll(long now) {
        Map<PodState, List<ContainerState>> running = new LinkedHashMap<>();
        model.shownPods().forEach(pod -> running.put(pod, new ArrayList<>()));
        shown.forEach(each ->
                running.computeIfAbsent(each.pod(), pod -> new ArrayList<>()).add(each));
        Map<String, PodRecommendation> byName = new LinkedHashMap<>();
        List<Pod> killedRuns = killedRuns();
        List<Pod> daemons = daemons();
        List<Pod> advised = new ArrayList<>();
        running.forEach((state, containers) -> {
            Pod pod = Objects.requireNonNullElseGet(
                    state.pod(), () -> new Pod(state.uid(), "", state.name(), Map.of(), Pod.Info.UNKNOWN));
            PodRecommendation found = recommend(pod, containers, killedRuns, daemons, now);
            state.setRecommendations(
                    found == null
                            ? List.of()
                            : found.containers().stream()
                                    .filter(each -> !each.isOfShortRuns())
                                    .toList());
            byName.putIfAbsent(state.toString(), found);
            advised.add(pod);
        });
        // Pods without a cgroup: the last run of each job, and those that were killed or ended early.
        List<Pod> gone = new ArrayList<>();
        ended.stream().map(Ended::pod).filter(Advisor::isJob).forEach(gone::add);
        ooms.stream()
                .flatMap(oom -> Stream.ofNullable(source.find(oom.podUid())))
                .forEach(gone::add);
        gone.addAll(source.hasOtherNodes() ? List.of() : killedRuns);
        for (Ended each : ended) {
            if (each.isShort()
                    && (now - each.time < EXPORT_NANOS || kills.hasAny(each.pod))
                    && Stream.concat(advised.stream(), gone.stream()).noneMatch(pod -> each.isLike(pod, each.name))) {
                gone.add(each.pod);
            }
        }
        for (Pod pod : gone) {
            if (advised.stream()
                    .noneMatch(other -> isSameWork(pod, other) && names(pod).equals(names(other)))) {
                advised.add(pod);
                byName.putIfAbsent(
                        pod.namespace() + "/" + pod.name(), recommend(pod, List.of(), killedRuns, daemons, now));
            }
        }
        return byName.values().stream().filter(Objects::nonNull).toList();
    }

    /** Pods of one job may differ, like Spark's driver and executors. */
    private static List<String> names(Pod pod) {
        return pod.info().spec().allContainers().map(ContainerSpec::name).toList();
    }

    private static boolean isSameWork(Pod one, Pod other) {
        return one.uid().equals(other.uid()) || (isJob(one) && isSameWorkload(one, other));
    }

    private static boolean isSameWorkload(Pod one, Pod other) {
        return one.namespace().equals(other.namespace()) && one.workload().equals(other.workload());
    }

    private @Nullable PodRecommendation recommend(
            Pod pod, List<ContainerState> running, List<Pod> killedRuns, List<Pod> daemons, long now) {
        PodSpec spec = pod.info().spec();
        if (spec.isTooLarge()) {
            return null;
        }
        NodeState node = model.node().get(0);
        PodSizer sizer = null;
        // The spec has no ephemeral containers, for which the API forbids resources.
        Stream<String> names = spec.containers().isEmpty()
                ? running.stream().map(ContainerState::name)
                : spec.allContainers().map(ContainerSpec::name);
        for (String name : names.toList()) {
            Set<Resource> heldByPod = EnumSet.noneOf(Resource.class);
            ContainerState container = named(running, name);
            Needs needs = Needs.UNKNOWN;
            if (container != null && container.advice().isEnough()) {
                needs = reader.ofRunning(container, now);
                if (container.isHeldByPod()) {
                    heldByPod.add(Resource.CPU);
                }
            }
            needs = kills.addTo(withEnded(needs, pod, name, container, now), spec, pod, name, container, heldByPod);
            for (Pod run : killedRuns) {
                if (isSameWorkload(pod, run)
                        && !run.uid().equals(pod.uid())
                        && names(run).contains(name)) {
                    needs = kills.addTo(needs, spec, run, name, null, heldByPod);
                }
            }
            boolean isNew = container != null && container.cgroup().isSeenFromBirth();
            if (needs.equals(Needs.UNKNOWN) && isNew && pod.restarts(name) >= CRASH_LOOP) {
                needs = reader.ofRunning(Objects.requireNonNull(container), now).inCrashLoop();
            }
            for (Ended each : ended) {
                if (each.isLike(pod, name)
                        && each.isShort()
                        && each.needs.memoryLimit().amount() != ABSENT) {
                    needs = needs.andShortRun(each.needs);
                }
            }
            if (!needs.equals(Needs.UNKNOWN)) {
                sizer = sizer != null
                        ? sizer
                        : new PodSizer(
                                spec,
                                new Quantities(room(Resource.CPU, pod, daemons), room(Resource.MEMORY, pod, daemons)),
                                node.memory().total());
                sizer.add(
                        name,
                        needs,
                        heldByPod,
                        container == null ? null : container.advice().runtime());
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
    private Needs withEnded(Needs own, Pod pod, String name, @Nullable ContainerState container, long now) {
        Needs needs = own;
        for (Ended each : ended) {
            if (each.isLike(pod, name) && isSameWork(pod, each.pod) && !each.isShort()) {
                needs = needs.and(each.needs);
            }
        }
        if (container != null && !container.advice().isEnough() && !needs.equals(own)) {
            return needs.and(reader.ofRunning(container, now)); // it may need more already
        }
        return needs;
    }
}
