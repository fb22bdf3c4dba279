package io.kubepods.termination;

import io.kubepods.oom.OomIncident;
import io.kubepods.model.FairShare;
import io.kubepods.model.Gap;
import io.kubepods.model.Gaps;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a limited number of terminations until three days after their pods are gone. An OOM kill that would be dropped only loses its timelines, as
 * long as it is among the last 100 kills.
 */
public final class TerminationLog {
    public static final int MAX_RECORDS = 128;
    public static final int MAX_COUNTS = 500;
    private static final int MAX_KILLS = 100;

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
            .thenBy(each -> each.value.podUid());

    private static final Comparator<Termination> ORDER =
            Comparator.comparing(Termination::time).thenComparing(end -> Objects.requireNonNull(end.id()));

    /** Saved with the records. */
    final ScannedPods scanned = new ScannedPods();

    private final WallClock clock;
    /** The newest first. */
    private final List<Kept<Termination>> records = new ArrayList<>();

    /** The ids of the records that have lost their timelines. */
    private final Set<@Nullable Long> olderKills = new HashSet<>();

    private final TerminationCounts counts;
    private final Gaps gaps = new Gaps();
    private final Gaps gapsOfKills = new Gaps();
    private long lastId;
    private long lastRestoredId;
    private long generation;
    private boolean isUnsaved;

    /** @param olderKills the records that have lost their timelines */
    public record State(
            List<Termination> records,
            List<Termination> olderKills,
            List<TerminationCount> counts,
            List<Gap> gaps,
            @Nullable Clock clock,
            @Nullable Instances instances) {
        public static final State EMPTY = new State(List.of(), List.of(), List.of(), List.of(), null, null);

        public State afterReboot() {
            return new State(afterReboot(records), afterReboot(olderKills), counts, gaps, null, null);
        }

        /** The kernel log's numbers start again after a reboot, so a new kill could look like a recorded one. */
        private static List<Termination> afterReboot(List<Termination> ends) {
            return ends.stream()
                    .map(end -> end.oom() == null
                            ? end
                            : end.toBuilder().oom(end.oom().afterReboot()).build())
                    .toList();
        }
    }

    /** The same moment on CLOCK_MONOTONIC and the wall clock. */
    public record Clock(long nanos, long millis) {}

    public record Exported(List<TerminationCount> containers, List<TerminationCount> evictions) {}

    TerminationLog(WallClock clock) {
        this.clock = clock;
        counts = new TerminationCounts(clock);
    }

    /** The newest first. */
    public List<Termination> all() {
        return Kept.values(records).toList();
    }

    /** Leaves out the older kills, which have lost their timelines. */
    public List<Termination> detailed() {
        return Kept.values(records).filter(this::isDetailed).toList();
    }

    private boolean isDetailed(Termination end) {
        return !olderKills.contains(end.id());
    }

    /** True if this agent has made the record, and not an earlier one. */
    boolean isNew(Termination end) {
        return isDetailed(end) && Objects.requireNonNull(end.id()) > lastRestoredId;
    }

    /** The records of the kills that the OOM ledger has counted, the newest first. */
    public List<Termination> kills() {
        return Kept.values(records).filter(Termination::isCountedKill).toList();
    }

    /** What the kernel says about the {@link #kills}. */
    public List<OomIncident> incidents() {
        return kills().stream().map(end -> Objects.requireNonNull(end.oom())).toList();
    }

    /** Says whose kills have no record any more. */
    public Gaps gapsOfKills() {
        return gapsOfKills;
    }

    /** A number that changes whenever a record is added or updated. */
    public long generation() {
        return generation;
    }

    /** Says whose {@link #detailed} records were dropped because the log was full. */
    public Gaps gaps() {
        return gaps;
    }

    public long droppedCounts() {
        return counts.dropped();
    }

    /** Returns the same lists until a count changes. */
    public Exported counts() {
        return counts.exported();
    }

    /** Notes that a scrape gets one or both lists of the {@link #counts}. */
    public void markScraped(boolean hasContainers, boolean hasEvictions) {
        counts.markScraped(hasContainers, hasEvictions);
    }

    void tickCounts() {
        isUnsaved |= counts.tick();
    }

    Stream<Termination> ofPod(String uid) {
        return Kept.values(records).filter(each -> each.podUid().equals(uid));
    }

    boolean hasEnded(String uid, String containerId) {
        for (Kept<Termination> each : records) {
            if (each.value.podUid().equals(uid)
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
                .reduce(UNKNOWN_TIME, TerminationLog::later);
    }

    /** Adds a record and returns it with its id. If it already has an id, it replaces its earlier version. */
    Termination put(Termination end, long now) {
        Termination added = insert(withClockStep(end), now);
        // The status shows only the last two instances of a container, so these ends cannot be found again.
        records.stream()
                .filter(each -> isAlike(each.value, added) && isDetailed(each.value))
                .skip(MAX_OF_CONTAINER)
                .toList()
                .forEach(this::retire);
        trimRecords();
        return added;
    }

    /** Adds the last step of the clock to a termination from before that step, whose record or time is new. */
    private Termination withClockStep(Termination end) {
        boolean isKnown = end.clockStepMillis() != null
                || Kept.values(records)
                        .anyMatch(each -> Objects.equals(each.id(), end.id())
                                && each.time().equals(end.time()));
        return isKnown ? end : end.afterClockStep(clock.jumpSince(end.time()));
    }

    void noteClockStep(long millis) {
        updateAll(end -> end.afterClockStep(millis));
    }

    private Termination insert(Termination end, long now) {
        Termination added = withId(end);
        records.removeIf(each -> Objects.equals(each.value.id(), added.id()));
        int at = 0;
        while (at < records.size() && isLater(records.get(at).value, added)) {
            at++;
        }
        records.add(at, new Kept<>(isDetailed(added) ? added : added.withoutTimelines(), now));
        changed();
        return added;
    }

    /** Ids rise with the clock, so that the next agent does not repeat that of a dropped record. */
    private Termination withId(Termination end) {
        if (end.id() != null) {
            return end;
        }
        lastId = Math.max(lastId + 1, clock.now().toEpochMilli());
        return end.toBuilder().id(lastId).build();
    }

    /** @param change must keep a record's time and id */
    void updateAll(UnaryOperator<Termination> change) {
        for (Kept<Termination> each : records) {
            Termination next = change.apply(each.value);
            if (!next.equals(each.value)) {
                each.value = next;
                changed();
            }
        }
    }

    /** Updates the records and the counts with a new version of a pod. */
    void review(Pod pod) {
        updateAll(end -> Recovery.review(end, pod, clock.now()));
        isUnsaved |= counts.updateWorkload(pod);
    }

    private void changed() {
        generation++;
        isUnsaved = true;
    }

    private static boolean isAlike(Termination one, Termination other) {
        return one.podUid().equals(other.podUid())
                && one.cause() == other.cause()
                && subjects(one).equals(subjects(other));
    }

    /** A known time in the future is from before the clock was set back, and so older than any new one. */
    private boolean isLater(Termination known, Termination added) {
        return ORDER.compare(known, added) > 0 && !(clock.hasTicked() && clock.isInFuture(known.time()));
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
            if (!isDetailed(each.value)) {
                continue;
            }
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
        trimOlderKills();
    }

    private void trimOlderKills() {
        List<Kept<Termination>> kills = new ArrayList<>(records);
        kills.removeIf(each -> !each.value.isCountedKill());
        for (Kept<Termination> each : FAIR_RECORDS.trim(kills, MAX_KILLS)) {
            if (olderKills.remove(each.value.id())) {
                records.remove(each);
                gapsOfKills.add(each.value.namespace(), each.value.pod(), each.value.time());
            }
        }
    }

    private void retire(Kept<Termination> record) {
        if (record.value.isCountedKill()) {
            record.value = record.value.withoutTimelines();
            olderKills.add(record.value.id());
        } else {
            records.remove(record);
        }
    }

    private void drop(Kept<Termination> record) {
        retire(record);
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

    void count(Termination end, long now) {
        counts.add(end, now);
    }

    static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    void expire(Predicate<String> exists, Predicate<String> hasCgroup, long now) {
        for (int i = records.size() - 1; i >= 0; i--) {
            Kept<Termination> each = records.get(i);
            Duration keptFor = each.value.isSlowDeletion() ? RECENT : RECORDS_KEPT;
            if (isDetailed(each.value) && each.hasExpired(exists.test(each.value.podUid()), keptFor, now)) {
                retire(each);
                isUnsaved = true;
            }
        }
        isUnsaved |= counts.expire(hasCgroup, now);
    }

    public boolean isUnsaved() {
        return isUnsaved || scanned.isUnsaved();
    }

    public State save() {
        isUnsaved = false;
        List<Termination> older =
                Kept.values(records).filter(end -> !isDetailed(end)).toList();
        return new State(detailed(), older, counts.save(), gaps.all(), clock.save(), scanned.save());
    }

    /** Call before the OOM ledger is restored. */
    public void restore(State state, long now) {
        clock.restore(state.clock);
        scanned.restore(state.instances);
        gaps.restore(state.gaps);
        lastId = Stream.concat(state.records.stream(), state.olderKills.stream())
                .map(end -> Objects.requireNonNull(end.id()))
                .reduce(0L, Math::max);
        state.records.forEach(end -> records.add(new Kept<>(end, now)));
        state.olderKills.forEach(end -> olderKills.add(insert(end, now).id()));
        lastRestoredId = lastId;
        trimRecords();
        counts.restore(state.counts, now);
        generation++;
    }
}
