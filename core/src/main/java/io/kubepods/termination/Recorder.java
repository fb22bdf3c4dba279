package io.kubepods.termination;

import io.kubepods.measure.node.Measurements;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Adds the measurements to a termination, and stores and counts it. It also queues it for a log line and an Event. */
final class Recorder {
    /** Older terminations are stored, but not counted. They are reported only if the OOM ledger has counted them. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final FairShare<Termination> FAIR =
            FairShare.byNamespace(Termination::namespace).thenBy(Termination::cause);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;

    /** The terminations that have no log line and no Event yet, the newest first. */
    private final List<Termination> unreported = new ArrayList<>();

    private long droppedUnreported;

    Recorder(PodSource pods, Observations observations, TerminationLog log, WallClock clock) {
        this.pods = pods;
        this.observations = observations;
        this.log = log;
        this.clock = clock;
    }

    /** Adds a record, or updates the record with the same id. Each call with an exit raises the counters, so pass each exit only once. */
    void record(Termination.Builder facts) {
        Termination incoming = facts.build();
        Termination stored = log.put(reviewed(withMeasurements(incoming)), clock.nowNanos());
        boolean isRecent = !clock.isOlder(stored.time(), MAX_AGE);
        if (isRecent) {
            log.count(stored, clock.nowNanos());
        }
        if (incoming.id() != null) { // an update
            unreported.replaceAll(each -> Objects.equals(each.id(), stored.id()) ? stored : each);
        } else if (isRecent || stored.isCountedKill()) {
            unreported.addFirst(stored);
            droppedUnreported +=
                    FAIR.trim(unreported, TerminationLog.MAX_RECORDS).size();
        }
    }

    /** Adds what was measured before the termination. One from before this agent's start keeps what it has. */
    private Termination withMeasurements(Termination termination) {
        List<Measurements> earlier = termination.before();
        boolean isMeasured = earlier != null
                && earlier.stream().anyMatch(each -> each.container().equals(termination.container()));
        List<String> volumes = observations.memoryVolumes(termination);
        boolean keepsEarlier = isMeasured && !clock.wasRunning(termination.time());
        List<Measurements> before = keepsEarlier ? earlier : observations.measurements(termination);
        return termination.toBuilder()
                .measured(before, volumes.isEmpty() ? null : volumes)
                .build();
    }

    /** Notes whether the cause is gone or the limit was raised, as its pod or a replacement of that pod shows. */
    private Termination reviewed(Termination termination) {
        Pod ownPod = pods.find(termination.podUid());
        boolean mayBeReplaced =
                ownPod == null || ownPod.info().hasEnded() || ownPod.lifecycle().isDeleted();
        Termination result = ownPod == null ? termination : Recovery.review(termination, ownPod, clock.now());
        for (Pod other : mayBeReplaced ? pods.all() : List.<Pod>of()) {
            result = Recovery.review(result, other, clock.now());
        }
        return result;
    }

    /** Removes the matching terminations from the queue, and returns them, the oldest first. */
    List<Termination> drainUnreported(Predicate<Termination> which) {
        if (unreported.isEmpty()) {
            return List.of();
        }
        List<Termination> drained = unreported.stream().filter(which).toList();
        unreported.removeIf(which);
        return drained.reversed();
    }

    long droppedUnreported() {
        return droppedUnreported;
    }
}
