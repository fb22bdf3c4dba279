package io.kubepods.ends.termination;

import io.kubepods.ends.oom.OomHistory;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the OOM kills that can have ended one instance of a container. */
record OomKills(OomHistory history, Pod pod, String id, String name, ContainerExit exit, Instant time) {
    /** An end that is older may have another cause than the kill, whose time is not known. */
    private static final Duration LATEST = Duration.ofHours(1);

    /**
     * @param isKnown true for the id of any container of the pod, unlike that of a sandbox
     * @param wasWatched false if no agent ran at this end. Without the kernel log, its kill then has the time of the next agent's start
     */
    Optional<OomIncident> lastIncident(Predicate<String> isKnown, boolean wasWatched) {
        Duration late = Duration.ofNanos(wasWatched ? 0 : Math.min(history.downtimeNanos(), LATEST.toNanos()));
        List<OomIncident> ofPod = history.incidents().stream()
                .filter(each -> each.podUid().equals(pod.uid()))
                .toList();
        return Stream.concat(
                        ofPod.stream().filter(each -> each.containerId().equals(id)),
                        ofPod.stream()
                                .filter(each -> !isKnown.test(each.containerId())
                                        && Causes.canHaveEnded(each, name, exit, time, late)))
                .findFirst();
    }

    @Nullable
    OomIncident provenBeforeFirstStart() {
        return history.earlierKills().in(pod, id, name, time);
    }

    /** A pod's counter names no container, so it proves a kill only if it has one for each end that can have been one. */
    @Nullable
    OomIncident beforeFirstStart(boolean wasWatched) {
        OomIncident own = provenBeforeFirstStart();
        return own == null && !wasWatched && countedBeforeFirstStart() >= Math.max(1, possibleVictims())
                ? history.earlierKills().assign(pod, id, name, time)
                : own;
    }

    /** The kills in the pod's counter from before the agent's first start; 0 if this exit shows no kill. */
    long countedBeforeFirstStart() {
        return mayBeOom(exit) ? history.earlierKills().ofRemoved(pod.uid()) : 0;
    }

    /** The kills since this end that only a slice has counted, because their pods were gone; 0 if this exit shows no kill. */
    long countedInUnknownPods() {
        return history.incidents().stream()
                .filter(each ->
                        mayBeOom(exit) && each.podUid().isEmpty() && each.time().isAfter(time))
                .count();
    }

    /** The pod's ended instances, without those that have ended otherwise. The status shows only the last two of each container. */
    private long possibleVictims() {
        long restarts = pod.containers().values().stream()
                .map(Pod.Container::name)
                .distinct()
                .mapToLong(pod::restarts)
                .sum();
        long current = pod.containers().values().stream()
                .filter(each -> each.current() && each.exit() != null)
                .count();
        long others = pod.containers().values().stream()
                .map(Pod.Container::exit)
                .filter(each -> each != null && !mayBeOom(each))
                .count();
        return restarts + current - others;
    }

    static boolean mayBeOom(ContainerExit exit) {
        return exit.isOomKilled() || exit.code() == ContainerExit.SIGKILL;
    }
}
