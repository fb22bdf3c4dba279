package io.kubepods.termination;

import static java.util.Objects.requireNonNull;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.Timeline;
import io.kubepods.model.Gaps;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.incident.OomRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes one record for each OOM kill that the OOM ledger counts, and adds its names when the API has them. */
final class KillRecords implements OomRecords {
    /** The time in which the API may name the pod and the container, or a status may show the kill. */
    private static final long MAX_WAIT_FOR_NAMES_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The length of the agent's first ticks. Without the kernel log, a kill from before them gets a time in them. */
    private static final Duration FIRST_TICKS = Duration.ofSeconds(10);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;
    private final Recorder recorder;

    /** The incidents that the ledger has counted in this tick, and that have no record yet. */
    private final List<OomIncident> newIncidents = new ArrayList<>();

    /** Since when each record has waited for its names, by its id. */
    private Map<Long, Long> waitingSinceNanos = Map.of();

    private long podsGeneration = -1;

    KillRecords(PodSource pods, Observations observations, TerminationLog log, WallClock clock, Recorder recorder) {
        this.pods = pods;
        this.observations = observations;
        this.log = log;
        this.clock = clock;
        this.recorder = recorder;
    }

    @Override
    public void add(OomIncident incident) {
        newIncidents.add(incident);
    }

    @Override
    public List<OomIncident> incidents() {
        return log.incidents();
    }

    @Override
    public Gaps gaps() {
        return log.gapsOfKills();
    }

    /** Records the new kills, adds the names that have arrived, and settles the records that have waited too long. */
    void tick(long now) {
        if (newIncidents.isEmpty() && waitingSinceNanos.isEmpty() && podsGeneration == pods.generation()) {
            return;
        }
        podsGeneration = pods.generation();
        newIncidents.forEach(this::record);
        newIncidents.clear();
        log.kills().forEach(this::addNames);
        settleOverdue(now);
    }

    private void record(OomIncident oom) {
        observations.addPeak(oom);
        Termination kill = Termination.of(oom).toBuilder()
                .kill(KillState.WAITING_FOR_NAMES)
                .shortage(observations.shortages().of(oom))
                .build();
        Termination.Builder facts = described(kill, withNames(oom));
        recorder.record(facts.resizedToBytes(failedResizeBytes(facts.build())));
    }

    /**
     * Returns the limit in bytes that a finished resize has asked for, if the kernel has killed at a lower limit and
     * still has that one. Otherwise null. A kill from a time without an agent is ignored: it may predate the resize.
     */
    private @Nullable Long failedResizeBytes(Termination kill) {
        Pod pod = pods.find(kill.podUid());
        if (pod == null
                || Recovery.changeOfLimit(kill, pod) <= 0
                || !clock.wasRunning(kill.time().minus(FIRST_TICKS))
                || observations.hasDroppedLimit(
                        pod.uid(), requireNonNull(kill.oom()).limitBytes())) {
            return null;
        }
        return Recovery.memoryLimits(kill, pod.info().spec()).max(Long::compare).orElseThrow();
    }

    private void addNames(Termination kill) {
        OomIncident oom = requireNonNull(kill.oom());
        OomIncident named = oom.hasName() || kill.hasExit() ? oom : withNames(oom);
        if (!named.equals(oom)) {
            recorder.record(described(kill, named));
        }
    }

    private OomIncident withNames(OomIncident oom) {
        Pod pod = pods.find(oom.podUid());
        return pod == null ? oom : completed(oom, pod, oom.named(pod).container());
    }

    /** Returns the incident with the pod's names. An unread limit comes from the spec, unless the pod was resized. */
    static OomIncident completed(OomIncident oom, Pod pod, String container) {
        PodSpec spec = pod.info().spec();
        long limitBytes = spec.container(container).limits().memoryBytes();
        boolean lacksLimit = oom.cause() == OomCause.CONTAINER_LIMIT && !Value.isNumber(oom.limitBytes());
        boolean takesLimitOfSpec = lacksLimit && limitBytes > 0 && spec.resize() == Resize.NONE;
        return (takesLimitOfSpec ? oom.withLimit(limitBytes) : oom).named(pod);
    }

    /** Returns the record with the incident's names, its container and timelines. With both names, it is settled. */
    private Termination.Builder described(Termination kill, OomIncident oom) {
        String uid = oom.podUid();
        String id = oom.containerId();
        List<TerminatedContainer> killed = oom.container().isEmpty()
                ? List.of()
                : List.of(observations
                        .describe(uid, id, oom.container(), /* status= */ null, oom.time(), /* hasTerminated= */ false)
                        .build());
        List<Timeline> history = observations.timelines(uid, killed, oom.time());
        return kill.toBuilder()
                .pod(oom.namespace(), oom.pod(), uid)
                .containers(killed)
                .oom(oom)
                .history(history.isEmpty() ? kill.history() : history)
                .kill(oom.hasName() && !killed.isEmpty() ? KillState.SETTLED : kill.kill());
    }

    /** Settles the records that have waited 30 s for their names, so that they are reported without them. */
    private void settleOverdue(long now) {
        Map<Long, Long> stillWaiting = new HashMap<>();
        for (Termination kill : log.kills()) {
            if (kill.isSettled()) {
                continue;
            }
            long id = requireNonNull(kill.id());
            long sinceNanos = waitingSinceNanos.getOrDefault(id, now);
            if (now - sinceNanos < MAX_WAIT_FOR_NAMES_NANOS) {
                stillWaiting.put(id, sinceNanos);
            } else {
                recorder.record(namedByLimit(kill).kill(KillState.SETTLED));
            }
        }
        waitingSinceNanos = stillWaiting;
    }

    /**
     * Names the container of a kill at a container's limit, if only one container in the spec has that limit. The pod
     * must have no resize, and the list of pods must be current.
     */
    private Termination.Builder namedByLimit(Termination kill) {
        // The kubelet reports no container until it has started all containers of the pod.
        OomIncident oom = requireNonNull(kill.oom());
        Pod pod = pods.find(oom.podUid());
        PodSpec spec = pod == null ? PodSpec.NONE : pod.info().spec();
        List<ContainerSpec> withLimit = spec.allContainers()
                .filter(each -> Recovery.compareMemory(each.limits().memoryBytes(), oom.limitBytes()) == 0)
                .toList();
        boolean isProven = oom.cause() == OomCause.CONTAINER_LIMIT
                && Value.isNumber(oom.limitBytes())
                && spec.resize() == Resize.NONE
                && !pods.isOutdated()
                && withLimit.size() == 1;
        return isProven ? described(kill, oom.withContainer(withLimit.getFirst().name())) : kill.toBuilder();
    }
}
