package io.kubepods.termination;

import io.kubepods.measure.history.Timeline;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.oom.incident.OomHistory;
import io.kubepods.oom.incident.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when enough is known about a termination in a pod's status, and makes its record. A termination is
 * <i>settled</i> once more facts, such as an OOM kill or an eviction that explains it, are not expected.
 */
final class Examiner {
    /** How long an exit that may be an OOM kill waits for that kill. The OOM ledger takes up to ten ticks. */
    static final int TICKS_FOR_OOM = 12;

    /** How long an exit waits for its cause. The kubelet may report an exit before the eviction that caused it. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The age from which nothing more will become known about a termination. */
    private static final Duration SETTLED_AGE = Duration.ofMinutes(2);

    private final Observations observations;
    private final Shortages shortages;
    private final Killers killers;
    private final TerminationLog log;
    private final WallClock clock;
    private final Recorder recorder;

    /** The exit of the container with this id. {@code pod} is the version of the pod that shows the exit. */
    record Exit(ScannedPod known, Pod pod, String id, Pod.Container container, ContainerExit status) {
        /** True if the exit looks abnormal. False for the many normal exits of Jobs and rollouts. */
        boolean mayNeedRecord() {
            return !pod.lifecycle().isDeleted() && Causes.of(pod, container.name(), status, Instant.MAX) != null;
        }
    }

    Examiner(Observations observations, Killers killers, TerminationLog log, WallClock clock, Recorder recorder) {
        this.observations = observations;
        shortages = observations.shortages();
        this.killers = killers;
        this.log = log;
        this.clock = clock;
        this.recorder = recorder;
    }

    /** Records the exit of one container if it is abnormal. Returns false to be called again in the next tick. */
    boolean examineExit(Exit exit, Notice notice, OomHistory ooms, long tick) {
        ContainerExit status = exit.status;
        Instant time = observations
                .terminatedAt(exit.id, exit.container)
                .or(() -> exit.known.estimatedTerminationTime(exit.id))
                .orElse(TerminationLog.UNKNOWN_TIME);
        boolean isSettled = isSettled(exit, time, notice, tick);
        if (!isSettled && status.code() == 0) {
            return false;
        }
        KillMatcher kills = new KillMatcher(log, ooms, exit.pod, exit.id, exit.container.name(), status, time);
        boolean wasWatched = clock.wasRunning(time);
        // If two instances of a container are removed between two reads, the ledger may mix up their kills.
        boolean trustsStatus = isSettled && status.isOomKilled();
        Optional<Termination> killInOwnPod = kills.inOwnPod(
                kill -> trustsStatus ? hasTerminatedItsContainer(kill) : isKnownId(exit, KillMatcher.containerId(kill)),
                wasWatched);
        OomIncident oom = killInOwnPod
                .map(Termination::oom)
                .orElseGet(() -> isSettled ? kills.beforeFirstStart(wasWatched) : kills.provenBeforeFirstStart());
        boolean isOom = oom == null
                ? Causes.isOom(status)
                : Causes.isOom(status, oom, clock.age(oom.time()).minus(clock.age(time)));
        boolean isProvenOom = isOom && oom != null;
        if (!isSettled && !isProvenOom) {
            return false;
        }
        if (notice.isForgotten(time)) {
            return true;
        }
        List<Termination> killsInUnknownPods = oom != null || observations.hasOwnKillCounter(exit.pod.uid())
                ? List.of()
                : kills.inUnknownPods(wasWatched);
        Optional<Termination> unclaimedKill = killsInUnknownPods.stream()
                .filter(each -> each.kill() != KillState.HAS_SUSPECT)
                .findFirst();
        if (isOom) {
            Termination counted = killInOwnPod.or(() -> unclaimedKill).orElse(null);
            recordKill(exit, time, counted == null ? oom : counted.oom(), counted);
        } else {
            long earlierKills = wasWatched ? 0 : kills.countedBeforeFirstStart() + killsInUnknownPods.size();
            recordExit(exit, time, oom, earlierKills, ooms);
            unclaimedKill.ifPresent(kill -> linkSuspect(exit, kill));
        }
        return true;
    }

    private boolean isSettled(Exit exit, Instant time, Notice notice, long tick) {
        boolean hasWaited = clock.nowNanos() - notice.firstNanos >= SETTLE_NANOS
                && (!KillMatcher.mayBeOom(exit.status) || tick - notice.firstTick >= TICKS_FOR_OOM);
        return hasWaited
                || clock.isOlder(time, SETTLED_AGE)
                || (notice.isLastChance && exit.pod.lifecycle().isDeleted());
    }

    /** Marks a kill in an unknown pod if this exit is suspected to be that kill. Only the exit then has an alert. */
    private void linkSuspect(Exit exit, Termination kill) {
        boolean isSuspect = log.ofPod(exit.pod.uid())
                .anyMatch(each -> each.isSuspectedOom()
                        && each.containers().getFirst().containerId().equals(exit.id));
        if (isSuspect) {
            recorder.record(kill.toBuilder().kill(KillState.HAS_SUSPECT));
        }
    }

    private boolean hasTerminatedItsContainer(Termination kill) {
        return kill.hasExit() && log.hasTermination(kill.podUid(), KillMatcher.containerId(kill));
    }

    private boolean isKnownId(Exit exit, String id) {
        return exit.pod.containers().containsKey(id)
                || exit.known.notices.containsKey(id)
                || log.hasTermination(exit.pod.uid(), id);
    }

    /** Records an exit by an OOM kill. {@code counted} is that kill's record; null if the ledger has not counted it. */
    private void recordKill(Exit exit, Instant finishedAt, @Nullable OomIncident oom, @Nullable Termination counted) {
        Pod pod = exit.pod;
        // Without the kernel log, a kill during a restart of the agent has the time at which it was read.
        Instant latestKill = finishedAt.plus(StoppedPod.INEXACT);
        Instant time = oom != null && oom.time().isBefore(latestKill) ? oom.time() : finishedAt;
        boolean predatesAgent = oom != null && counted == null;
        List<TerminatedContainer> containers = List.of(
                describe(exit, time).earlierOomKills(predatesAgent ? 1L : null).build());
        // If the kill's record has another container's exit already, this exit needs a record of its own.
        Termination base = counted != null && !counted.hasExit()
                ? counted.toBuilder().kill(KillState.SETTLED).build()
                : newRecord(pod, time, TerminationCause.OOM).build();
        Shortage shortage = base.shortage();
        List<Timeline> history = base.history();
        recorder.record(base.toBuilder()
                .time(time)
                .pod(pod.namespace(), pod.name(), pod.uid())
                .containers(containers)
                .oom(oom == null ? null : KillRecords.completed(oom, pod, exit.container.name()))
                .shortage(shortage == null && oom != null ? shortages.of(oom) : shortage)
                .history(history.isEmpty() ? observations.timelines(pod.uid(), containers, time) : history));
    }

    /**
     * Records an exit that is no proven OOM kill, unless it is normal, planned, or part of the pod's disruption.
     *
     * @param survived the last OOM kill in this instance
     * @param earlierKills the number of OOM kills from a time without an agent, of which one may be this exit
     */
    private void recordExit(
            Exit exit, Instant time, @Nullable OomIncident survived, long earlierKills, OomHistory ooms) {
        if (wasStoppedByDisruption(exit.known.last(), exit.container)) {
            return;
        }
        if (exit.pod.lifecycle().isDeleted() && !exit.known.isBeforeDeletion(time)) {
            recordIfKilledAfterGrace(exit, time, survived);
            return;
        }
        TerminationCause cause = Causes.of(exit.pod, exit.container.name(), exit.status, time);
        if (cause == null || exit.known.wasReplaced(exit.id, exit.status, time)) {
            return;
        }
        if (wasLostInReboot(exit, time)) {
            TerminatedContainer.Builder lost = describe(exit, time).stoppedFor(TerminatedContainer.NODE_RESTART);
            record(exit.pod, time, TerminationCause.UNKNOWN, lost, /* survived= */ null);
        } else {
            recordFailure(exit, time, cause, survived, earlierKills, ooms);
        }
    }

    private void recordIfKilledAfterGrace(Exit exit, Instant time, @Nullable OomIncident survived) {
        Long graceSeconds = exit.known.exceededGraceSeconds(exit.container.name(), exit.status, time);
        if (graceSeconds != null) {
            TerminatedContainer.Builder killed = describe(exit, time).gracePeriodSeconds(graceSeconds);
            record(exit.pod, time, TerminationCause.KILLED, killed, survived);
        }
    }

    private boolean wasLostInReboot(Exit exit, Instant time) {
        Instant startedAt = exit.container.startedAt();
        return exit.status.mayBeOfBoot()
                && startedAt != null
                && !clock.wasRunning(time)
                && clock.hasBooted(startedAt, time);
    }

    /** Records an abnormal exit with its likely reason, unless an unwatched edit of the pod may have caused it. */
    private void recordFailure(
            Exit exit,
            Instant time,
            TerminationCause causeByStatus,
            @Nullable OomIncident survived,
            long earlierKills,
            OomHistory ooms) {
        String stoppedFor = earlierKills == 0 && Causes.hasEndedWithSandbox(exit.pod, exit.container, time)
                ? TerminatedContainer.SANDBOX
                : exit.known.stoppedFor(exit.id, exit.status, time);
        boolean hasLostSandbox = TerminatedContainer.SANDBOX.equals(stoppedFor);
        boolean hasFailedHook = TerminatedContainer.POST_START_HOOK.equals(stoppedFor);
        TerminationCause cause = hasLostSandbox ? TerminationCause.STOPPED : causeByStatus;
        Killer killer = hasFailedHook ? null : killers.find(exit, cause, time, ooms);
        if (killer != null) {
            TerminatedContainer.Builder killed = describe(exit, time).killer(killer);
            record(exit.pod, time, killer.isOomHandler() ? TerminationCause.KILLED : cause, killed, survived);
            return;
        }
        boolean isUnexplained = stoppedFor == null && earlierKills == 0;
        if (isUnexplained && exit.known.mayHaveBeenReplaced(exit.id, exit.container.name(), exit.status, time)) {
            return;
        }
        List<Lifecycle.Probe> probes = stoppedFor == null
                ? Causes.suspects(exit.pod, exit.container, time, exit.known.started(exit.id))
                : List.of();
        TerminatedContainer.Builder failed = describe(exit, time)
                .probes(probes)
                .stoppedFor(stoppedFor)
                .earlierOomKills(earlierKills == 0 ? null : earlierKills);
        record(exit.pod, time, cause, failed, survived);
    }

    private TerminatedContainer.Builder describe(Exit exit, Instant time) {
        String name = exit.container.name();
        return observations.describe(exit.pod.uid(), exit.id, name, exit.container, time, /* hasTerminated= */ true);
    }

    private void record(
            Pod pod,
            Instant time,
            TerminationCause cause,
            TerminatedContainer.Builder facts,
            @Nullable OomIncident survived) {
        TerminatedContainer container = facts.build();
        List<TerminatedContainer> containers = List.of(container);
        Killer killer = container.killer();
        boolean wasShortOfMemory = killer != null && killer.isOomHandler();
        Shortage shortage = wasShortOfMemory ? shortages.of(pod.uid(), time, /* threshold= */ null) : null;
        recorder.record(newRecord(pod, time, cause)
                .containers(containers)
                .oom(survived)
                .shortage(shortage)
                .history(observations.timelines(pod.uid(), containers, time)));
    }

    private static Termination.Builder newRecord(Pod pod, Instant time, TerminationCause cause) {
        return Termination.builder(time, cause).pod(pod.namespace(), pod.name(), pod.uid());
    }

    /** True if the container was running when Kubernetes began to stop its pod. */
    private boolean wasStoppedByDisruption(Pod pod, Pod.Container container) {
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        return disruption != null && new StoppedPod(pod, disruption, observations).mayHaveStopped(container);
    }

    /** Records once that Kubernetes has stopped a pod. Returns false to wait until its containers have terminated. */
    boolean examineDisruption(ScannedPod scanned, Pod pod, Lifecycle.Disruption disruption, Notice notice, long tick) {
        String uid = pod.uid();
        if (!pod.info().hasEnded() && !pod.info().nothingRuns() && observations.hasCgroup(uid)) {
            return false;
        }
        StoppedPod stopped = new StoppedPod(pod, disruption, observations);
        Map<String, String> ids = stopped.idsByName(id -> log.hasTermination(uid, id)
                || (disruption.byKubelet() && wasExaminedEarlier(scanned.notices.get(id), tick)));
        Instant time = stopped.time(ids.values());
        if (stopped.hadFinished()
                || notice.isForgotten(time)
                || log.ofPod(uid).anyMatch(each -> each.disruption() != null)) {
            return true;
        }
        List<TerminatedContainer> containers = ids.entrySet().stream()
                .map(each -> describeStopped(scanned, pod, each.getKey(), each.getValue(), time))
                .toList();
        boolean wasShortOfMemory = "memory".equals(disruption.resource());
        Shortage shortage = wasShortOfMemory ? shortages.of(uid, time, disruption.threshold()) : null;
        recorder.record(newRecord(pod, time, Causes.of(disruption))
                .containers(containers)
                .disruption(disruption)
                .shortage(shortage)
                .history(observations.timelines(uid, containers, time)));
        return true;
    }

    private TerminatedContainer describeStopped(ScannedPod scanned, Pod pod, String name, String id, Instant time) {
        Pod.Container status = pod.containers().get(id);
        Instant terminatedAt = observations.terminatedAt(id, status).orElse(time);
        Long graceSeconds = scanned.exceededGraceSeconds(name, status == null ? null : status.exit(), terminatedAt);
        return observations
                .describe(pod.uid(), id, name, status, time, /* hasTerminated= */ true)
                .gracePeriodSeconds(graceSeconds)
                .build();
    }

    private static boolean wasExaminedEarlier(@Nullable Notice notice, long tick) {
        return notice != null && notice.examination == null && notice.firstTick != tick;
    }
}
