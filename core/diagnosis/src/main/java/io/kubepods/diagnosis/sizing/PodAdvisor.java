package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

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
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.sizing.TerminatedInstances.Terminated;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the recommendation for one pod from its running containers, ended instances and OOM kills. */
final class PodAdvisor {
    /** After this many restarts, a replica gets advice before it was observed. That keeps the other replicas from being lowered. */
    private static final int CRASH_LOOP = 3;

    private final NodeModel model;
    private final NeedsReader reader;
    private final KnownKills kills;
    private final NodeRoom room;
    private final CpuSharing sharing;

    /**
     * What a pod's recommendation is made of, besides its measurements and the node.
     *
     * @param observed the number of running containers that were observed long enough
     * @param growing the number of those whose memory grows
     * @param ended of its workload, like killedRuns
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

    @Nullable
    PodRecommendation recommend(Inputs inputs, long now) {
        Pod pod = inputs.pod;
        List<ContainerState> running = inputs.running;
        PodSpec spec = pod.info().spec();
        if (spec.isTooLarge()) {
            return null;
        }
        NodeState node = model.node();
        PodSizer sizer = null;
        boolean hasBusySidecar = running.stream()
                .anyMatch(each -> each.throttling().isHeldByPod()
                        && BusySidecar.is(spec, each.name(), each.history().coresLastMinute()));
        // The spec has no ephemeral containers, for which the API forbids resources.
        Stream<String> names = spec.containers().isEmpty()
                ? running.stream().map(ContainerState::name)
                : spec.allContainers().map(ContainerSpec::name);
        for (String name : names.toList()) {
            Set<Resource> heldByPod = EnumSet.noneOf(Resource.class);
            ContainerDiagnostics observed = named(running, name);
            ContainerState container = observed == null ? null : observed.container();
            Needs needs = Needs.UNKNOWN;
            if (observed != null && observed.usage().isEnough()) {
                needs = reader.ofRunning(observed, now);
                if (observed.container().throttling().isHeldByPod()
                        && reader.isHeldBack(observed.container())
                        && !hasBusySidecar) {
                    heldByPod.add(Resource.CPU);
                }
            }
            needs = kills.addTo(withEnded(needs, inputs, name, observed, now), spec, pod, name, container, heldByPod);
            for (Pod run : inputs.killedRuns) {
                if (!run.uid().equals(pod.uid()) && names(run).contains(name)) {
                    needs = kills.addTo(needs, spec, run, name, null, heldByPod);
                }
            }
            needs = RuntimeNeeds.afterKill(needs, observed, spec.container(name), () -> kills.runtimeAtKill(pod, name));
            Trend trend = observed == null || observed.forecast() == null ? null : observed.trend();
            needs = trend == null ? needs : needs.withGrowth(trend.bytesPerSecond());
            boolean isNew = container != null && container.cgroup().isSeenFromBirth();
            if (needs.equals(Needs.UNKNOWN) && isNew && pod.restarts(name) >= CRASH_LOOP) {
                needs = early(new Field(name, Resource.CPU, true, false), pod, observed, now);
            }
            for (Terminated each : inputs.ended) {
                if (each.isLike(pod, name)
                        && each.isShort()
                        && each.needs().memoryLimit().amount() != ABSENT) {
                    needs = needs.andShortRun(each.needs());
                }
            }
            if (sharing.canWait(pod)) {
                needs = CpuSharing.withoutRaises(needs, spec.container(name).resources());
                heldByPod.remove(Resource.CPU);
            }
            if (!needs.equals(Needs.UNKNOWN)) {
                sizer = sizer != null
                        ? sizer
                        : new PodSizer(spec, room.of(pod), node.memory().total());

                sizer.add(
                        name,
                        hasBusySidecar ? needs.withoutCpu(Basis.Kind.HAS_PROBLEM) : needs,
                        heldByPod,
                        observed == null ? null : observed.usage().runtime());
            }
        }
        if (sizer == null) {
            return null;
        }
        PodRecommendation result = sizer.result(pod.namespace(), pod.name(), pod.workload());
        CpuBlame blame = sharing.blame();
        return blame.culprits().contains(pod.uid()) ? result.with(blame.container(), blame.settings()) : result;
    }

    /**
     * For a limit that the pod's recommendation does not raise, as in a container's first ten minutes.
     *
     * @param promised what the recommendation adds to the requests of other containers. The pod must fit a node with both changes.
     */
    Fix estimate(Field field, Pod pod, long promised, boolean isForCache, long now) {
        PodState state = model.findPod(pod.uid());
        String name = Objects.requireNonNullElse(field.container(), "");
        ContainerDiagnostics observed = state == null ? null : named(model.shownContainersOf(state), name);
        Needs needs = early(field, pod, observed, now);
        if (field.resource() == Resource.CPU && needs.cpuLimit().amount() <= 0) {
            needs = withFirstCpuLimit(needs, field, pod);
        }
        Quantities most = room.of(pod, field.resource(), promised);
        if (isForCache && observed != null) {
            long forCache =
                    reader.pageCache(observed).highestLimit(field.in(pod.info().spec()));
            most = new Quantities(most.cpuMillis(), Math.min(most.memoryBytes(), forCache));
        }
        return Fix.estimate(field, pod.info().spec(), needs, most);
    }

    /** What a container shows about one limit before it was observed for long. */
    private Needs early(Field field, Pod pod, @Nullable ContainerDiagnostics observed, long now) {
        long limit = field.in(pod.info().spec());
        Needs needs = observed == null || limit <= 0
                ? Needs.UNKNOWN
                : reader.ofRunning(observed, true, now).onlyRaisedLimit(field.resource(), limit);
        // A container that keeps ending while throttled gets the first estimate, because each short run would measure
        // another value.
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
    private Needs withEnded(Needs own, Inputs inputs, String name, @Nullable ContainerDiagnostics observed, long now) {
        Needs needs = own;
        for (Terminated each : inputs.ended) {
            if (each.isLike(inputs.pod, name) && isSameWork(inputs.pod, each.pod()) && !each.isShort()) {
                needs = needs.and(each.needs());
            }
        }
        if (observed != null && !observed.usage().isEnough() && !needs.equals(own)) {
            return needs.and(reader.ofRunning(observed, now)); // it may need more already
        }
        return needs;
    }

    /** The names of its containers. They can differ between the pods of one job, as between Spark's driver and executors. */
    static List<String> names(Pod pod) {
        return pod.info().spec().allContainers().map(ContainerSpec::name).toList();
    }

    static boolean isSameWork(Pod one, Pod other) {
        return one.uid().equals(other.uid())
                || (one.isBatch() && WorkloadId.of(one).equals(WorkloadId.of(other)));
    }
}
