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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    /** The times of the API are rounded, and come from several machines. */
    private static final Duration INEXACT = Duration.ofSeconds(3);

    /** Such an end may be weeks old, so it counts as forgotten. */
    private static final Instant UNKNOWN_TIME = Instant.EPOCH;

    /** The status never shows the end of a container that the kubelet removes too early (seen with 1.36). */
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
            scanned = pods.all().stream().filter(this::isHere).collect(Collectors.toMap(Pod::uid, pod -> pod));
            scanned.forEach((uid, pod) -> scan(pod, before.getOrDefault(uid, pod)));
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
        Instant time = endOf(id, container).orElse(UNKNOWN_TIME);
        OomIncident oom = ooms.stream()
                .filter(each ->
                        each.podUid().equals(pod.uid()) && Verdicts.isIn(each, id, container.name(), exit, time))
                .findFirst()
                .orElse(null);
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
        if (cause != null && !isForgotten(time)) {
            recordExit(pod, id, container, time, cause, oom);
        }
        return true;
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
                .filter(finishedAt.plus(INEXACT)::isAfter)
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
        ContainerExit exit = container.exit();
        boolean hasInitialized = exit != null && exit.code() == 0 && Verdicts.isInit(pod, container.name());
        return disruption != null && !hasInitialized && !Verdicts.hasEndedBy(container, earliestStop(pod, disruption));
    }

    private Optional<Instant> endOf(String id, Pod.@Nullable Container status) {
        return Optional.ofNullable(status)
                .map(Pod.Container::exit)
                .map(ContainerExit::finishedAt)
                .or(() -> evidence.removedAt(id));
    }

    /** The kubelet reports its own decision up to a grace period after the first container has ended. */
    private Instant earliestStop(Pod pod, Lifecycle.Disruption disruption) {
        return time(pod, disruption).minus(disruption.byKubelet() ? SETTLED : INEXACT);
    }

    private Instant time(Pod pod, Lifecycle.Disruption disruption) {
        return Optional.ofNullable(disruption.time())
                .or(pod::lastExit)
                .orElse(evidence.hasSeen(pod.uid()) ? evidence.now() : UNKNOWN_TIME);
    }

    /** Returns false to wait until the containers have ended. */
    private boolean examine(Pod pod, Lifecycle.Disruption disruption) {
        String uid = pod.uid();
        if (!pod.info().hasEnded() && !pod.info().nothingRuns() && evidence.hasCgroup(uid)) {
            return false;
        }
        Map<String, String> names = stoppedContainers(pod, disruption);
        Instant time = names.keySet().stream()
                .flatMap(id -> endOf(id, pod.containers().get(id)).stream())
                .reduce(time(pod, disruption), (a, b) -> a.isBefore(b) ? a : b);
        TerminationCause cause = Verdicts.of(disruption);
        boolean drainsFinishedJob = cause == TerminationCause.DRAINED && Verdicts.isDone(pod, time.minus(INEXACT));
        if (drainsFinishedJob || isForgotten(time) || log.ofPod(uid).anyMatch(each -> each.disruption() != null)) {
            return true;
        }
        List<EndedContainer> ended = names.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(each -> evidence.ended(
                        uid, each.getKey(), each.getValue(), pod.containers().get(each.getKey()), time, true))
                .toList();
        Shortage shortage =
                "memory".equals(disruption.resource()) ? evidence.shortage(uid, time, disruption.threshold()) : null;
        record(new Termination(
                time,
                pod.namespace(),
                pod.name(),
                uid,
                cause,
                ended,
                null,
                disruption,
                shortage,
                evidence.timelines(uid, ended, time)));
        return true;
    }

    /** Their names by id. The kubelet removes the containers of an evicted pod at once, and the status loses their ids. */
    private Map<String, String> stoppedContainers(Pod pod, Lifecycle.Disruption disruption) {
        Map<String, String> names = evidence.containersSince(pod.uid(), earliestStop(pod, disruption));
        pod.containers()
                .forEach((id, container) ->
                        names.compute(id, (key, name) -> wasStopped(pod, container) ? container.name() : null));
        names.keySet().removeIf(id -> hasRecord(pod, id));
        return names;
    }

    /** True if this agent or the previous one may have recorded the end already, and has dropped the record since. */
    private boolean isForgotten(Instant time) {
        return !time.isAfter(forgottenUntil) && (!evidence.wasWatching(time) || isOlder(time, SETTLED));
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
