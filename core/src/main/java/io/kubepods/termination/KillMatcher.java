package io.kubepods.termination;

import static java.util.Objects.requireNonNull;

import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Matches one exit in a pod's status to the OOM kill that has caused it. */
record KillMatcher(
        TerminationLog log, OomHistory history, Pod pod, String id, String name, ContainerExit exit, Instant time) {
    /** An end that is older may have another cause than the kill, whose time is not known. */
    private static final Duration LATEST = Duration.ofHours(1);

    /**
     * @param staysWithItsContainer false for a kill that can have ended another container than the one that it is counted for, as in a sandbox
     * @param wasWatched false if no agent ran at this end. Without the kernel log, its kill then has the time of the next agent's start
     */
    Optional<Termination> inOwnPod(Predicate<Termination> staysWithItsContainer, boolean wasWatched) {
        Duration late = Duration.ofNanos(wasWatched ? 0 : Math.min(history.downtimeNanos(), LATEST.toNanos()));
        List<Termination> ofPod =
                log.ofPod(pod.uid()).filter(Termination::isCountedKill).toList();
        Stream<Termination> own =
                ofPod.stream().filter(each -> containerId(each).equals(id));
        // A kill in a sandbox can end several containers, so one that already has an exit is the last choice.
        Stream<Termination> unassigned = ofPod.stream()
                .filter(each ->
                        !staysWithItsContainer.test(each) && Causes.canHaveEnded(oom(each), name, exit, time, late))
                .sorted(Comparator.comparing(Termination::hasExit));
        // The instance may have survived its own kill, and then have had one that only its pod has counted.
        return Stream.concat(own, unassigned)
                .min(Comparator.comparing(each -> !Causes.isOom(
                        exit, oom(each), Duration.between(oom(each).time(), time))));
    }

    static String containerId(Termination kill) {
        return oom(kill).containerId();
    }

    private static OomIncident oom(Termination kill) {
        return requireNonNull(kill.oom());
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

    /** The kills that only a slice has counted, because their pods were gone, and of which one can be this exit. The oldest first. */
    List<Termination> inUnknownPods(boolean wasWatched) {
        Duration late = wasWatched ? Duration.ZERO : LATEST;
        return log.ofPod("")
                .filter(each -> each.isCountedKill() && Causes.canHaveEnded(oom(each), name, exit, time, late))
                .sorted(Comparator.comparing(Termination::time))
                .toList();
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
