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

/** Adds the measurements to a termination, and stores and counts it in the {@link TerminationLog}. It also queues it for a log line and an Event. */
final class Recorder {
    /** An older termination is stored, but neither counted nor reported. An OOM kill that the kernel has counted is reported at any age. */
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
        Termination plain = facts.build();
        Termination end = log.put(reviewed(measured(plain)), clock.nowNanos());
        boolean isRecent = !clock.isOlder(end.time(), MAX_AGE);
        if (isRecent) {
            log.count(end, clock.nowNanos());
        }
        if (plain.id() != null) {
            unreported.replaceAll(each -> Objects.equals(each.id(), end.id()) ? end : each);
        } else if (isRecent || end.isCountedKill()) {
            unreported.addFirst(end);
            droppedUnreported +=
                    FAIR.trim(unreported, TerminationLog.MAX_RECORDS).size();
        }
    }

    /** Adds what was measured before the termination. If that was before this agent started, the record keeps the measurements of the earlier agent. */
    private Termination measured(Termination end) {
        List<Measurements> earlier = end.before();
        boolean isMeasured = earlier != null
                && earlier.stream().anyMatch(each -> each.container().equals(end.container()));
        List<String> volumes = observations.memoryVolumes(end);
        return end.toBuilder()
                .measured(
                        isMeasured && !clock.wasRunning(end.time()) ? earlier : observations.measurements(end),
                        volumes.isEmpty() ? null : volumes)
                .build();
    }

    /** Marks the termination as over or cured, if its pod or a replacement of that pod shows so. */
    private Termination reviewed(Termination end) {
        Pod own = pods.find(end.podUid());
        boolean mayBeReplaced =
                own == null || own.info().hasEnded() || own.lifecycle().isDeleted();
        Termination result = own == null ? end : Recovery.review(end, own, clock.now());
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
