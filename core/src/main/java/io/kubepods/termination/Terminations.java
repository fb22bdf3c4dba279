package io.kubepods.termination;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.measure.Failures;
import io.kubepods.measure.history.Timeline;
import io.kubepods.measure.host.OomHandlers;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.readers.MemoryReader;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.oom.incident.OomHistory;
import io.kubepods.oom.incident.OomRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds, records and counts terminations. This is the sampler's entry to the package, and connects its parts. */
public final class Terminations {
    private final WallClock clock = new WallClock();
    private final TerminationLog log = new TerminationLog(clock);
    private final Observations observations;
    private final Recorder recorder;
    private final KillRecords kills;
    private final TerminationDetector detector;

    public Terminations(
            NodeModel model,
            MemoryReader memories,
            OomHandlers handlers,
            BeforeTermination.Source source,
            Failures failures,
            PodSource pods) {
        observations = new Observations(model, memories, source, failures, pods, clock);
        recorder = new Recorder(pods, observations, log, clock);
        kills = new KillRecords(pods, observations, log, clock, recorder);
        detector = new TerminationDetector(
                pods, observations, new Killers(model, handlers, observations, clock), log, clock, recorder);
    }

    /** Keeps what is known of a removed cgroup. Call before the model forgets the cgroup. */
    public void removed(Cgroup cgroup) {
        observations.keep(cgroup);
        log.scanned.cgroupRemoved(cgroup.name(), clock.now());
    }

    /** Returns the store to which the OOM ledger adds its incidents. */
    public OomRecords oomRecords() {
        return kills;
    }

    /** Records the new OOM kills and terminations. Call after the OOM ledger's tick. */
    public void tick(OomHistory ooms, long now, long wallMillis) {
        long stepMillis = clock.tick(now, wallMillis);
        if (stepMillis != 0) {
            log.noteClockStep(stepMillis);
        }
        kills.tick(now);
        detector.tick(ooms, now);
        log.tickCounts();
    }

    /** Call after the last tick. Returns the terminations that were not returned before. */
    public List<Termination> finish(OomHistory ooms) {
        detector.finish(ooms);
        return recorder.drainUnreported(_ -> true);
    }

    /** Returns the settled terminations that were not returned before. */
    public List<Termination> drainUnreported() {
        return recorder.drainUnreported(Termination::isSettled);
    }

    /**
     * Returns the kills that are younger than {@code maxAge}. A kill while no agent ran counts from this agent's start,
     * or no scrape might see it.
     */
    public List<Termination> recentKills(Duration maxAge) {
        Instant since = clock.now().minus(maxAge);
        boolean hasJustStarted = !clock.wasRunning(since);
        return log.kills().stream()
                .filter(kill -> kill.onCurrentClock().time().isAfter(since) || (hasJustStarted && log.isNew(kill)))
                .toList();
    }

    /** The number of terminations that {@link #drainUnreported} has left out, because too many came in one tick. */
    public long droppedUnreported() {
        return recorder.droppedUnreported();
    }

    /** The time of the last tick. */
    public Instant now() {
        return clock.now();
    }

    /** The wall clock's time at this moment of the monotonic clock, if it has had no step since the last tick. Empty if no tick is known. */
    public Optional<Instant> timeAt(long nanos) {
        return clock.timeAt(nanos);
    }

    /** The sum of the steps of the wall clock that this agent has noticed, in milliseconds. A step forward is positive. */
    public long clockStepsMillis() {
        return clock.allStepsMillis();
    }

    /** The last known working set of each system service, by the path of its cgroup. */
    public Map<String, Long> serviceWorkingSets() {
        return observations.shortages().serviceWorkingSets();
    }

    public TerminationLog log() {
        return log;
    }

    /** The last ten minutes of a running container. */
    public Timeline timeline(ContainerState container) {
        return observations.timeline(container);
    }
}
