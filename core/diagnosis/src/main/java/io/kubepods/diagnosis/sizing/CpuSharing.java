package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.CPU;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.CpuObserver;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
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
    /** The smallest raise from what the node has left. Less covers no burst, and only costs a message and a rollout. */
    private static final long LEAST_SHARE_MILLIS = 50;

    private final NodeModel model;
    private final Function<@Nullable Pod, Thresholds> thresholdsOf;
    private final Predicate<Pod> acceptsThrottling;

    private CpuBlame blame = CpuBlame.NONE;

    /** When the blame last explained the waits; null if it never has. */
    private @Nullable Long explainedAt;

    /** The cached millicores that each waiting container may add; null after a change. It takes a pass over all. */
    private @Nullable Long shareMillis;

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

    /** Drops the cached share. Call before recommendations are computed again. */
    void invalidate() {
        shareMillis = null;
    }

    /** Returns true if the pod accepts throttling, or is a culprit: a pod that makes others wait. */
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

    /** Returns the measured request, or a higher one if the container waits for neighbours and the node has room. */
    Need request(ContainerState container, Need measured, long now) {
        Need step = raisedRequest(container, now);
        if (step == null) {
            return measured;
        }
        long lowest = Math.max(requestOf(container), measured.amount());
        long highest = Math.max(lowest, highestRequest(CPU.roundUp(lowest), now));
        if (step.amount() <= highest) {
            return step.withAmount(Math.max(lowest, step.amount()));
        }
        boolean helps = highest >= FirstEstimate.LEAST_RAISE * lowest && highest >= lowest + LEAST_SHARE_MILLIS;
        return step.withAmount(helps ? highest : lowest);
    }

    /** Returns a raised request; null unless the container kept waiting since the blame last explained the waits. */
    private @Nullable Need raisedRequest(ContainerState container, long now) {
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

    /** Returns {@code forUse} plus the container's share of what the node has left. */
    private long highestRequest(long forUse, long now) {
        // The result must also fit beside the old pod, which holds its request during a rolling update.
        NodeState node = model.node();
        long allocatable = node.status().allocatable().cpuMillis();
        if (allocatable <= 0) {
            return Long.MAX_VALUE;
        }
        long leftMillis =
                Math.max(0, allocatable - Math.max(0, node.totals().requests().cpuMillis()));
        if (shareMillis == null) {
            shareMillis = share(leftMillis, now);
        }
        return CPU.roundDown(Math.min(leftMillis, forUse + shareMillis));
    }

    /** Returns what each waiting container gets of the millicores that remain once all requests cover their use. */
    private long share(long unrequested, long now) {
        // A use above all that is unrequested takes nothing from others: a pod with that request goes to another node.
        long leftMillis = unrequested;
        int waitingCount = 0;
        for (ContainerState each : model.shownContainers()) {
            double cores = ContainerDiagnostics.of(each).usage().cpu().use().usual();
            if (cores > 0 && !canWait(each.pod().fromApi())) {
                long forUse = CPU.roundUp(Resource.millis(cores));
                leftMillis -= forUse > unrequested ? 0 : Math.max(0, forUse - requestOf(each));
                waitingCount += raisedRequest(each, now) == null ? 0 : 1;
            }
        }
        return Math.max(0, leftMillis) / Math.max(1, waitingCount);
    }

    private static long requestOf(ContainerState container) {
        return Math.max(
                0,
                CPU.request(container.pod().spec().container(container.name()).resources()));
    }
}
