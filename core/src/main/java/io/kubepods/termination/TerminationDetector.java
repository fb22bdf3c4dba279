package io.kubepods.termination;

import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

    private final PodSource pods;
    private final Evidence evidence;
    private final TerminationLog log;
    private final Predicate<String> hasCgroup;
    private final Predicate<String> exists;
    private final Map<OomIncident, Notice> newOoms = new LinkedHashMap<>();
    private final Deque<Termination> news = new ArrayDeque<>();
    /** The ends that the API shows, by container id, or by uid for a whole pod. */
    private final Map<String, Notice> notices = new LinkedHashMap<>();

    /** Ids of running containers that the kubelet will restart, because their spec has changed. */
    private final Set<String> outdated = new HashSet<>();

    private List<OomIncident> ooms = List.of();
    private Map<String, Pod> scanned = Map.of();
    private Instant forgottenUntil = Instant.EPOCH;
    private long generation = -1;
    private boolean isWaiting;
    private long scans;
    private long ticks;
    private long now;
    private long expiredAt;

    private final class Notice {
        final long firstTick = ticks;
        final long firstTime = now;
        /** The last scan in which the API showed the end. In a crash loop, it may be gone before it is recorded. */
        long scan;
        /** Returns false to be called again in the next tick; null after that. */
        @Nullable
        Predicate<Notice> examination = notice -> false;
    }

    TerminationDetector(PodSource pods, Evidence evidence, TerminationLog log) {
        this.pods = pods;
        this.evidence = evidence;
        this.log = log;
        hasCgroup = evidence::hasCgroup;
        exists = hasCgroup.or(uid -> pods.find(uid) != null);
    }

    void add(OomIncident oom) {
        newOoms.put(oom, new Notice());
    }

    List<Termination> drainNews() {
        List<Termination> drained = news.isEmpty() ? List.of() : List.copyOf(news);
        news.clear();
        return drained;
    }

    void tick(OomHistory history, long nanos, long wallMillis) {
        now = nanos;
        evidence.setTime(nanos, wallMillis);

        if (!newOoms.isEmpty()) {
            newOoms.entrySet().removeIf(each -> examine(each.getKey(), each.getValue()));
        }
        if (generation != pods.generation()) {
            generation = pods.generation();
            scans++;
            Map<String, Pod> before = scanned;
            scanned = pods.all().stream()
                    .filter(this::isHere)
                    .collect(Collectors.toMap(Pod::uid, pod -> pod, (a, b) -> b));
            scanned.forEach((uid, pod) -> scan(pod, before.getOrDefault(uid, pod)));
            outdated.removeIf(id -> !notices.containsKey(id)
                    && scanned.values().stream()
                            .noneMatch(pod -> pod.containers().containsKey(id)));
            isWaiting = true;
        }
        if (isWaiting) {
            ooms = history.incidents();
            examineNotices();
        }
        if (ticks++ == 0 || now - expiredAt >= EXPIRY_NANOS) {
            expiredAt = now;
            log.expire(exists, hasCgroup, now);
        }
    }

    private void examineNotices() {
        forgottenUntil = log.forgottenUntil();
        isWaiting = false;
        for (Notice notice : notices.values()) {
            if (notice.examination != null && notice.examination.test(notice)) {
                notice.examination = null;
            }
            isWaiting |= notice.examination != null;
        }
        notices.values().removeIf(notice -> notice.examination == null && notice.scan != scans);
    }

    /** False also for a pod that only claims the uid of another one. */
    private boolean isHere(Pod pod) {
        Pod chosen = pods.find(pod.uid());
        return chosen != null
                && chosen.apiUid().equals(pod.apiUid())
                && (!pods.hasOtherNodes() || evidence.hasSeen(pod.uid()));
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
            record(new Termination(
                    oom.time(),
                    oom.namespace(),
                    oom.pod(),
                    uid,
                    TerminationCause.OOM,
                    killed,
                    oom,
                    null,
                    shortage(oom),
                    evidence.timelines(uid, killed, oom.time())));
        }
        return true;
    }

    /** Includes the values that were read because of the incident. */
    private @Nullable Shortage shortage(OomIncident oom) {
        return oom.cause().isOfNode()
                ? evidence.shortage(oom.podUid(), oom.time().plusSeconds(2), null)
                : null;
    }

    private void scan(Pod pod, Pod previous) {
        previous.containers().forEach((id, container) -> {
            String name = container.name();
            if (container.exit() == null
                    && !Objects.equals(
                            previous.lifecycle().versions().get(name),
                            pod.lifecycle().versions().get(name))) {
                outdated.add(id);
            }
            if (container.exit() == null && !pod.containers().containsKey(id)) {
                once(id, notice -> examine(pod, id, container, UNREPORTED, notice));
            }
        });
        scanExits(pod);
        Pod before = pods.beforeDeletion(pod);
        if (before != null) {
            scanExits(before);
        }
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        if (disruption != null) {
            once(pod.uid(), notice -> examine(pod, disruption));
        }
    }

    private void scanExits(Pod pod) {
        pod.containers().forEach((id, container) -> {
            ContainerExit exit = container.exit();
            if (exit != null) {
                once(id, notice -> hasRecord(pod, id) || examine(pod, id, container, exit, notice));
            }
        });
    }

    private void once(String key, Predicate<Notice> examination) {
        Notice notice = notices.computeIfAbsent(key, unused -> new Notice());
        notice.examination = notice.examination == null ? null : examination;
        notice.scan = scans;
    }

    private boolean hasRecord(Pod pod, String id) {
        return log.ofPod(pod.uid())
                .flatMap(each -> each.containers().stream())
                .anyMatch(each -> each.containerId().equals(id) && each.ended());
    }

    private boolean examine(Pod pod, String id, Pod.Container container, ContainerExit exit, Notice notice) {
        Instant time = evidence.endOf(id, container).orElse(TerminationLog.UNKNOWN_TIME);
        OomIncident oom = lastOom(pod, id, container.name(), exit, time);
        boolean isOom = Verdicts.isOom(exit, time, oom);
        boolean mayBeOom = exit.isOomKilled() || exit.code() == ContainerExit.SIGKILL;
        boolean hasWaited =
                now - notice.firstTime >= SETTLE_NANOS && (!mayBeOom || ticks - notice.firstTick >= TICKS_FOR_OOM);
        if (!hasWaited && !(isOom && oom != null) && !isOlder(time, SETTLED)) {
            return false;
        }
        boolean wasAskedToEnd = pod.lifecycle().isDeleted()
                || wasStopped(Objects.requireNonNullElse(pods.find(pod.uid()), pod), container);
        TerminationCause cause =
                isOom ? TerminationCause.OOM : wasAskedToEnd ? null : Verdicts.of(pod, container.name(), exit, time);
        boolean isUpdate = outdated.remove(id) && cause != TerminationCause.OOM && cause != TerminationCause.ERROR;
        if (cause != null && !isUpdate && !isForgotten(pod, time)) {
            recordExit(pod, id, container, time, cause, oom);
        }
        return true;
    }

    private @Nullable OomIncident lastOom(Pod pod, String id, String name, ContainerExit exit, Instant time) {
        List<OomIncident> ofPod =
                ooms.stream().filter(each -> each.podUid().equals(pod.uid())).toList();
        Predicate<String> isKnown =
                other -> pod.containers().containsKey(other) || notices.containsKey(other) || hasRecord(pod, other);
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
        record(end);
        if (earlier.isPresent()) {
            news.remove(end);
        }
    }

    /** True if the container was running when Kubernetes began to stop its pod. */
    private boolean wasStopped(Pod pod, Pod.Container container) {
        Lifecycle.Disruption disruption = pod.lifecycle().disruption();
        return disruption != null && new StoppedPod(pod, disruption, evidence).mayHaveStopped(container);
    }

    /** Returns false to wait until the containers have ended. */
    private boolean examine(Pod pod, Lifecycle.Disruption disruption) {
        String uid = pod.uid();
        if (!pod.info().hasEnded() && !pod.info().nothingRuns() && evidence.hasCgroup(uid)) {
            return false;
        }
        StoppedPod stopped = new StoppedPod(pod, disruption, evidence);
        Map<String, String> ids =
                stopped.containers(id -> hasRecord(pod, id) || (disruption.byKubelet() && wasReportedEarlier(id)));
        Instant time = stopped.time(ids.values());
        if (stopped.hadFinished()
                || isForgotten(pod, time)
                || log.ofPod(uid).anyMatch(each -> each.disruption() != null)) {
            return true;
        }
        List<EndedContainer> ended = ids.entrySet().stream()
                .map(each -> evidence.ended(
                        uid, each.getValue(), each.getKey(), pod.containers().get(each.getValue()), time, true))
                .toList();
        Shortage shortage =
                "memory".equals(disruption.resource()) ? evidence.shortage(uid, time, disruption.threshold()) : null;
        record(new Termination(
                time,
                pod.namespace(),
                pod.name(),
                uid,
                Verdicts.of(disruption),
                ended,
                null,
                disruption,
                shortage,
                evidence.timelines(uid, ended, time)));
        return true;
    }

    private boolean wasReportedEarlier(String id) {
        Notice notice = notices.get(id);
        return notice != null && notice.examination == null && notice.firstTick != ticks;
    }

    /** True if this agent or the previous one may have recorded the end already, and has dropped the record since. */
    private boolean isForgotten(Pod pod, Instant time) {
        return !time.isAfter(forgottenUntil)
                && (!evidence.wasWatching(time) || (isOlder(time, SETTLED) && !evidence.hasSeen(pod.uid())));
    }

    private boolean isOlder(Instant time, Duration age) {
        return time.isBefore(evidence.now().minus(age));
    }

    private void record(Termination end) {
        log.add(end, now);
        if (!isOlder(end.time(), NEWS)) {
            log.count(end, now);
            if (news.size() < TerminationLog.MAX_RECORDS) {
                news.add(end);
            }
        }
    }
}
