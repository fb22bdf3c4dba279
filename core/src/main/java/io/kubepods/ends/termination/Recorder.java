package io.kubepods.ends.termination;

import io.kubepods.measure.node.Measurements;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Completes a termination, puts it into the log, counts it, and queues it for the agent's log and Events. */
final class Recorder {
    /** An older termination gets a record, but no count. Only a counted kill is reported at any age. */
    private static final Duration NEWS = Duration.ofHours(1);

    private static final FairShare<Termination> FAIR =
            FairShare.byNamespace(Termination::namespace).thenBy(Termination::cause);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;

    /** The newest first. */
    private final List<Termination> news = new ArrayList<>();

    private long droppedNews;

    Recorder(PodSource pods, Observations observations, TerminationLog log, WallClock clock) {
        this.pods = pods;
        this.observations = observations;
        this.log = log;
        this.clock = clock;
    }

    /** Adds a record, or updates the one with its id. The counters rise if it has an exit, so pass each exit only once. */
    void record(Termination.Builder facts) {
        Termination plain = facts.build();
        Termination end = log.put(reviewed(measured(plain)), clock.nowNanos());
        boolean isRecent = !clock.isOlder(end.time(), NEWS);
        if (isRecent) {
            log.count(end, clock.nowNanos());
        }
        if (plain.id() != null) {
            news.replaceAll(each -> Objects.equals(each.id(), end.id()) ? end : each);
        } else if (isRecent || end.isCountedKill()) {
            news.add(0, end);
            droppedNews += FAIR.trim(news, TerminationLog.MAX_RECORDS).size();
        }
    }

    /** An update keeps the measurements of the same container, because only an earlier agent may have seen it. */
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

    /** Returns the chosen terminations that were not returned before, the oldest first. */
    List<Termination> drainNews(Predicate<Termination> which) {
        if (news.isEmpty()) {
            return List.of();
        }
        List<Termination> drained = news.stream().filter(which).collect(Collectors.toCollection(ArrayList::new));
        news.removeIf(which);
        Collections.reverse(drained);
        return drained;
    }

    long droppedNews() {
        return droppedNews;
    }
}
