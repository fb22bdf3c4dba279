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
    /** The times of the API are rounded, and come from several machines. */
    static final Duration INEXACT = Duration.ofSeconds(3);
    /** The kubelet dates its own decision after the last container has ended, up to a grace period after the first. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final Pod pod;
    private final Lifecycle.Disruption disruption;
    private final Observations observations;
    private final Instant latest;

    StoppedPod(Pod pod, Lifecycle.Disruption disruption, Observations observations) {
        this.pod = pod;
        this.disruption = disruption;
        this.observations = observations;
        latest = Stream.concat(Stream.ofNullable(disruption.time()), observations.podSeenAt(pod.uid()).stream())
                .min(Comparator.naturalOrder())
                .or(pod::endedAt)
                .orElse(TerminationLog.UNKNOWN_TIME);
    }

    /** A drain or a taint also removes the pods of finished Jobs. */
    boolean hadFinished() {
        return !disruption.byKubelet() && Causes.isDone(pod, latest.minus(INEXACT));
    }

    boolean mayHaveStopped(Pod.Container container) {
        ContainerExit exit = container.exit();
        boolean hasInitialized = exit != null && exit.code() == 0 && Causes.isInit(pod, container.name());
        return !hasInitialized
                && !Causes.hasEndedBy(container, container.current() ? earliest() : latest.minus(INEXACT));
    }

    private Instant earliest() {
        return latest.minus(disruption.byKubelet() ? GRACE : INEXACT);
    }

    /**
     * Their ids by name. The kubelet removes the containers of an evicted pod at once, and the status loses their ids.
     *
     * @param hadEnded true for the id of a container that is known to have ended for another reason
     */
    Map<String, String> containers(Predicate<String> hadEnded) {
        Map<String, String> names = observations.containersSince(pod.uid(), earliest());
        pod.containers()
                .forEach((id, container) ->
                        names.compute(id, (_, _) -> mayHaveStopped(container) ? container.name() : null));
        Map<String, String> ids = new TreeMap<>();
        names.forEach((id, name) -> ids.merge(name, id, BinaryOperator.maxBy(Comparator.comparing(this::end))));
        if (pod.info().spec().containers().stream().anyMatch(each -> ids.containsKey(each.name()))) {
            ids.keySet().removeIf(name -> Causes.isInit(pod, name));
        }
        ids.values().removeIf(hadEnded);
        return ids;
    }

    /** When the first of these containers ended, or Kubernetes decided to stop them. */
    Instant time(Collection<String> ids) {
        return ids.stream().map(this::end).reduce(latest, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private Instant end(String id) {
        return observations.endOf(id, pod.containers().get(id)).orElse(latest);
    }
}
