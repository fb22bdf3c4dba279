package io.kubepods.termination;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A pod that Kubernetes has stopped: when that was, and which of its containers were still running. */
final class StoppedPod {
    /** The tolerance for the times of the API, which are rounded, and come from several machines. */
    static final Duration INEXACT = Duration.ofSeconds(3);
    /**
     * How long an exit may precede the kubelet's own decision, which it dates after the last container's exit. That can
     * be a grace period after the first exit.
     */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final Pod pod;
    private final Lifecycle.Disruption disruption;
    private final Observations observations;
    private final Instant latest; // the latest time at which the stop can have begun

    StoppedPod(Pod pod, Lifecycle.Disruption disruption, Observations observations) {
        this.pod = pod;
        this.disruption = disruption;
        this.observations = observations;
        latest = Stream.concat(Stream.ofNullable(disruption.time()), observations.podSeenAt(pod.uid()).stream())
                .min(Comparator.naturalOrder())
                .or(pod::endedAt)
                .orElse(TerminationLog.UNKNOWN_TIME);
    }

    /** True if the pod had finished before the stop. A drain or a taint also removes the pods of finished Jobs. */
    boolean hadFinished() {
        return !disruption.byKubelet() && Causes.isDone(pod, latest.minus(INEXACT));
    }

    /** True if this instance may have been running when Kubernetes began to stop the pod. */
    boolean mayHaveStopped(Pod.Container container) {
        ContainerExit exit = container.exit();
        boolean hasInitialized = exit != null && exit.code() == 0 && Causes.isInit(pod, container.name());
        return !hasInitialized
                && !Causes.hasTerminatedBy(container, container.current() ? earliest() : latest.minus(INEXACT));
    }

    private Instant earliest() {
        return latest.minus(disruption.byKubelet() ? GRACE : INEXACT);
    }

    /**
     * Returns the ids of the containers that were stopped, by name. It also uses their cgroups, because the kubelet
     * removes the containers of an evicted pod at once, and the status loses their ids.
     *
     * @param hadTerminated true for the id of a container that is known to have terminated for another reason
     */
    Map<String, String> idsByName(Predicate<String> hadTerminated) {
        Map<String, String> namesById = observations.containersSince(pod.uid(), earliest());
        pod.containers()
                .forEach((id, container) ->
                        namesById.compute(id, (_, _) -> mayHaveStopped(container) ? container.name() : null));
        Map<String, String> ids = new TreeMap<>();
        BinaryOperator<String> laterInstance = BinaryOperator.maxBy(Comparator.comparing(this::terminatedAt));
        namesById.forEach((id, name) -> ids.merge(name, id, laterInstance));
        // If a main container was running, the init containers were done.
        if (pod.info().spec().containers().stream().anyMatch(each -> ids.containsKey(each.name()))) {
            ids.keySet().removeIf(name -> Causes.isInit(pod, name));
        }
        ids.values().removeIf(hadTerminated);
        return ids;
    }

    /** Returns when the first of these containers terminated, or Kubernetes decided to stop them if that is earlier. */
    Instant time(Collection<String> ids) {
        return ids.stream().map(this::terminatedAt).reduce(latest, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private Instant terminatedAt(String id) {
        return observations.terminatedAt(id, pod.containers().get(id)).orElse(latest);
    }
}
