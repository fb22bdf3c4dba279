package io.kubepods.termination;

import static java.util.Objects.requireNonNull;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.oom.incident.OomHistory;
import io.kubepods.oom.incident.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the OOM kill that has caused one exit: that of the container with this id and name, at this time. */
record KillMatcher(
        TerminationLog log, OomHistory history, Pod pod, String id, String name, ContainerExit exit, Instant time) {
    /** The most by which a kill of unknown time may be dated after its exit. An older exit may have another cause. */
    private static final Duration MAX_LATENESS = Duration.ofHours(1);

    /**
     * Returns the best fitting kill of this pod. A kill that explains the exit wins over one that does not.
     *
     * @param staysWithItsContainer false for a kill that can have terminated another container than the one that it is
     *     counted for, as in a sandbox
     * @param wasWatched false if no agent ran at the exit. Without the kernel log, the kill then has the time of the
     *     next agent's start
     */
    Optional<Termination> inOwnPod(Predicate<Termination> staysWithItsContainer, boolean wasWatched) {
        long latenessNanos = wasWatched ? 0 : Math.min(history.downtimeNanos(), MAX_LATENESS.toNanos());
        Duration lateness = Duration.ofNanos(latenessNanos);
        List<Termination> ofPod =
                log.ofPod(pod.uid()).filter(Termination::isCountedKill).toList();
        Stream<Termination> ofInstance =
                ofPod.stream().filter(each -> containerId(each).equals(id));
        // A kill in a sandbox can terminate several containers, so one that already has an exit is the last choice.
        Stream<Termination> unassigned = ofPod.stream()
                .filter(each -> !staysWithItsContainer.test(each) && canHaveCausedExit(each, lateness))
                .sorted(Comparator.comparing(Termination::hasExit));
        // The instance may have survived its own kill, and then have had one that only its pod has counted.
        return Stream.concat(ofInstance, unassigned).min(Comparator.comparing(each -> !explainsExit(oom(each))));
    }

    private boolean canHaveCausedExit(Termination kill, Duration maxLateness) {
        return Causes.canHaveCaused(oom(kill), name, exit, time, maxLateness);
    }

    private boolean explainsExit(OomIncident oom) {
        return Causes.isOom(exit, oom, Duration.between(oom.time(), time));
    }

    static String containerId(Termination kill) {
        return oom(kill).containerId();
    }

    private static OomIncident oom(Termination kill) {
        return requireNonNull(kill.oom());
    }

    /** Returns a kill from before the agent's first start that is known to be in this instance; otherwise null. */
    @Nullable
    OomIncident provenBeforeFirstStart() {
        return history.earlierKills().in(pod, id, name, time);
    }

    /** Like {@link #provenBeforeFirstStart}, but also accepts a kill that only the pod's counter shows. */
    @Nullable
    OomIncident beforeFirstStart(boolean wasWatched) {
        // That counter names no container. So it proves a kill only if it has one for each possible victim.
        OomIncident proven = provenBeforeFirstStart();
        return proven == null && !wasWatched && countedBeforeFirstStart() >= Math.max(1, possibleVictims())
                ? history.earlierKills().assign(pod, id, name, time)
                : proven;
    }

    /** Returns the kills in the pod's counter from before the agent's first start; 0 if this exit cannot be a kill. */
    long countedBeforeFirstStart() {
        return mayBeOom(exit) ? history.earlierKills().ofRemoved(pod.uid()) : 0;
    }

    /** Returns the kills in unknown pods that can be this exit, the oldest first. Only a slice has counted them. */
    List<Termination> inUnknownPods(boolean wasWatched) {
        Duration lateness = wasWatched ? Duration.ZERO : MAX_LATENESS;
        return log.ofPod("")
                .filter(each -> each.isCountedKill() && canHaveCausedExit(each, lateness))
                .sorted(Comparator.comparing(Termination::time))
                .toList();
    }

    /** Returns the number of the pod's terminated instances, without those whose exit cannot be an OOM kill. */
    private long possibleVictims() {
        // The status shows only the last two instances of each container.
        long restarts = pod.containers().values().stream()
                .map(Pod.Container::name)
                .distinct()
                .mapToLong(pod::restarts)
                .sum();
        long terminatedCurrent = pod.containers().values().stream()
                .filter(each -> each.current() && each.exit() != null)
                .count();
        long otherExits = pod.containers().values().stream()
                .map(Pod.Container::exit)
                .filter(each -> each != null && !mayBeOom(each))
                .count();
        return restarts + terminatedCurrent - otherExits;
    }

    static boolean mayBeOom(ContainerExit exit) {
        return exit.isOomKilled() || exit.code() == ContainerExit.SIGKILL;
    }
}
