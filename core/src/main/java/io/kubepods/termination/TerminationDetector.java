package io.kubepods.termination;

import io.kubepods.oom.OomHistory;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Finds new ends in the pods' status, and records each once.
 *
 * <p>A termination is recorded after 5 to 15 seconds. An exit with code 137 or 143 and no better explanation is {@code killed}, and a container that
 * could not start counts as {@code error}. The agent cannot prove that a probe has failed, because it has no permission to read Events.
 */
final class TerminationDetector {
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The status never shows the end of a container that the kubelet removes too early (seen with 1.34). */
    private static final ContainerExit UNREPORTED = new ContainerExit(-1, "Unknown", null);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;
    private final Examiner examiner;
    private final Predicate<String> hasCgroup;
    private final Predicate<String> exists;

    private final ScannedPods scanned;
    /** In a crash loop, the API may stop showing an end while it waits here. */
    private final List<Notice> waiting = new ArrayList<>();

    private long generation = -1;
    private long scans;
    private long ticks;
    private long now;
    private long expiredAt;

    TerminationDetector(
            PodSource pods,
            Observations observations,
            Killers killers,
            TerminationLog log,
            WallClock clock,
            Recorder recorder) {
        this.pods = pods;
        this.observations = observations;
        this.log = log;
        this.clock = clock;
        scanned = log.scanned;
        examiner = new Examiner(observations, killers, log, clock, recorder);
        hasCgroup = observations::hasCgroup;
        exists = hasCgroup.or(uid -> pods.find(uid) != null);
    }

    void tick(OomHistory history, long nanos) {
        now = nanos;

        if (generation != pods.generation()) {
            scanChanges(history);
        }
        if (!waiting.isEmpty()) {
            examineNotices();
        }
        if (ticks++ == 0 || now - expiredAt >= EXPIRY_NANOS) {
            expiredAt = now;
            log.expire(exists, hasCgroup, now);
        }
    }

    private void scanChanges(OomHistory ooms) {
        long seen = generation;
        generation = pods.generation();
        scans++;
        Set<String> changed = pods.changedSince(seen);
        if (changed == null) {
            changed = new HashSet<>(scanned.uids());
            pods.all().stream().map(Pod::uid).forEach(changed::add);
        }
        for (String uid : changed) {
            Pod pod = pods.find(uid);
            if (pod == null || (pods.hasOtherNodes() && !observations.hasSeen(uid))) {
                scanned.remove(uid);
            } else {
                scan(pod, scanned.get(pod, scans, clock.now()), ooms);
                log.review(pod);
            }
        }
        scanned.endScan();
    }

    /** Stops waiting for the ends of deleted pods, which the next agent may not get to see. */
    void finish(OomHistory ooms) {
        scanned.deleted().forEach(known -> noticeUnrecorded(known, _ -> true, ooms));
        waiting.forEach(notice -> notice.isLastChance = true);
        examineNotices();
    }

    private void examineNotices() {
        for (Notice notice : waiting) {
            if (notice.examination != null && notice.examination.test(notice)) {
                notice.examination = null;
            }
        }
        waiting.removeIf(notice -> notice.examination == null);
    }

    private void scan(Pod pod, ScannedPod known, OomHistory ooms) {
        Pod previous = known.last();
        Pod earlier = pods.earlier(pod);
        known.update(pod, earlier, clock.now());
        previous.containers().forEach((id, container) -> {
            if (!known.hasShownExit(id) && !pod.containers().containsKey(id)) {
                notice(new Examiner.Exit(known, pod, id, container, UNREPORTED), ooms);
            }
        });
        pod.containers()
                .keySet()
                .forEach(id -> observations.removedAt(id).ifPresent(time -> known.cgroupRemoved(id, time)));
        scanExits(pod, known, ooms);
        if (earlier != null) {
            scanExits(earlier, known, ooms);
        }
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        if (disruption != null) {
            once(known, pod.uid(), notice -> examiner.examine(known, pod, disruption, notice, ticks));
        }
        noticeUnrecorded(
                known, id -> !pod.containers().containsKey(id), ooms); // only the previous agent has seen these
        known.endScan(scans);
        scanned.update(known);
    }

    private void noticeUnrecorded(ScannedPod known, Predicate<String> which, OomHistory ooms) {
        known.unrecorded().forEach((id, container) -> {
            if (!known.notices.containsKey(id) && which.test(id)) {
                ContainerExit exit = Objects.requireNonNullElse(container.exit(), UNREPORTED);
                notice(new Examiner.Exit(known, known.last(), id, container, exit), ooms);
            }
        });
    }

    private void scanExits(Pod pod, ScannedPod known, OomHistory ooms) {
        pod.containers().forEach((id, container) -> {
            ContainerExit exit = container.exit();
            if (exit != null) {
                notice(new Examiner.Exit(known, pod, id, container, exit), ooms);
            }
        });
    }

    private void notice(Examiner.Exit exit, OomHistory ooms) {
        once(exit.known(), exit.id(), notice -> examine(exit, notice, ooms));
    }

    private boolean examine(Examiner.Exit exit, Notice notice, OomHistory ooms) {
        boolean isDone = log.hasEnded(exit.pod().uid(), exit.id()) || examiner.examine(exit, notice, ooms, ticks);
        if (isDone || notice.firstTick == ticks) {
            exit.known().setUnrecorded(exit.id(), isDone || !exit.mayNeedRecord() ? null : exit.container());
            scanned.update(exit.known());
        }
        return isDone;
    }

    private void once(ScannedPod known, String key, Predicate<Notice> examination) {
        Notice notice = known.notices.get(key);
        if (notice == null) {
            notice = new Notice(ticks, now);
            // An end that the pod's previous version did not have is new, whatever its time says.
            if (known.firstScan == scans) {
                notice.forgottenUntil = log.forgottenUntil(known.last());
            }
            known.notices.put(key, notice);
            waiting.add(notice);
        }
        notice.examination = notice.examination == null ? null : examination;
        notice.scan = scans;
    }
}
