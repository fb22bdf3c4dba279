package io.kubepods.sampler;

import static io.kubepods.kubelet.Quantities.ABSENT;

import io.kubepods.advice.Advice;
import io.kubepods.advice.AdviceSettings;
import io.kubepods.advice.Needs;
import io.kubepods.advice.PodRecommendation;
import io.kubepods.advice.PodSizer;
import io.kubepods.advice.Resource;
import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupReader;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.MemoryEvents;
import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.ContainerSpec;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.node.ContainerState;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeState;
import io.kubepods.node.PodState;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.procfs.AdaptiveRuntime;
import io.kubepods.procfs.RuntimeFinder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the recommendations for this node's pods from their running containers, ended instances and OOM kills. */
public final class Advisor {
    /** Kinds of workloads whose containers do a piece of work and end. A whole run counts, however short it is. */
    private static final Set<String> JOBS = Set.of("Job", "CronJob", "Workflow", "TaskRun");

    /** The restarts from which a replica keeps the others from being lowered. */
    private static final int CRASH_LOOP = 3;

    private static final int MAX_ENDED = 128;
    private static final CgroupFile[] PEAK = {CgroupFile.MEMORY_PEAK};

    private final NodeModel model;
    private final PodSource source;
    private final CgroupReader reader;
    private final RuntimeFinder runtimes;
    private final CgroupSample sample = new CgroupSample();
    private AdviceSettings settings = AdviceSettings.DEFAULT;
    private boolean isCacheUseKnown = true;

    /** Instances that ended in the last hour, the newest first. */
    private final List<Ended> ended = new ArrayList<>();
    /** The memory limit when a kill was first seen, by container id. A resize may change the limit later. */
    private Map<String, Long> limitsAtKills = new HashMap<>();

    private Map<String, Long> limitsBefore = Map.of();
    private List<ContainerState> shown = List.of();
    private List<ContainerState> jobs = List.of();
    private List<OomIncident> ooms = List.of();
    private List<PodRecommendation> recommendations = List.of();
    private long generation;
    private int observed;
    private long updatedAt;
    private boolean isOutdated = true;

    private record Ended(Pod pod, String name, String id, Needs needs, long time) {}

    Advisor(NodeModel model, PodSource source, CgroupReader reader, RuntimeFinder runtimes) {
        this.model = model;
        this.source = source;
        this.reader = reader;
        this.runtimes = runtimes;
    }

    /** @param isCacheUseKnown false if the kernel's list of active pages does not show which files are in use */
    public void configure(AdviceSettings settings, boolean isCacheUseKnown) {
        this.settings = settings;
        this.isCacheUseKnown = isCacheUseKnown;
    }

    /** The same list as long as no value changes. */
    public List<PodRecommendation> recommendations() {
        return recommendations;
    }

    /** Reads what cannot be read after the end of a job. */
    void tick(long now) {
        findJobs();
        for (int i = 0; i < jobs.size(); i++) {
            ContainerState job = jobs.get(i);
            job.advice().memory().peaked(peak(job.cgroup(), now));
            findRuntime(job, now);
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
        return pod != null && JOBS.contains(pod.info().workload().kind());
    }

    private long peak(@Nullable Cgroup cgroup, long now) {
        return cgroup != null && reader.readInto(sample, cgroup, PEAK, now) ? sample.single(CgroupFile.MEMORY_PEAK) : 0;
    }

    private void findRuntime(ContainerState container, long now) {
        Advice advice = container.advice();
        if (advice.needsRuntimeSearch()) {
            // systemd in a container moves all processes to cgroups of its own.
            boolean mayBeNested = advice.isEnough() && container.init() != null;
            advice.setRuntime(
                    runtimes.find(container.processes(), mayBeNested ? AdaptiveRuntime.HIDDEN : advice.runtime(), now));
        }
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
        if (!advice.isEnough() && !(isJob(pod) && container.cgroup().isSeenFromBirth())) {
            return;
        }
        if (isJob(pod) && !pod.info().onlyContainer().isEmpty()) {
            advice.memory()
                    .peaked(peak(container.pod().cgroup(), now)); // the pod's cgroup has seen the last second too
        }
        ended.add(0, new Ended(pod, container.name(), container.id(), needs(container), now));
        if (ended.size() > MAX_ENDED) {
            ended.remove(MAX_ENDED);
        }
    }

    private Needs needs(ContainerState container) {
        PodSpec spec = container.pod().spec();
        // Containers that share the pod's resources need no floor each.
        AdviceSettings own = spec.resources() == null
                ? settings
                : new AdviceSettings(settings.cpuMargin(), settings.memoryMargin(), 0, 0);
        return container.advice().needs(spec.container(container.name()).resources(), own, isCacheUseKnown);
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
        limitsBefore = limitsAtKills;
        limitsAtKills = new HashMap<>();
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
                : new Ended(pod, instance.name, instance.id, instance.needs, instance.time);
    }

    /** A job that failed may not have come to its work. */
    private boolean isUseless(Ended instance) {
        if (!isJob(instance.pod)) {
            return source.find(instance.pod.uid()) == null;
        }
        Pod.Container status = instance.pod.containers().get(instance.id);
        ContainerExit exit = status == null ? null : status.exit();
        boolean isSidecar = instance.pod.info().spec().container(instance.name).sidecar();
        return exit != null
                && exit.code() != 0
                && !exit.isOomKilled()
                && !isSidecar
                && instance.needs.observed().compareTo(Advice.ENOUGH) < 0;
    }

    private List<PodRecommendation> recommendAll(long now) {
        Map<PodState, List<ContainerState>> running = new LinkedHashMap<>();
        model.shownPods().forEach(pod -> running.put(pod, new ArrayList<>()));
        shown.forEach(each ->
                running.computeIfAbsent(each.pod(), pod -> new ArrayList<>()).add(each));
        Map<String, PodRecommendation> byName = new LinkedHashMap<>();
        List<Pod> advised = new ArrayList<>();
        running.forEach((state, containers) -> {
            Pod pod = Objects.requireNonNullElseGet(
                    state.pod(), () -> new Pod(state.uid(), "", state.name(), Map.of(), Pod.Info.UNKNOWN));
            PodRecommendation found = recommend(pod, containers, now);
            state.setRecommendations(found == null ? List.of() : found.containers());
            byName.putIfAbsent(state.toString(), found);
            advised.add(pod);
        });
        // Pods without a cgroup: the last run of each job, and those that a kill has ended.
        List<Pod> gone = new ArrayList<>();
        ended.stream().map(Ended::pod).filter(Advisor::isJob).forEach(gone::add);
        ooms.stream()
                .flatMap(oom -> Stream.ofNullable(source.find(oom.podUid())))
                .forEach(gone::add);
        for (Pod pod : gone) {
            if (advised.stream().noneMatch(other -> isSameWork(pod, other))) {
                advised.add(pod);
                byName.putIfAbsent(pod.namespace() + "/" + pod.name(), recommend(pod, List.of(), now));
            }
        }
        return byName.values().stream().filter(Objects::nonNull).toList();
    }

    private static boolean isSameWork(Pod one, Pod other) {
        return one.uid().equals(other.uid())
                || (isJob(one)
                        && one.namespace().equals(other.namespace())
                        && one.workload().equals(other.workload()));
    }

    private @Nullable PodRecommendation recommend(Pod pod, List<ContainerState> running, long now) {
        PodSpec spec = pod.info().spec();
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
                findRuntime(container, now);
                needs = needs(container);
                if (container.isHeldByPod()) {
                    heldByPod.add(Resource.CPU);
                }
            }
            needs = withKills(withEnded(needs, pod, name, container, now), pod, name, container, heldByPod);
            boolean isNew = container != null && container.cgroup().isSeenFromBirth();
            if (needs.equals(Needs.UNKNOWN) && isNew && pod.restarts(name) >= CRASH_LOOP) {
                needs = needs(Objects.requireNonNull(container)).inCrashLoop();
            }
            if (!needs.equals(Needs.UNKNOWN)) {
                sizer = sizer != null
                        ? sizer
                        : new PodSizer(
                                spec, node.status().allocatable(), node.memory().total());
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
        for (ContainerState container : containers) {
            if (container.name().equals(name)) {
                return container;
            }
        }
        return null;
    }

    /** Adds earlier instances with the same resources. Their page cache may still serve this one, without being charged to it. */
    private Needs withEnded(Needs own, Pod pod, String name, @Nullable ContainerState container, long now) {
        Needs needs = own;
        for (Ended each : ended) {
            if (each.name.equals(name)
                    && isSameWork(pod, each.pod)
                    && each.pod
                            .info()
                            .spec()
                            .container(name)
                            .equals(pod.info().spec().container(name))) {
                boolean isThisPod = each.pod.uid().equals(pod.uid());
                needs = needs.and(
                        isThisPod
                                ? each.needs
                                : withKills(each.needs, each.pod, name, null, EnumSet.noneOf(Resource.class)));
            }
        }
        if (container != null && !container.advice().isEnough() && !needs.equals(own)) {
            findRuntime(container, now);
            return needs.and(needs(container)); // it may need more already
        }
        return needs;
    }

    /** @param heldByPod gets MEMORY if the pod's own limit was hit */
    private Needs withKills(
            Needs observedNeeds, Pod pod, String name, @Nullable ContainerState container, Set<Resource> heldByPod) {
        List<OomIncident> own = new ArrayList<>();
        for (OomIncident oom : ooms) {
            if (oom.podUid().equals(pod.uid())
                    && (oom.container().equals(name) || oom.container().isEmpty())) {
                own.add(oom);
            }
        }
        List<String> killed = killedInstances(pod, name, container);
        if (own.isEmpty() && killed.isEmpty()) {
            return observedNeeds;
        }
        long limit = Resource.MEMORY.limit(pod.info().spec().container(name).resources());
        long podLimit = Resource.MEMORY.limit(pod.info().spec().podLevel());
        long killedAt = ABSENT;
        long podKilledAt = ABSENT;
        for (OomIncident oom : own) {
            if (oom.cause() != OomCause.UNKNOWN) {
                killed.remove(oom.containerId());
            }
            if (oom.cause() == OomCause.CONTAINER_LIMIT && !oom.container().isEmpty()) {
                killedAt = Math.max(killedAt, asInSpec(oom.limitBytes(), limit));
            } else if (oom.cause() == OomCause.POD_LIMIT && podLimit == ABSENT) {
                long sum = pod.info().resources().limits().memoryBytes(); // rises with the container's limit
                killedAt = Math.max(killedAt, asInSpec(oom.limitBytes(), sum) >= sum ? limit : ABSENT);
            } else if (oom.cause() == OomCause.POD_LIMIT) {
                podKilledAt = Math.max(podKilledAt, asInSpec(oom.limitBytes(), podLimit));
            }
        }
        for (String id : killed) { // without a known cause, the nearest limit is the likeliest one
            long then = limitsBefore.getOrDefault(id, limit == ABSENT ? podLimit : limit);
            limitsAtKills.put(id, then);
            killedAt = limit == ABSENT ? killedAt : Math.max(killedAt, then);
            podKilledAt = limit == ABSENT ? Math.max(podKilledAt, then) : podKilledAt;
        }
        if (podLimit != ABSENT && podKilledAt >= podLimit) {
            heldByPod.add(Resource.MEMORY);
        }
        return observedNeeds.afterKill(killedAt, limit);
    }

    /** The ids of instances with a kill in their status or their counters, which may be older than the agent. */
    private static List<String> killedInstances(Pod pod, String name, @Nullable ContainerState container) {
        List<String> ids = new ArrayList<>();
        pod.containers().forEach((id, status) -> {
            ContainerExit exit = status.exit();
            if (status.name().equals(name) && exit != null && exit.isOomKilled()) {
                ids.add(id);
            }
        });
        if (container != null
                && container.cgroup().sample().memoryEvents(MemoryEvents.OOM_KILL) > 0
                && !ids.contains(container.id())) {
            ids.add(container.id());
        }
        return ids;
    }

    /** The kernel rounds a limit down to whole pages. */
    private long asInSpec(long ofKernel, long ofSpec) {
        return ofKernel == Value.ABSENT
                        || Math.abs(ofSpec - ofKernel) < model.node().get(0).pageSize()
                ? ofSpec
                : ofKernel;
    }
}
