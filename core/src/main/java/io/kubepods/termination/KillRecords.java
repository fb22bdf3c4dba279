package io.kubepods.termination;

import static java.util.Objects.requireNonNull;

import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.OomRecords;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.Timeline;
import io.kubepods.model.Gaps;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes the one record of each OOM kill that the ledger counts, and adds its names when the API has them. */
final class KillRecords implements OomRecords {
    /** The time in which the API may name the pod and the container, or a status may show the kill. */
    private static final long NAMING_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Without the kernel log, a kill from before the agent's start has the time of one of its first ticks. */
    private static final Duration FIRST_TICKS = Duration.ofSeconds(10);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;
    private final Recorder recorder;

    /** Those that the ledger has counted earlier in this tick. */
    private final List<OomIncident> counted = new ArrayList<>();

    /** Since when each record has waited for its names, by its id. */
    private Map<Long, Long> waitingSince = Map.of();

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
        counted.add(incident);
    }

    @Override
    public List<OomIncident> incidents() {
        return log.incidents();
    }

    @Override
    public Gaps gaps() {
        return log.gapsOfKills();
    }

    void tick(long now) {
        if (counted.isEmpty() && waitingSince.isEmpty() && podsGeneration == pods.generation()) {
            return;
        }
        podsGeneration = pods.generation();
        counted.forEach(this::record);
        counted.clear();
        log.kills().forEach(this::addNames);
        settleOverdue(now);
    }

    private void record(OomIncident oom) {
        observations.addPeak(oom);
        Termination end = Termination.of(oom).toBuilder()
                .kill(KillState.WAITING_FOR_NAMES)
                .shortage(observations.shortages().of(oom))
                .build();
        Termination.Builder facts = described(end, named(oom));
        recorder.record(facts.resizedToBytes(failedResize(facts.build())));
    }

    /**
     * Returns the limit that a finished resize has asked for, if the kernel has killed at a lower one and still has that one. Otherwise null. A kill
     * from a time without an agent may be older than the resize.
     */
    private @Nullable Long failedResize(Termination kill) {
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

    private void addNames(Termination end) {
        OomIncident oom = requireNonNull(end.oom());
        OomIncident named = oom.hasName() || end.hasExit() ? oom : named(oom);
        if (!named.equals(oom)) {
            recorder.record(described(end, named));
        }
    }

    private OomIncident named(OomIncident oom) {
        Pod pod = pods.find(oom.podUid());
        return pod == null ? oom : completed(oom, pod, oom.named(pod).container());
    }

    /** Adds the names. The spec also has the limit of a container that no agent has read, unless the pod was resized. */
    static OomIncident completed(OomIncident oom, Pod pod, String container) {
        PodSpec spec = pod.info().spec();
        long limit = spec.container(container).limits().memoryBytes();
        boolean lacksLimit = oom.cause() == OomCause.CONTAINER_LIMIT && !Value.isNumber(oom.limitBytes());
        return (lacksLimit && limit > 0 && spec.resize() == Resize.NONE ? oom.withLimit(limit) : oom).named(pod);
    }

    private Termination.Builder described(Termination end, OomIncident oom) {
        String uid = oom.podUid();
        List<TerminatedContainer> killed = oom.container().isEmpty()
                ? List.of()
                : List.of(observations
                        .ended(uid, oom.containerId(), oom.container(), null, oom.time(), false)
                        .build());
        List<Timeline> history = observations.timelines(uid, killed, oom.time());
        return end.toBuilder()
                .pod(oom.namespace(), oom.pod(), uid)
                .containers(killed)
                .oom(oom)
                .history(history.isEmpty() ? end.history() : history)
                .kill(oom.hasName() && !killed.isEmpty() ? KillState.SETTLED : end.kill());
    }

    private void settleOverdue(long now) {
        Map<Long, Long> stillWaiting = new HashMap<>();
        for (Termination end : log.kills()) {
            if (end.isSettled()) {
                continue;
            }
            long id = requireNonNull(end.id());
            long since = waitingSince.getOrDefault(id, now);
            if (now - since < NAMING_NANOS) {
                stillWaiting.put(id, since);
            } else {
                recorder.record(namedByLimit(end).kill(KillState.SETTLED));
            }
        }
        waitingSince = stillWaiting;
    }

    /** The kubelet reports no container until it has started all of the pod. But if only one has the limit that was hit, the spec names it. */
    private Termination.Builder namedByLimit(Termination end) {
        OomIncident oom = requireNonNull(end.oom());
        Pod pod = pods.find(oom.podUid());
        PodSpec spec = pod == null ? PodSpec.NONE : pod.info().spec();
        List<ContainerSpec> withLimit = spec.allContainers()
                .filter(each -> Recovery.compare(each.limits().memoryBytes(), oom.limitBytes()) == 0)
                .toList();
        boolean isProven = oom.cause() == OomCause.CONTAINER_LIMIT
                && Value.isNumber(oom.limitBytes())
                && spec.resize() == Resize.NONE
                && !pods.isOutdated()
                && withLimit.size() == 1;
        return isProven ? described(end, oom.withContainer(withLimit.getFirst().name())) : end.toBuilder();
    }
}
