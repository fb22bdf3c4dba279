package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.CPU;

import io.kubepods.measure.Clients;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.NodeState;
import io.kubepods.measure.throttling.ContentionDelay;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayedMinutes;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.CpuObserver;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fits the CPU values of a node's containers to each other. Work that can wait gets no more than it has. Each other container gets a request
 * for its use. Those that wait for their neighbours then share what the node has left, unless a culprit explains their waits.
 *
 * <p>A limit rises only as far as the node's CPU use stays below 75 %. One core and the container's request are always allowed. If the limit would rise
 * by less than 20 %, the advice is to add replicas.
 */
final class CpuSharing {
    /** A smaller share of what is left covers no burst, and would only cost a message and a rollout. */
    private static final long LEAST_SHARE_MILLIS = 50;

    private final NodeModel model;
    private final Function<@Nullable Pod, Thresholds> thresholdsOf;
    private final Predicate<Pod> acceptsThrottling;

    private CpuBlame blame = CpuBlame.NONE;

    /** When the blame last explained the waits; null if it never has. */
    private @Nullable Long explainedAt;

    /** Cached, because it takes a pass over all containers; null after a change. */
    private @Nullable Long share;

    CpuSharing(NodeModel model, Function<@Nullable Pod, Thresholds> thresholdsOf, Predicate<Pod> acceptsThrottling) {
        this.model = model;
        this.thresholdsOf = thresholdsOf;
        this.acceptsThrottling = acceptsThrottling;
    }

    /** Returns true if the blame has changed. */
    boolean setBlame(CpuBlame next, long now) {
        boolean hasChanged = !next.equals(blame);
        blame = next;
        if (next.explainsWaits()) {
            explainedAt = now;
        }
        return hasChanged;
    }

    CpuBlame blame() {
        return blame;
    }

    /** Call before recommendations are computed again. */
    void invalidate() {
        share = null;
    }

    boolean canWait(@Nullable Pod pod) {
        return pod != null && (blame.culprits().contains(pod.uid()) || acceptsThrottling.test(pod));
    }

    /** Keeps the request and the limit of a container whose work {@link #canWait} from rising. */
    static Needs withoutRaises(Needs needs, Resources inSpec) {
        long request = CPU.request(inSpec) > 0 ? CPU.request(inSpec) : CulpritValues.SMALL_CPU_REQUEST;
        return needs.withRequest(CPU, atMost(needs.cpuRequest(), request))
                .withLimit(CPU, atMost(needs.cpuLimit(), CPU.limit(inSpec)));
    }

    private static Need atMost(Need need, long most) {
        return most > 0 && need.amount() >= most ? new Need(most, new Basis(Basis.Kind.CAN_WAIT), need.doubt()) : need;
    }

    /** @param measured the request that covers the container's use */
    Need request(ContainerState container, Need measured, long now) {
        Need step = step(container, now);
        if (step == null) {
            return measured;
        }
        long least = Math.max(requestOf(container), measured.amount());
        long most = Math.max(least, highestRequest(CPU.roundUp(least), now));
        if (step.amount() <= most) {
            return step.withAmount(Math.max(least, step.amount()));
        }
        boolean helps = most >= FirstEstimate.LEAST_RAISE * least && most >= least + LEAST_SHARE_MILLIS;
        return step.withAmount(helps ? most : least);
    }

    /** Returns null unless the container has kept waiting for its neighbours since the blame last explained the waits. */
    private @Nullable Need step(ContainerState container, long now) {
        Pod pod = container.pod().fromApi();
        CpuObserver cpu = ContainerDiagnostics.of(container).usage().cpu();
        int minutes = explainedAt == null
                ? Integer.MAX_VALUE
                : (int) Math.min(Delay.RARE_MINUTES, (now - explainedAt) / UsageObserver.MINUTE_NANOS);
        double waitingShare = cpu.waitingShare(minutes);
        // A delay counts only once the blame has seen it, because the first recommendation stays in the history.
        boolean isDelayed = blame.hasWaitingPods() && Clients.of(pod) != Clients.NONE && isDelayed(container, minutes);
        if ((waitingShare == 0 && !isDelayed)
                || canWait(pod)
                || Double.isNaN(cpu.use().usual())) {
            return null;
        }
        return CpuSteps.request(cpu.use(), requestOf(container), waitingShare, isDelayed);
    }

    private boolean isDelayed(ContainerState container, int minutes) {
        Delay delay = container.cpu().contentionDelay().delay();
        List<Double> recent = delay == null
                ? List.of()
                : delay.minutes().stream().limit(minutes).toList();
        double threshold = ContentionDelay.threshold(
                thresholdsOf.apply(container.pod().fromApi()).delay());
        return new DelayedMinutes(recent, threshold).recurs();
    }

    /** Adds the container's share of what is left. The result must also fit beside the old pod, which holds its request during a rolling update. */
    private long highestRequest(long forUse, long now) {
        NodeState node = model.node();
        long allocatable = node.status().allocatable().cpuMillis();
        if (allocatable <= 0) {
            return Long.MAX_VALUE;
        }
        long left =
                Math.max(0, allocatable - Math.max(0, node.totals().requests().cpuMillis()));
        if (share == null) {
            share = share(left, now);
        }
        return CPU.roundDown(Math.min(left, forUse + share));
    }

    /** A use that exceeds all that is unrequested takes nothing from the others, because a pod with that request goes to another node. */
    private long share(long unrequested, long now) {
        long left = unrequested;
        int waiting = 0;
        for (ContainerState each : model.shownContainers()) {
            double cores = ContainerDiagnostics.of(each).usage().cpu().use().usual();
            if (cores > 0 && !canWait(each.pod().fromApi())) {
                long forUse = CPU.roundUp(Resource.millis(cores));
                left -= forUse > unrequested ? 0 : Math.max(0, forUse - requestOf(each));
                waiting += step(each, now) == null ? 0 : 1;
            }
        }
        return Math.max(0, left) / Math.max(1, waiting);
    }

    private static long requestOf(ContainerState container) {
        return Math.max(
                0,
                CPU.request(container.pod().spec().container(container.name()).resources()));
    }
}
