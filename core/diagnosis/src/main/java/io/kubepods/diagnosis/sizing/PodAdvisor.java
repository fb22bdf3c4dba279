package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.sizing.TerminatedInstances.Terminated;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.NodeState;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the recommendation for one pod from its running containers, terminated instances and OOM kills. */
final class PodAdvisor {
    /** After this many restarts, a replica gets advice before it was observed. That keeps the other replicas from being lowered. */
    private static final int MANY_RESTARTS = 3;

    private final NodeModel model;
    private final NeedsReader reader;
    private final KnownKills kills;
    private final NodeRoom room;
    private final CpuSharing sharing;

    /**
     * What a pod's recommendation is made of, besides its measurements and the node.
     *
     * @param observed the number of running containers that were observed long enough
     * @param growing the number of running containers whose memory grows
     * @param ended the terminated instances of the pod's workload. {@code killedRuns} are of that workload too
     */
    record Inputs(
            Pod pod,
            List<ContainerState> running,
            int observed,
            int growing,
            List<Terminated> ended,
            List<Pod> killedRuns) {}

    PodAdvisor(NodeModel model, NeedsReader reader, KnownKills kills, NodeRoom room, CpuSharing sharing) {
        this.sharing = sharing;
        this.model = model;
        this.reader = reader;
        this.kills = kills;
        this.room = room;
    }

    /** Returns the pod's recommendation; null if its spec was too large to read, or no container's needs are known. */
    @Nullable
    PodRecommendation recommend(Inputs inputs, long now) {
        Pod pod = inputs.pod;
        PodSpec spec = pod.info().spec();
        if (spec.isTooLarge()) {
            return null;
        }
        NodeState node = model.node();
        PodSizer sizer = null;
        boolean hasBusySidecar = hasBusySidecar(spec, inputs.running);
        for (String name : namesToSize(spec, inputs.running)) {
            Set<Resource> heldByPod = EnumSet.noneOf(Resource.class); // the pod's own limits that are too low
            ContainerDiagnostics running = named(inputs.running, name);
            Needs needs = measure(running, hasBusySidecar, heldByPod, now);
            needs = withFullRuns(needs, inputs, name, running, now);
            needs = withKills(needs, inputs, name, running, heldByPod);
            needs = withGrowth(needs, running);
            if (needs.equals(Needs.UNKNOWN) && isInCrashLoop(pod, name, running)) {
                Field cpuLimit = new Field(name, Resource.CPU, /* isLimit= */ true, /* isOfPod= */ false);
                needs = earlyRaise(cpuLimit, pod, running, now);
            }
            needs = withShortRuns(needs, inputs, name);
            if (sharing.canWait(pod)) {
                needs = CpuSharing.withoutRaises(needs, spec.container(name).resources());
                heldByPod.remove(Resource.CPU);
            }
            if (needs.equals(Needs.UNKNOWN)) {
                continue;
            }
            if (sizer == null) {
                sizer = new PodSizer(spec, room.of(pod), node.memory().total());
            }
            needs = hasBusySidecar ? needs.withoutCpu(Basis.Kind.HAS_PROBLEM) : needs;
            sizer.add(
                    name,
                    needs,
                    heldByPod,
                    running == null ? null : running.usage().runtime());
        }
        return sizer == null ? null : withCulpritFix(sizer.result(pod.namespace(), pod.name(), pod.workload()), pod);
    }

    private static boolean hasBusySidecar(PodSpec spec, List<ContainerState> running) {
        return running.stream()
                .anyMatch(each -> each.throttling().isHeldByPod()
                        && BusySidecar.is(spec, each.name(), each.history().coresLastMinute()));
    }

    /** Returns the spec's containers (no ephemeral ones, which cannot have resources), or else the running ones. */
    private static List<String> namesToSize(PodSpec spec, List<ContainerState> running) {
        return spec.containers().isEmpty()
                ? running.stream().map(ContainerState::name).toList()
                : spec.allContainers().map(ContainerSpec::name).toList();
    }

    /** Returns the needs if observed long enough. Adds CPU to {@code heldByPod} if the pod's limit must rise. */
    private Needs measure(
            @Nullable ContainerDiagnostics running, boolean hasBusySidecar, Set<Resource> heldByPod, long now) {
        if (running == null || !running.usage().isEnough()) {
            return Needs.UNKNOWN;
        }
        Needs needs = reader.ofRunning(running, now);
        ContainerState container = running.container();
        if (container.throttling().isHeldByPod() && reader.isHeldBack(container) && !hasBusySidecar) {
            heldByPod.add(Resource.CPU);
        }
        return needs;
    }

    /** Applies the OOM kills of this pod and its job's other runs. May add MEMORY to {@code heldByPod}. */
    private Needs withKills(
            Needs own, Inputs inputs, String name, @Nullable ContainerDiagnostics running, Set<Resource> heldByPod) {
        Pod pod = inputs.pod;
        PodSpec spec = pod.info().spec();
        Needs needs = kills.addTo(own, spec, pod, name, running == null ? null : running.container(), heldByPod);
        for (Pod run : inputs.killedRuns) {
            if (!run.uid().equals(pod.uid()) && names(run).contains(name)) {
                needs = kills.addTo(needs, spec, run, name, /* container= */ null, heldByPod);
            }
        }
        return RuntimeNeeds.afterKill(needs, running, spec.container(name), () -> kills.runtimeAtKill(pod, name));
    }

    private static Needs withGrowth(Needs needs, @Nullable ContainerDiagnostics running) {
        Trend trend = running == null || running.forecast() == null ? null : running.trend();
        return trend == null ? needs : needs.withGrowth(trend.bytesPerSecond());
    }

    private static boolean isInCrashLoop(Pod pod, String name, @Nullable ContainerDiagnostics running) {
        return running != null && running.container().cgroup().isSeenFromBirth() && pod.restarts(name) >= MANY_RESTARTS;
    }

    /** Adds the memory of instances that terminated early. Such a run shows a minimum, but not what is enough. */
    private static Needs withShortRuns(Needs own, Inputs inputs, String name) {
        Needs needs = own;
        for (Terminated each : inputs.ended) {
            if (each.isLike(inputs.pod, name)
                    && each.isShort()
                    && each.needs().memoryLimit().amount() != ABSENT) {
                needs = needs.andShortRun(each.needs());
            }
        }
        return needs;
    }

    /** Puts in the lower CPU limit that the pod's alert asks for, if the pod makes other pods wait. */
    private PodRecommendation withCulpritFix(PodRecommendation advice, Pod pod) {
        CpuBlame blame = sharing.blame();
        return blame.culprits().contains(pod.uid()) ? advice.with(blame.container(), blame.settings()) : advice;
    }

    /**
     * Returns a fix for a limit that the pod's recommendation does not raise, as in a container's first ten minutes.
     *
     * @param promised what the recommendation adds to the requests of other containers. The pod must fit a node with both changes.
     */
    Fix estimate(Field field, Pod pod, long promised, boolean isForCache, long now) {
        PodState state = model.findPod(pod.uid());
        String name = Objects.requireNonNullElse(field.container(), "");
        ContainerDiagnostics running = state == null ? null : named(model.shownContainersOf(state), name);
        Needs needs = earlyRaise(field, pod, running, now);
        if (field.resource() == Resource.CPU && needs.cpuLimit().amount() <= 0) {
            needs = withFirstCpuLimit(needs, field, pod);
        }
        Quantities available = room.of(pod, field.resource(), promised);
        if (isForCache && running != null) {
            long cacheBound =
                    reader.pageCache(running).highestLimit(field.in(pod.info().spec()));
            available = new Quantities(available.cpuMillis(), Math.min(available.memoryBytes(), cacheBound));
        }
        return Fix.estimate(field, pod.info().spec(), needs, available);
    }

    /** Returns only the raise of one limit, if a container shows that need before it was observed for long. */
    private Needs earlyRaise(Field field, Pod pod, @Nullable ContainerDiagnostics running, long now) {
        long limit = field.in(pod.info().spec());
        Needs needs = running == null || limit <= 0
                ? Needs.UNKNOWN
                : reader.ofRunning(running, /* isHeldBack= */ true, now).onlyRaisedLimit(field.resource(), limit);
        // After a termination while throttled, the first estimate applies. Each short run would measure another value.
        boolean endsThrottled = field.resource() == Resource.CPU
                && limit > 0
                && kills.hasEndedWhileThrottled(pod, Objects.requireNonNullElse(field.container(), ""));
        return endsThrottled ? withFirstCpuLimit(needs, field, pod) : needs;
    }

    private Needs withFirstCpuLimit(Needs needs, Field field, Pod pod) {
        Needs.Need limit = FirstEstimate.need(Resource.CPU, field.in(pod.info().spec()));
        return SpareCpu.cap(
                needs.withLimit(Resource.CPU, limit), model, pod, Objects.requireNonNullElse(field.container(), ""));
    }

    private static @Nullable ContainerDiagnostics named(List<ContainerState> containers, String name) {
        return containers.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .map(ContainerDiagnostics::of)
                .orElse(null);
    }

    /** Adds earlier instances with the same resources. Their page cache may still serve this one, without being charged to it. */
    private Needs withFullRuns(
            Needs own, Inputs inputs, String name, @Nullable ContainerDiagnostics running, long now) {
        Needs needs = own;
        for (Terminated each : inputs.ended) {
            if (each.isLike(inputs.pod, name) && isSameWork(inputs.pod, each.pod()) && !each.isShort()) {
                needs = needs.and(each.needs());
            }
        }
        if (running != null && !running.usage().isEnough() && !needs.equals(own)) {
            return needs.and(reader.ofRunning(running, now)); // it may need more already
        }
        return needs;
    }

    /** Returns the pod's container names. They can differ within one job, as between Spark's driver and executors. */
    static List<String> names(Pod pod) {
        return pod.info().spec().allContainers().map(ContainerSpec::name).toList();
    }

    /** Returns true if both are the same pod, or runs of the same batch workload. */
    static boolean isSameWork(Pod one, Pod other) {
        return one.uid().equals(other.uid())
                || (one.isBatch() && WorkloadId.of(one).equals(WorkloadId.of(other)));
    }
}
