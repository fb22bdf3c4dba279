package io.kubepods.termination;

import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides when enough is known about an end, and makes its record. */
final class Examiner {
    /** The OOM ledger takes up to ten ticks to record a kill. */
    static final int TICKS_FOR_OOM = 12;

    /** The kubelet may report the end of a container before the eviction that caused it. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Nothing more will become known about an end of this age. */
    private static final Duration SETTLED = Duration.ofMinutes(2);

    private final Observations observations;
    private final Killers killers;
    private final TerminationLog log;
    private final WallClock clock;
    private final Recorder recorder;

    /** @param pod the version that shows the exit */
    record Exit(ScannedPod known, Pod pod, String id, Pod.Container container, ContainerExit status) {
        /** False for the many normal ends of Jobs and rollouts. */
        boolean mayNeedRecord() {
            return !pod.lifecycle().isDeleted() && Causes.of(pod, container.name(), status, Instant.MAX) != null;
        }
    }

    Examiner(Observations observations, Killers killers, TerminationLog log, WallClock clock, Recorder recorder) {
        this.observations = observations;
        this.killers = killers;
        this.log = log;
        this.clock = clock;
        this.recorder = recorder;
    }

    /** Returns false to be called again in the next tick. */
    boolean examine(Exit exit, Notice notice, OomHistory ooms, long tick) {
        ContainerExit status = exit.status;
        Instant time = observations
                .endOf(exit.id, exit.container)
                .or(() -> exit.known.endOf(exit.id))
                .orElse(TerminationLog.UNKNOWN_TIME);
        boolean hasWaited = clock.nowNanos() - notice.firstNanos >= SETTLE_NANOS
                && (!KillMatcher.mayBeOom(status) || tick - notice.firstTick >= TICKS_FOR_OOM);
        boolean isSettled = hasWaited
                || clock.isOlder(time, SETTLED)
                || (notice.isLastChance && exit.pod.lifecycle().isDeleted());
        if (!isSettled && status.code() == 0) {
            return false;
        }
        KillMatcher kills = new KillMatcher(log, ooms, exit.pod, exit.id, exit.container.name(), status, time);
        boolean wasWatched = clock.wasRunning(time);
        // If two instances of a container are removed between two reads, the ledger may mix up their kills.
        boolean trustsStatus = isSettled && status.isOomKilled();
        Optional<Termination> own = kills.inOwnPod(
                kill -> trustsStatus ? hasEndedItsContainer(kill) : isKnown(exit, KillMatcher.containerId(kill)),
                wasWatched);
        OomIncident oom = own.map(Termination::oom)
                .orElseGet(() -> isSettled ? kills.beforeFirstStart(wasWatched) : kills.provenBeforeFirstStart());
        boolean isOom = oom == null
                ? Causes.isOom(status)
                : Causes.isOom(status, oom, clock.age(oom.time()).minus(clock.age(time)));
        if (!isSettled && !(isOom && oom != null)) {
            return false;
        }
        if (notice.isForgotten(time)) {
            return true;
        }
        List<Termination> unknown = oom != null || observations.hasOwnKillCounter(exit.pod.uid())
                ? List.of()
                : kills.inUnknownPods(wasWatched);
        Optional<Termination> unclaimed = unknown.stream()
                .filter(each -> each.kill() != KillState.HAS_SUSPECT)
                .findFirst();
        if (isOom) {
            Termination counted = own.or(() -> unclaimed).orElse(null);
            recordKill(exit, time, counted == null ? oom : counted.oom(), counted);
        } else {
            recordExit(exit, time, oom, wasWatched ? 0 : kills.countedBeforeFirstStart() + unknown.size(), ooms);
            unclaimed.ifPresent(kill -> linkSuspect(exit, kill));
        }
        return true;
    }

    /** The alert about a suspected kill names the pod, so one kill in an unknown pod needs no alert of its own. */
    private void linkSuspect(Exit exit, Termination kill) {
        boolean isSuspect = log.ofPod(exit.pod.uid())
                .anyMatch(end -> end.isSuspectedOom()
                        && end.containers().getFirst().containerId().equals(exit.id));
        if (isSuspect) {
            recorder.record(kill.toBuilder().kill(KillState.HAS_SUSPECT));
        }
    }

    private boolean hasEndedItsContainer(Termination kill) {
        return kill.hasExit() && log.hasEnded(kill.podUid(), KillMatcher.containerId(kill));
    }

    private boolean isKnown(Exit exit, String id) {
        return exit.pod.containers().containsKey(id)
                || exit.known.notices.containsKey(id)
                || log.hasEnded(exit.pod.uid(), id);
    }

    /** @param counted the record of this kill, which now gets the exit; null if the ledger has not counted it */
    private void recordKill(Exit exit, Instant finishedAt, @Nullable OomIncident oom, @Nullable Termination counted) {
        Pod pod = exit.pod;
        // Without the kernel log, a kill during a restart of the agent has the time at which it was read.
        Instant time =
                oom != null && oom.time().isBefore(finishedAt.plus(StoppedPod.INEXACT)) ? oom.time() : finishedAt;
        boolean predatesAgent = oom != null && counted == null;
        List<TerminatedContainer> ended = List.of(
                ended(exit, time).earlierOomKills(predatesAgent ? 1L : null).build());
        Termination end = counted != null && !counted.hasExit()
                ? counted.toBuilder().kill(KillState.SETTLED).build()
                : of(pod, time, TerminationCause.OOM).build();
        recorder.record(end.toBuilder()
                .time(time)
                .pod(pod.namespace(), pod.name(), pod.uid())
                .containers(ended)
                .oom(oom == null ? null : KillRecords.completed(oom, pod, exit.container.name()))
                .shortage(
                        end.shortage() == null && oom != null
                                ? observations.shortages().of(oom)
                                : end.shortage())
                .history(end.history().isEmpty() ? observations.timelines(pod.uid(), ended, time) : end.history()));
    }

    /** @param survived the last OOM kill in this instance */
    private void recordExit(
            Exit exit, Instant time, @Nullable OomIncident survived, long earlierKills, OomHistory ooms) {
        ScannedPod known = exit.known;
        String name = exit.container.name();
        if (wasStopped(known.last(), exit.container)) {
            return;
        }
        if (exit.pod.lifecycle().isDeleted() && !known.isBeforeDeletion(time)) {
            Long grace = known.exceededGrace(name, exit.status, time);
            if (grace != null) {
                record(
                        exit.pod,
                        time,
                        TerminationCause.KILLED,
                        ended(exit, time).gracePeriodSeconds(grace).build(),
                        survived);
            }
            return;
        }
        TerminationCause cause = Causes.of(exit.pod, name, exit.status, time);
        if (cause == null || known.wasReplaced(exit.id, exit.status, time)) {
            return;
        }
        Instant startedAt = exit.container.startedAt();
        if (exit.status.mayBeOfBoot()
                && startedAt != null
                && !clock.wasRunning(time)
                && clock.hasBooted(startedAt, time)) {
            TerminatedContainer lost =
                    ended(exit, time).stoppedFor(TerminatedContainer.NODE_RESTART).build();
            record(exit.pod, time, TerminationCause.UNKNOWN, lost, null);
            return;
        }
        String stoppedFor = earlierKills == 0 && Causes.hasEndedWithSandbox(exit.pod, exit.container, time)
                ? TerminatedContainer.SANDBOX
                : known.stoppedFor(exit.id, exit.status, time);
        TerminationCause stated = TerminatedContainer.SANDBOX.equals(stoppedFor) ? TerminationCause.STOPPED : cause;
        Killer killer =
                TerminatedContainer.POST_START_HOOK.equals(stoppedFor) ? null : killers.find(exit, stated, time, ooms);
        if (killer != null) {
            TerminatedContainer killed = ended(exit, time).killer(killer).build();
            record(exit.pod, time, killer.isOomHandler() ? TerminationCause.KILLED : stated, killed, survived);
            return;
        }
        if (stoppedFor == null && earlierKills == 0 && known.mayHaveBeenReplaced(exit.id, name, exit.status, time)) {
            return;
        }
        List<Lifecycle.Probe> probes = stoppedFor == null
                ? Causes.suspects(exit.pod, exit.container, time, known.started(exit.id))
                : List.of();
        record(
                exit.pod,
                time,
                stated,
                ended(exit, time)
                        .probes(probes)
                        .stoppedFor(stoppedFor)
                        .earlierOomKills(earlierKills == 0 ? null : earlierKills)
                        .build(),
                survived);
    }

    private TerminatedContainer.Builder ended(Exit exit, Instant time) {
        return observations.ended(exit.pod.uid(), exit.id, exit.container.name(), exit.container, time, true);
    }

    private void record(
            Pod pod, Instant time, TerminationCause cause, TerminatedContainer container, @Nullable OomIncident survived) {
        List<TerminatedContainer> ended = List.of(container);
        Killer killer = container.killer();
        Shortage shortage = killer != null && killer.isOomHandler()
                ? observations.shortages().of(pod.uid(), time, null)
                : null;
        recorder.record(of(pod, time, cause)
                .containers(ended)
                .oom(survived)
                .shortage(shortage)
                .history(observations.timelines(pod.uid(), ended, time)));
    }

    private static Termination.Builder of(Pod pod, Instant time, TerminationCause cause) {
        return Termination.builder(time, cause).pod(pod.namespace(), pod.name(), pod.uid());
    }

    /** True if the container was running when Kubernetes began to stop its pod. */
    private boolean wasStopped(Pod pod, Pod.Container container) {
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        return disruption != null && new StoppedPod(pod, disruption, observations).mayHaveStopped(container);
    }

    /** Returns false to wait until the containers have ended. */
    boolean examine(ScannedPod known, Pod pod, Lifecycle.Disruption disruption, Notice notice, long tick) {
        String uid = pod.uid();
        if (!pod.info().hasEnded() && !pod.info().nothingRuns() && observations.hasCgroup(uid)) {
            return false;
        }
        StoppedPod stopped = new StoppedPod(pod, disruption, observations);
        Map<String, String> ids = stopped.containers(id ->
                log.hasEnded(uid, id) || (disruption.byKubelet() && wasReportedEarlier(known.notices.get(id), tick)));
        Instant time = stopped.time(ids.values());
        if (stopped.hadFinished()
                || notice.isForgotten(time)
                || log.ofPod(uid).anyMatch(each -> each.disruption() != null)) {
            return true;
        }
        List<TerminatedContainer> ended = ids.entrySet().stream()
                .map(each -> stopped(known, pod, each.getKey(), each.getValue(), time))
                .toList();
        Shortage shortage = "memory".equals(disruption.resource())
                ? observations.shortages().of(uid, time, disruption.threshold())
                : null;
        recorder.record(of(pod, time, Causes.of(disruption))
                .containers(ended)
                .disruption(disruption)
                .shortage(shortage)
                .history(observations.timelines(uid, ended, time)));
        return true;
    }

    private TerminatedContainer stopped(ScannedPod known, Pod pod, String name, String id, Instant time) {
        Pod.Container status = pod.containers().get(id);

        Long grace = known.exceededGrace(
                name,
                status == null ? null : status.exit(),
                observations.endOf(id, status).orElse(time));
        return observations
                .ended(pod.uid(), id, name, status, time, true)
                .gracePeriodSeconds(grace)
                .build();
    }

    private static boolean wasReportedEarlier(@Nullable Notice notice, long tick) {
        return notice != null && notice.examination == null && notice.firstTick != tick;
    }
}
