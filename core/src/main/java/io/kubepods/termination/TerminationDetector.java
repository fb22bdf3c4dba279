package io.kubepods.termination;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.oom.incident.OomHistory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Finds new terminations in the pods' status, and records each once. A <i>scan</i> reads the changed pods, and makes a
 * {@link Notice} for each termination. The {@link Examiner} then gets that notice in each tick, until it is done.
 *
 * <p>An exit is usually recorded after 5 to 15 seconds, but a proven OOM kill at once. An exit with code 137 or 143 and
 * no better explanation is {@code killed}, and a container that could not start counts as {@code error}. The agent
 * cannot prove that a probe has failed, because it has no permission to read Events.
 */
final class TerminationDetector {
    private static final long EXPIRY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Stands for an exit that the status never shows, as the kubelet removed the container early (seen with 1.34). */
    private static final ContainerExit UNREPORTED = new ContainerExit(-1, "Unknown", null);

    private final PodSource pods;
    private final Observations observations;
    private final TerminationLog log;
    private final WallClock clock;
    private final Examiner examiner;
    private final Predicate<String> hasCgroup;
    private final Predicate<String> podExists;

    private final ScannedPods scannedPods;
    /** The notices that still wait for facts. In a crash loop, the API may stop showing their exits meanwhile. */
    private final List<Notice> waiting = new ArrayList<>();

    private long podsGeneration = -1;
    private long scans;
    private long ticks;
    private long now;
    private long lastExpiryNanos;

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
        scannedPods = log.scanned;
        examiner = new Examiner(observations, killers, log, clock, recorder);
        hasCgroup = observations::hasCgroup;
        podExists = hasCgroup.or(uid -> pods.find(uid) != null);
    }

    /** Scans the changed pods, and examines the waiting notices. Every 30 s, it lets old records expire. */
    void tick(OomHistory ooms, long nanos) {
        now = nanos;
        if (podsGeneration != pods.generation()) {
            scanChanges(ooms);
        }
        if (!waiting.isEmpty()) {
            examineNotices();
        }
        if (ticks++ == 0 || now - lastExpiryNanos >= EXPIRY_INTERVAL_NANOS) {
            lastExpiryNanos = now;
            log.expire(podExists, hasCgroup, now);
        }
    }

    private void scanChanges(OomHistory ooms) {
        long lastGeneration = podsGeneration;
        podsGeneration = pods.generation();
        scans++;
        Set<String> changed = pods.changedSince(lastGeneration);
        if (changed == null) {
            changed = new HashSet<>(scannedPods.uids());
            pods.all().stream().map(Pod::uid).forEach(changed::add);
        }
        for (String uid : changed) {
            Pod pod = pods.find(uid);
            if (pod == null || (pods.hasOtherNodes() && !observations.hasSeen(uid))) {
                scannedPods.remove(uid);
            } else {
                scan(pod, scannedPods.findOrAdd(pod, scans, clock.now()), ooms);
                log.review(pod);
            }
        }
        scannedPods.endScan();
    }

    /** Examines the exits of deleted pods without waiting, because the next agent may not get to see them. */
    void finish(OomHistory ooms) {
        scannedPods.deleted().forEach(scanned -> noticeUnrecorded(scanned, _ -> true, ooms));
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

    /** Makes a notice for each termination in a new version of a pod, and for each instance that has vanished. */
    private void scan(Pod pod, ScannedPod scanned, OomHistory ooms) {
        Pod previous = scanned.last();
        Pod earlier = pods.earlier(pod);
        scanned.update(pod, earlier, clock.now());
        previous.containers().forEach((id, container) -> {
            if (!scanned.hasShownExit(id) && !pod.containers().containsKey(id)) {
                noticeExit(new Examiner.Exit(scanned, pod, id, container, UNREPORTED), ooms);
            }
        });
        pod.containers()
                .keySet()
                .forEach(id -> observations.removedAt(id).ifPresent(time -> scanned.cgroupRemoved(id, time)));
        scanExits(pod, scanned, ooms);
        if (earlier != null) {
            scanExits(earlier, scanned, ooms);
        }
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        if (disruption != null) {
            putNotice(scanned, pod.uid(), each -> examiner.examineDisruption(scanned, pod, disruption, each, ticks));
        }
        // Only the previous agent has seen these instances.
        noticeUnrecorded(scanned, id -> !pod.containers().containsKey(id), ooms);
        scanned.endScan(scans);
        scannedPods.update(scanned);
    }

    /** Makes a notice for each matching instance that waits for its record, and has no notice. */
    private void noticeUnrecorded(ScannedPod scanned, Predicate<String> which, OomHistory ooms) {
        scanned.unrecorded().forEach((id, container) -> {
            if (!scanned.notices.containsKey(id) && which.test(id)) {
                ContainerExit exit = Objects.requireNonNullElse(container.exit(), UNREPORTED);
                noticeExit(new Examiner.Exit(scanned, scanned.last(), id, container, exit), ooms);
            }
        });
    }

    private void scanExits(Pod pod, ScannedPod scanned, OomHistory ooms) {
        pod.containers().forEach((id, container) -> {
            ContainerExit exit = container.exit();
            if (exit != null) {
                noticeExit(new Examiner.Exit(scanned, pod, id, container, exit), ooms);
            }
        });
    }

    private void noticeExit(Examiner.Exit exit, OomHistory ooms) {
        putNotice(exit.known(), exit.id(), notice -> examine(exit, notice, ooms));
    }

    /** Examines an exit that has no record, and returns true when done. Saves an abnormal exit while it waits. */
    private boolean examine(Examiner.Exit exit, Notice notice, OomHistory ooms) {
        boolean isRecorded = log.hasTermination(exit.pod().uid(), exit.id());
        boolean isDone = isRecorded || examiner.examineExit(exit, notice, ooms, ticks);
        if (isDone || notice.firstTick == ticks) {
            exit.known().setUnrecorded(exit.id(), isDone || !exit.mayNeedRecord() ? null : exit.container());
            scannedPods.update(exit.known());
        }
        return isDone;
    }

    /** Makes a notice for this container id or pod uid if it has none. An unfinished one gets the new examination. */
    private void putNotice(ScannedPod scanned, String key, Predicate<Notice> examination) {
        Notice notice = scanned.notices.get(key);
        if (notice == null) {
            notice = new Notice(ticks, now);
            // A termination that the pod's previous version did not have is new, whatever its time says.
            if (scanned.firstScan == scans) {
                notice.forgottenUntil = log.forgottenUntil(scanned.last());
            }
            scanned.notices.put(key, notice);
            waiting.add(notice);
        }
        notice.examination = notice.examination == null ? null : examination;
        notice.scan = scans;
    }
}
