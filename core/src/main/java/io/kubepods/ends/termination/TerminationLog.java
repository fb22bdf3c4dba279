package io.kubepods.ends.termination;

import io.kubepods.model.FairShare;
import io.kubepods.model.Gap;
import io.kubepods.model.Gaps;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a limited number of terminations until three days after their pods are gone, and their counts until an hour after. */
public final class TerminationLog {
    public static final int MAX_RECORDS = 128;
    public static final int MAX_COUNTS = 500;

    /** An end without a time may be weeks old, so it counts as forgotten. */
    static final Instant UNKNOWN_TIME = Instant.EPOCH;

    public static final int MAX_OF_CONTAINER = 5;
    private static final int MAX_SLOW_DELETIONS = 32;
    private static final Duration RECENT = Duration.ofHours(1);

    /** From Friday evening until Monday. */
    private static final Duration RECORDS_KEPT = Duration.ofDays(3);

    /** Failing Jobs cannot push out an eviction, and a crash loop cannot push out another pod. */
    private static final FairShare<Kept<Termination>> FAIR_RECORDS = FairShare.<Kept<Termination>>byNamespace(
                    each -> each.value.namespace())
            .thenBy(each -> each.value.cause())
            .thenBy(each -> each.podUid);

    private static final FairShare<Kept<TerminationCount>> FAIR_COUNTS = FairShare.<Kept<TerminationCount>>byNamespace(
                    each -> each.value.key().namespace())
            .thenBy(each -> each.value.key().cause());

    /** Saved with the records. */
    final ScannedPods scanned = new ScannedPods();

    private final WallClock clock;
    /** Both have the newest first. */
    private final List<Kept<Termination>> records = new ArrayList<>();

    private final List<Kept<TerminationCount>> counts = new ArrayList<>();
    private final Gaps gaps = new Gaps();
    private @Nullable Exported exported;
    private Instant inheritedUntil = UNKNOWN_TIME;
    private long droppedCounts;
    private boolean isUnsaved;

    /**
     * @param forgottenUntil the time of the newest termination that was dropped, for versions that do not know {@code gaps}
     * @param gaps null in the state of such a version, like the rest
     * @param inheritedUntil the {@code forgottenUntil} that such a version has left
     */
    public record State(
            List<Termination> records,
            List<TerminationCount> counts,
            Instant forgottenUntil,
            @Nullable List<Gap> gaps,
            @Nullable Instant inheritedUntil,
            @Nullable Clock clock,
            @Nullable Instances instances) {
        public static final State EMPTY = new State(List.of(), List.of(), UNKNOWN_TIME, null, null, null, null);

        public State afterReboot() {
            return new State(records, counts, forgottenUntil, gaps, inheritedUntil, null, null);
        }
    }

    /** The same moment on CLOCK_MONOTONIC and the wall clock. */
    public record Clock(long nanos, long millis) {}

    public record Exported(List<TerminationCount> containers, List<TerminationCount> evictions) {}

    private static final class Kept<T> {
        T value;
        final String podUid;
        long podSeenAt;
        boolean isPodGone;

        Kept(T value, String podUid, long now) {
            this.value = value;
            this.podUid = podUid;
            podSeenAt = now;
        }
    }

    TerminationLog(WallClock clock) {
        this.clock = clock;
    }

    /** The newest first. */
    public List<Termination> all() {
        return values(records).toList();
    }

    /** Says whose records were dropped because the log was full. */
    public Gaps gaps() {
        return gaps;
    }

    public long droppedCounts() {
        return droppedCounts;
    }

    /** Returns the same lists until a count changes. */
    public Exported counts() {
        if (exported == null) {
            exported = new Exported(
                    values(counts)
                            .filter(each -> !each.key().container().isEmpty())
                            .toList(),
                    values(counts)
                            .filter(each -> each.key().container().isEmpty())
                            .toList());
        }
        return exported;
    }

    private static <T> Stream<T> values(List<Kept<T>> all) {
        return all.stream().map(each -> each.value);
    }

    Stream<Termination> ofPod(String uid) {
        return values(records).filter(each -> each.podUid().equals(uid));
    }

    boolean hasEnded(String uid, String containerId) {
        for (Kept<Termination> each : records) {
            if (each.podUid.equals(uid)
                    && each.value.containers().stream()
                            .anyMatch(container ->
                                    container.ended() && container.containerId().equals(containerId))) {
                return true;
            }
        }
        return false;
    }

    /** An end of this pod up to the returned time may have had a record that was dropped. */
    Instant forgottenUntil(Pod pod) {
        return gaps.all().stream()
                .filter(gap -> gap.includes(pod.namespace(), pod.name()))
                .map(Gap::until)
                .reduce(inheritedUntil, TerminationLog::later);
    }

    void add(Termination end, long now) {
        int at = 0;
        while (at < records.size() && isLater(records.get(at).value.time(), end.time())) {
            at++;
        }
        records.add(at, new Kept<>(end, end.podUid(), now));
        // The status shows only the last two instances of a container, so these ends cannot be found again.
        ofPod(end.podUid())
                .filter(each -> each.cause() == end.cause() && subjects(each).equals(subjects(end)))
                .skip(MAX_OF_CONTAINER)
                .toList()
                .forEach(this::remove);
        trimRecords();
        isUnsaved = true;
    }

    /** A known time in the future is from before the clock was set back, and so older than any new one. */
    private boolean isLater(Instant known, Instant time) {
        return known.isAfter(time) && !clock.isInFuture(known);
    }

    /** OOM kills that a container has survived must not push out its ends. */
    private static List<Map.Entry<String, Boolean>> subjects(Termination end) {
        return end.containers().stream()
                .map(each -> Map.entry(each.container(), each.ended()))
                .toList();
    }

    /**
     * Rollouts can bring any number of slow deletions. They have their own room, and their loss is no gap. Old records of deleted pods use only
     * free room, so that they never push out a recent one.
     */
    private void trimRecords() {
        List<Kept<Termination>> slow = new ArrayList<>();
        List<Kept<Termination>> old = new ArrayList<>();
        List<Kept<Termination>> recent = new ArrayList<>();
        for (Kept<Termination> each : records) {
            if (each.value.isSlowDeletion()) {
                slow.add(each);
            } else if (each.isPodGone && clock.isOlder(each.value.time(), RECENT)) {
                old.add(each);
            } else {
                recent.add(each);
            }
        }
        FAIR_RECORDS.trim(recent, MAX_RECORDS).forEach(this::drop);
        records.removeAll(FAIR_RECORDS.trim(slow, MAX_SLOW_DELETIONS));
        FAIR_RECORDS.trim(old, MAX_RECORDS - recent.size()).forEach(this::drop);
    }

    private void drop(Kept<Termination> record) {
        records.remove(record);
        gaps.add(record.value.namespace(), record.value.pod(), latestTime(record.value));
    }

    /** The next agent has only the pod's status, whose times may be later than the record's. */
    private static Instant latestTime(Termination end) {
        Stream<Instant> exits = end.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .flatMap(exit -> Stream.ofNullable(exit.finishedAt()));
        Stream<Instant> decision = Stream.ofNullable(end.disruption()).flatMap(each -> Stream.ofNullable(each.time()));
        return Stream.concat(exits, decision).reduce(end.time(), TerminationLog::later);
    }

    /** Notes what a new version of a pod says about its own records, and about those of the pods that it replaces. */
    void review(Pod pod, Instant now) {
        for (Kept<Termination> each : records) {
            Termination end = each.value;
            boolean isOwn = each.podUid.equals(pod.uid());
            List<String> accepted = isOwn ? pod.accepted() : end.acceptedIds();
            boolean becomesOver = end.isOver() == null
                    && (isOwn
                            ? pod.lifecycle().isDeleted() && Recovery.isOver(end, pod, now)
                            : Recovery.isReplacedBy(end, pod));
            if (becomesOver || !accepted.equals(end.acceptedIds())) {
                each.value = end.reviewed(accepted, becomesOver || end.isOver() != null);
                isUnsaved = true;
            }
        }
    }

    void remove(Termination end) {
        records.removeIf(each -> each.value.equals(end));
    }

    void count(Termination end, long now) {
        for (TerminationCount.Key key : TerminationCount.keys(end)) {
            TerminationCount before = values(counts)
                    .filter(each -> each.key().equals(key))
                    .findFirst()
                    .orElse(new TerminationCount(key, "", 0, Instant.EPOCH));
            counts.removeIf(each -> each.value.equals(before));
            Instant last = later(clock.inPast(before.last()), clock.inPast(end.time()));
            TerminationCount raised = new TerminationCount(key, end.podUid(), before.count() + 1, last);
            counts.add(0, new Kept<>(raised, end.podUid(), now));
        }
        trimCounts();
    }

    private void trimCounts() {
        droppedCounts += FAIR_COUNTS.trim(counts, MAX_COUNTS).size();
        exported = null;
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    /** An evicted pod can stay in the API for weeks. It keeps its record, but its series would only cost money. */
    void expire(Predicate<String> exists, Predicate<String> hasCgroup, long now) {
        isUnsaved |= expire(records, exists, end -> end.isSlowDeletion() ? RECENT : RECORDS_KEPT, now);
        boolean hasMoved = moveCountsToPast();
        if (expire(counts, hasCgroup, count -> RECENT, now) || hasMoved) {
            exported = null;
            isUnsaved = true;
        }
    }

    /** An alert on a time in the future would fire until the clock has caught up. */
    private boolean moveCountsToPast() {
        boolean hasMoved = false;
        for (int i = 0; i < counts.size(); i++) {
            TerminationCount count = counts.get(i).value;
            if (clock.isInFuture(count.last())) {
                counts.get(i).value =
                        new TerminationCount(count.key(), count.podUid(), count.count(), clock.inPast(count.last()));
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    private static <T> boolean expire(
            List<Kept<T>> all, Predicate<String> isPodThere, Function<T, Duration> keptFor, long now) {
        int before = all.size();
        for (int i = before - 1; i >= 0; i--) {
            Kept<T> each = all.get(i);
            each.isPodGone = !isPodThere.test(each.podUid);
            if (!each.isPodGone) {
                each.podSeenAt = now;
            } else if (now - each.podSeenAt > keptFor.apply(each.value).toNanos()) {
                all.remove(i);
            }
        }
        return all.size() < before;
    }

    public boolean isUnsaved() {
        return isUnsaved || scanned.isUnsaved();
    }

    public State save() {
        isUnsaved = false;
        List<Gap> saved = gaps.all();
        Instant forgottenUntil = saved.stream().map(Gap::until).reduce(inheritedUntil, TerminationLog::later);
        return new State(
                all(), values(counts).toList(), forgottenUntil, saved, inheritedUntil, clock.save(), scanned.save());
    }

    public void restore(State state, long now) {
        clock.restore(state.clock);
        scanned.restore(state.instances);
        inheritedUntil = Objects.requireNonNullElse(state.inheritedUntil, state.forgottenUntil);
        // An older version does not say whose records its full log has dropped.
        boolean hasUnknownGaps = state.gaps == null && state.records.size() >= MAX_RECORDS;
        gaps.restore(hasUnknownGaps ? List.of(new Gap(null, null, state.forgottenUntil)) : state.gaps);
        state.records.forEach(end -> records.add(new Kept<>(end, end.podUid(), now)));
        trimRecords();
        Set<TerminationCount.Key> keys = new HashSet<>();
        state.counts.stream()
                .filter(count -> count.count() > 0 && keys.add(count.key()))
                .forEach(count -> counts.add(new Kept<>(count, count.podUid(), now)));
        trimCounts();
    }
}
