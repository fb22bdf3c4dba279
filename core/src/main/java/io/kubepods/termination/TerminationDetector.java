package io.kubepods.termination;

import io.kubepods.fairness.FairShare;
import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds new ends in the pods' status and among the OOM incidents, and records each once. */
final class TerminationDetector {
    /** The kubelet may report the end of a container before the eviction that caused it. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The OOM ledger takes up to ten ticks to record a kill. */
    private static final int TICKS_FOR_OOM = 12;

    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Nothing more will become known about an end of this age. */
    private static final Duration SETTLED = Duration.ofMinutes(2);
    /** An older end gets a record, but no count and no line in the log. */
    private static final Duration NEWS = Duration.ofHours(1);

    /** The status never shows the end of a container that the kubelet removes too early (seen with 1.34). */
    private static final ContainerExit UNREPORTED = new ContainerExit(-1, "Unknown", null);

    private static final FairShare<Termination> FAIR_NEWS =
            FairShare.byNamespace(Termination::namespace).thenBy(Termination::cause);

    private final PodSource pods;
    private final Evidence evidence;
    private final TerminationLog log;
    private final WallClock clock;
    private final Predicate<String> hasCgroup;
    private final Predicate<String> exists;
    private final Map<OomIncident, Notice> newOoms = new LinkedHashMap<>();
    /** The newest first. */
    private final List<Termination> news = new ArrayList<>();

    private final Map<String, ScannedPod> scanned = new HashMap<>();
    /** In a crash loop, the API may stop showing an end while it waits here. */
    private final List<Notice> waiting = new ArrayList<>();

    private Supplier<List<OomIncident>> ooms = List::of;
    private long generation = -1;
    private long scans;
    private long ticks;
    private long now;
    private long expiredAt;
    private long droppedNews;

    private static final class ScannedPod {
        /** The ends that the API shows, by container id, or by uid for the whole pod. */
        final Map<String, Notice> notices = new HashMap<>();
        /** Ids of running containers that the kubelet will restart, because their spec has changed. */
        final Set<String> outdated = new HashSet<>();

        final long firstScan;
        Pod last;

        ScannedPod(Pod first, long scan) {
            last = first;
            firstScan = scan;
        }
    }

    private final class Notice {
        final long firstTick = ticks;
        final long firstTime = now;
        /** The last scan in which the API showed the end. */
        long scan;
        /** The end may have been recorded and dropped if it is not later than this. */
        Instant forgottenUntil = TerminationLog.UNKNOWN_TIME;
        /** Returns false to be called again in the next tick; null after that. */
        @Nullable
        Predicate<Notice> examination = notice -> false;

        boolean isForgotten(Instant time) {
            return !time.isAfter(forgottenUntil);
        }
    }

    TerminationDetector(PodSource pods, Evidence evidence, TerminationLog log, WallClock clock) {
        this.pods = pods;
        this.evidence = evidence;
        this.log = log;
        this.clock = clock;
        hasCgroup = evidence::hasCgroup;
        exists = hasCgroup.or(uid -> pods.find(uid) != null);
    }

    void add(OomIncident oom) {
        newOoms.put(oom, new Notice());
    }

    List<Termination> drainNews() {
        if (news.isEmpty()) {
            return List.of();
        }
        List<Termination> drained = new ArrayList<>(news);
        Collections.reverse(drained);
        news.clear();
        return drained;
    }

    long droppedNews() {
        return droppedNews;
    }

    void tick(OomHistory history, long nanos) {
        now = nanos;
        if (!newOoms.isEmpty()) {
            newOoms.entrySet().removeIf(each -> examine(each.getKey(), each.getValue()));
        }
        if (generation != pods.generation()) {
            scanChanges();
        }
        if (!waiting.isEmpty()) {
            ooms = history::incidents;
            examineNotices();
        }
        if (ticks++ == 0 || now - expiredAt >= EXPIRY_NANOS) {
            expiredAt = now;
            log.expire(exists, hasCgroup, now);
        }
    }

    private void scanChanges() {
        long seen = generation;
        generation = pods.generation();
        scans++;
        Set<String> changed = pods.changedSince(seen);
        if (changed == null) {
            changed = new HashSet<>(scanned.keySet());
            pods.all().stream().map(Pod::uid).forEach(changed::add);
        }
        for (String uid : changed) {
            Pod pod = pods.find(uid);
            if (pod == null || (pods.hasOtherNodes() && !evidence.hasSeen(uid))) {
                scanned.remove(uid);
            } else {
                scan(pod, scanned.computeIfAbsent(uid, unused -> new ScannedPod(pod, scans)));
            }
        }
    }

    private void examineNotices() {
        for (Notice notice : waiting) {
            if (notice.examination != null && notice.examination.test(notice)) {
                notice.examination = null;
            }
        }
        waiting.removeIf(notice -> notice.examination == null);
    }

    /** Returns false to wait for the names. */
    private boolean examine(OomIncident incident, Notice notice) {
        if (notice.firstTick == ticks) {
            evidence.addPeak(incident);
        }
        String uid = incident.podUid();
        Pod pod = pods.find(uid);
        OomIncident oom = pod == null ? incident : incident.named(pod);
        if (!oom.hasName() && ticks - notice.firstTick < TICKS_FOR_OOM) {
            return false;
        }
        if (log.ofPod(uid).noneMatch(each -> each.isCausedBy(oom))) {
            List<EndedContainer> killed = oom.container().isEmpty()
                    ? List.of()
                    : List.of(evidence.ended(uid, oom.containerId(), oom.container(), null, oom.time(), false));
            record(
                    new Termination(
                            oom.time(),
                            oom.namespace(),
                            oom.pod(),
                            uid,
                            TerminationCause.OOM,
                            killed,
                            oom,
                            null,
                            shortage(oom),
                            evidence.timelines(uid, killed, oom.time())),
                    true);
        }
        return true;
    }

    /** Includes the values that were read because of the incident. */
    private @Nullable Shortage shortage(OomIncident oom) {
        return oom.cause().isOfNode()
                ? evidence.shortage(oom.podUid(), oom.time().plusSeconds(2), null)
                : null;
    }

    private void scan(Pod pod, ScannedPod known) {
        Pod previous = known.last;
        known.last = pod;
        previous.containers().forEach((id, container) -> {
            String name = container.name();
            if (container.exit() == null
                    && !Objects.equals(
                            previous.lifecycle().versions().get(name),
                            pod.lifecycle().versions().get(name))) {
                known.outdated.add(id);
            }
            if (container.exit() == null && !pod.containers().containsKey(id)) {
                once(known, id, notice -> examine(known, pod, id, container, UNREPORTED, notice));
            }
        });
        scanExits(pod, known);
        Pod before = pods.beforeDeletion(pod);
        if (before != null) {
            scanExits(before, known);
        }
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        if (disruption != null) {
            once(known, pod.uid(), notice -> examine(known, pod, disruption, notice));
        }
        known.notices.values().removeIf(notice -> notice.examination == null && notice.scan != scans);
        known.outdated.removeIf(
                id -> !known.notices.containsKey(id) && !pod.containers().containsKey(id));
    }

    private void scanExits(Pod pod, ScannedPod known) {
        pod.containers().forEach((id, container) -> {
            ContainerExit exit = container.exit();
            if (exit != null) {
                once(known, id, notice -> hasRecord(pod, id) || examine(known, pod, id, container, exit, notice));
            }
        });
    }

    private void once(ScannedPod known, String key, Predicate<Notice> examination) {
        Notice notice = known.notices.get(key);
        if (notice == null) {
            notice = new Notice();
            // An end that the pod's previous version did not have is new, whatever its time says.
            if (known.firstScan == scans) {
                notice.forgottenUntil = log.forgottenUntil(known.last);
            }
            known.notices.put(key, notice);
            waiting.add(notice);
        }
        notice.examination = notice.examination == null ? null : examination;
        notice.scan = scans;
    }

    private boolean hasRecord(Pod pod, String id) {
        return log.hasEnded(pod.uid(), id);
    }

    private boolean examine(
            ScannedPod known, Pod pod, String id, Pod.Container container, ContainerExit exit, Notice notice) {
        Instant time = evidence.endOf(id, container).orElse(TerminationLog.UNKNOWN_TIME);
        boolean mayBeOom = exit.isOomKilled() || exit.code() == ContainerExit.SIGKILL;
        boolean hasWaited =
                now - notice.firstTime >= SETTLE_NANOS && (!mayBeOom || ticks - notice.firstTick >= TICKS_FOR_OOM);
        boolean isSettled = hasWaited || clock.isOlder(time, SETTLED);
        if (!isSettled && exit.code() == 0) {
            return false;
        }
        OomIncident oom = lastOom(known, pod, id, container.name(), exit, time);
        boolean isOom =
                Verdicts.isOom(exit, oom == null ? null : clock.age(oom.time()).minus(clock.age(time)));
        if (!isSettled && !(isOom && oom != null)) {
            return false;
        }
        boolean wasAskedToEnd = pod.lifecycle().isDeleted()
                || wasStopped(Objects.requireNonNullElse(pods.find(pod.uid()), pod), container);
        TerminationCause cause =
                isOom ? TerminationCause.OOM : wasAskedToEnd ? null : Verdicts.of(pod, container.name(), exit, time);
        boolean isUpdate =
                known.outdated.remove(id) && cause != TerminationCause.OOM && cause != TerminationCause.ERROR;
        if (cause != null && !isUpdate && !notice.isForgotten(time)) {
            recordExit(pod, id, container, time, cause, oom);
        }
        return true;
    }

    private @Nullable OomIncident lastOom(
            ScannedPod known, Pod pod, String id, String name, ContainerExit exit, Instant time) {
        List<OomIncident> ofPod = ooms.get().stream()
                .filter(each -> each.podUid().equals(pod.uid()))
                .toList();
        Predicate<String> isKnown = other ->
                pod.containers().containsKey(other) || known.notices.containsKey(other) || hasRecord(pod, other);
        return Stream.concat(
                        ofPod.stream().filter(each -> each.containerId().equals(id)),
                        ofPod.stream()
                                .filter(each -> !isKnown.test(each.containerId())
                                        && Verdicts.canHaveEnded(each, name, exit, time)))
                .findFirst()
                .orElse(null);
    }

    /** An OOM kill already has a record, which now gets the exit code. */
    private void recordExit(
            Pod pod,
            String id,
            Pod.Container container,
            Instant finishedAt,
            TerminationCause cause,
            @Nullable OomIncident oom) {
        Optional<OomIncident> kill = Optional.ofNullable(cause == TerminationCause.OOM ? oom : null);
        Optional<Termination> earlier = kill.flatMap(incident -> log.ofPod(pod.uid())
                .filter(each ->
                        each.isCausedBy(incident) && TerminationCount.keys(each).isEmpty())
                .findFirst());
        // Without the kernel log, a kill during a restart of the agent has the time at which it was read.
        Instant time = kill.map(OomIncident::time)
                .filter(finishedAt.plus(StoppedPod.INEXACT)::isAfter)
                .orElse(finishedAt);
        List<EndedContainer> ended = List.of(evidence.ended(pod.uid(), id, container.name(), container, time, true));
        Termination end = new Termination(
                time,
                pod.namespace(),
                pod.name(),
                pod.uid(),
                cause,
                ended,
                oom,
                null,
                earlier.map(Termination::shortage)
                        .or(() -> kill.map(this::shortage))
                        .orElse(null),
                earlier.map(Termination::history)
                        .filter(kept -> !kept.isEmpty())
                        .orElseGet(() -> evidence.timelines(pod.uid(), ended, time)));
        earlier.ifPresent(log::remove);
        record(end, earlier.isEmpty());
    }

    /** True if the container was running when Kubernetes began to stop its pod. */
    private boolean wasStopped(Pod pod, Pod.Container container) {
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        return disruption != null && new StoppedPod(pod, disruption, evidence).mayHaveStopped(container);
    }

    /** Returns false to wait until the containers have ended. */
    private boolean examine(ScannedPod known, Pod pod, Lifecycle.Disruption disruption, Notice notice) {
        String uid = pod.uid();
        if (!pod.info().hasEnded() && !pod.info().nothingRuns() && evidence.hasCgroup(uid)) {
            return false;
        }
        StoppedPod stopped = new StoppedPod(pod, disruption, evidence);
        Map<String, String> ids = stopped.containers(
                id -> hasRecord(pod, id) || (disruption.byKubelet() && wasReportedEarlier(known.notices.get(id))));
        Instant time = stopped.time(ids.values());
        if (stopped.hadFinished()
                || notice.isForgotten(time)
                || log.ofPod(uid).anyMatch(each -> each.disruption() != null)) {
            return true;
        }
        List<EndedContainer> ended = ids.entrySet().stream()
                .map(each -> evidence.ended(
                        uid, each.getValue(), each.getKey(), pod.containers().get(each.getValue()), time, true))
                .toList();
        Shortage shortage =
                "memory".equals(disruption.resource()) ? evidence.shortage(uid, time, disruption.threshold()) : null;
        record(
                new Termination(
                        time,
                        pod.namespace(),
                        pod.name(),
                        uid,
                        Verdicts.of(disruption),
                        ended,
                        null,
                        disruption,
                        shortage,
                        evidence.timelines(uid, ended, time)),
                true);
        return true;
    }

    private boolean wasReportedEarlier(@Nullable Notice notice) {
        return notice != null && notice.examination == null && notice.firstTick != ticks;
    }

    /** @param isNews false if it replaces a record */
    private void record(Termination end, boolean isNews) {
        Termination measured = end.with(evidence.measurements(end));
        log.add(measured, now);
        if (clock.isOlder(end.time(), NEWS)) {
            return;
        }
        log.count(end, now);
        if (isNews) {
            news.add(0, measured);
            droppedNews += FAIR_NEWS.trim(news, TerminationLog.MAX_RECORDS).size();
        }
    }
}
