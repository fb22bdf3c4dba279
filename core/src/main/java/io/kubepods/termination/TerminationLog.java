package io.kubepods.termination;

import io.kubepods.model.FairShare;
import io.kubepods.model.Gap;
import io.kubepods.model.Gaps;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.oom.incident.OomIncident;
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
 * Keeps a limited number of terminations until three days after their pods are gone. An OOM kill that would be dropped
 * only loses its timelines (its graphs) and measurements, while it fits into the room for 100 kills. It is then an
 * <i>older kill</i>. Other records are <i>detailed</i>. A <i>gap</i> says whose records were dropped, and until when.
 */
public final class TerminationLog {
    public static final int MAX_RECORDS = 128; // detailed records, without slow deletions
    public static final int MAX_COUNTS = 500; // exported series
    private static final int MAX_KILLS = 100;

    /** The time of a termination that has none. It may be weeks old, so it counts as recorded and dropped. */
    static final Instant UNKNOWN_TIME = Instant.EPOCH;

    /** The highest number of detailed records for one container and cause. */
    public static final int MAX_OF_CONTAINER = 5;

    private static final int MAX_SLOW_DELETIONS = 32;
    private static final Duration RECENT = Duration.ofHours(1); // also how long slow deletions outlive their pods

    /** How long a record outlives its pod: from Friday evening until Monday. */
    private static final Duration RECORDS_KEPT = Duration.ofDays(3);

    /** Chooses the records to drop. Failing Jobs cannot push out an eviction, nor a crash loop another pod. */
    private static final FairShare<Kept<Termination>> FAIR_RECORDS = FairShare.<Kept<Termination>>byNamespace(
                    each -> each.value.namespace())
            .thenBy(each -> each.value.cause())
            .thenBy(each -> each.value.podUid());

    private static final Comparator<Termination> ORDER =
            Comparator.comparing(Termination::time).thenComparing(each -> Objects.requireNonNull(each.id()));

    /** What {@link TerminationDetector} knows of the pods. It is here because it is saved with the records. */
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

    /** The log in the state file. {@code olderKills} are the records that have lost their timelines. */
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

        /** Removes the kills' positions in the kernel log. After a reboot, a new kill could have the same position. */
        private static List<Termination> afterReboot(List<Termination> terminations) {
            return terminations.stream()
                    .map(each -> each.oom() == null
                            ? each
                            : each.toBuilder().oom(each.oom().afterReboot()).build())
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

    /** Returns all records, the newest first. */
    public List<Termination> all() {
        return Kept.values(records).toList();
    }

    /** Returns the records without the older kills, which have lost their timelines. */
    public List<Termination> detailed() {
        return Kept.values(records).filter(this::isDetailed).toList();
    }

    private boolean isDetailed(Termination termination) {
        return !olderKills.contains(termination.id());
    }

    /** True if this agent, and not an earlier one, has made the record. Always false for an older kill. */
    boolean isNew(Termination termination) {
        return isDetailed(termination) && Objects.requireNonNull(termination.id()) > lastRestoredId;
    }

    /** The records of the kills that the OOM ledger has counted, the newest first. */
    public List<Termination> kills() {
        return Kept.values(records).filter(Termination::isCountedKill).toList();
    }

    /** What the kernel says about the {@link #kills}. */
    public List<OomIncident> incidents() {
        return kills().stream().map(kill -> Objects.requireNonNull(kill.oom())).toList();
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

    /** True if a record says that this instance of a container has terminated. */
    boolean hasTermination(String uid, String containerId) {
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

    /** Returns the time up to which a termination of this pod may have had a record that was dropped. */
    Instant forgottenUntil(Pod pod) {
        return gaps.all().stream()
                .filter(gap -> gap.includes(pod.namespace(), pod.name()))
                .map(Gap::until)
                .reduce(UNKNOWN_TIME, TerminationLog::later);
    }

    /** Adds a record and returns it with its id. If it already has an id, it replaces its earlier version. */
    Termination put(Termination termination, long now) {
        Termination added = insert(withClockStep(termination), now);
        // The status shows only a container's last two instances, so its older records can go without a gap.
        records.stream()
                .filter(each -> hasSamePodCauseAndContainers(each.value, added) && isDetailed(each.value))
                .skip(MAX_OF_CONTAINER)
                .toList()
                .forEach(this::retire);
        trimRecords();
        return added;
    }

    /** Adds the last step of the clock to a termination from before that step, whose record or time is new. */
    private Termination withClockStep(Termination termination) {
        boolean isKnown = termination.clockStepMillis() != null
                || Kept.values(records)
                        .anyMatch(each -> Objects.equals(each.id(), termination.id())
                                && each.time().equals(termination.time()));
        return isKnown ? termination : termination.afterClockStep(clock.stepMillisSince(termination.time()));
    }

    void noteClockStep(long millis) {
        updateAll(termination -> termination.afterClockStep(millis));
    }

    private Termination insert(Termination termination, long now) {
        Termination added = withId(termination);
        records.removeIf(each -> Objects.equals(each.value.id(), added.id()));
        int index = 0;
        while (index < records.size() && isLater(records.get(index).value, added)) {
            index++;
        }
        records.add(index, new Kept<>(isDetailed(added) ? added : added.withoutTimelines(), now));
        markChanged();
        return added;
    }

    /** Returns the record with an id. Ids rise with the clock, so the next agent repeats no dropped record's id. */
    private Termination withId(Termination termination) {
        if (termination.id() != null) {
            return termination;
        }
        lastId = Math.max(lastId + 1, clock.now().toEpochMilli());
        return termination.toBuilder().id(lastId).build();
    }

    /** Applies a change to all records. The change must keep a record's time and id. */
    void updateAll(UnaryOperator<Termination> change) {
        for (Kept<Termination> each : records) {
            Termination next = change.apply(each.value);
            if (!next.equals(each.value)) {
                each.value = next;
                markChanged();
            }
        }
    }

    /** Updates the records and the counts with a new version of a pod. */
    void review(Pod pod) {
        updateAll(termination -> Recovery.review(termination, pod, clock.now()));
        isUnsaved |= counts.updateWorkload(pod);
    }

    private void markChanged() {
        generation++;
        isUnsaved = true;
    }

    private static boolean hasSamePodCauseAndContainers(Termination one, Termination other) {
        return one.podUid().equals(other.podUid())
                && one.cause() == other.cause()
                && containerOutcomes(one).equals(containerOutcomes(other));
    }

    /** True if the known record is the newer one. A time in the future is old: the clock was set back since. */
    private boolean isLater(Termination known, Termination added) {
        return ORDER.compare(known, added) > 0 && !(clock.hasTicked() && clock.isInFuture(known.time()));
    }

    /** Returns each container's name, and whether it terminated. So survived kills cannot push out terminations. */
    private static List<Map.Entry<String, Boolean>> containerOutcomes(Termination termination) {
        return termination.containers().stream()
                .map(each -> Map.entry(each.container(), each.ended()))
                .toList();
    }

    /**
     * Drops the records for which there is no room. Rollouts can bring any number of slow deletions, so those have
     * their own room, and their loss is no gap. Old records of deleted pods use only the room that recent ones leave.
     */
    private void trimRecords() {
        List<Kept<Termination>> slowDeletions = new ArrayList<>();
        List<Kept<Termination>> old = new ArrayList<>();
        List<Kept<Termination>> recent = new ArrayList<>();
        for (Kept<Termination> each : records) {
            if (!isDetailed(each.value)) {
                continue;
            }
            if (each.value.isSlowDeletion()) {
                slowDeletions.add(each);
            } else if (each.isPodGone && clock.isOlder(each.value.time(), RECENT)) {
                old.add(each);
            } else {
                recent.add(each);
            }
        }
        FAIR_RECORDS.trim(recent, MAX_RECORDS).forEach(this::retireWithGap);
        records.removeAll(FAIR_RECORDS.trim(slowDeletions, MAX_SLOW_DELETIONS));
        FAIR_RECORDS.trim(old, MAX_RECORDS - recent.size()).forEach(this::retireWithGap);
        trimOlderKills();
    }

    /** Removes the older kills that get no place in a {@link FairShare} of 100 kills, and notes their gaps. */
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

    /** Removes a record. A counted OOM kill only loses its timelines and measurements. */
    private void retire(Kept<Termination> record) {
        if (record.value.isCountedKill()) {
            record.value = record.value.withoutTimelines();
            olderKills.add(record.value.id());
        } else {
            records.remove(record);
        }
    }

    private void retireWithGap(Kept<Termination> record) {
        retire(record);
        gaps.add(record.value.namespace(), record.value.pod(), latestTime(record.value));
    }

    /** Returns the latest time in a record. The next agent compares the gap with the times in the pod's status. */
    private static Instant latestTime(Termination termination) {
        Stream<Instant> exits = termination.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .flatMap(exit -> Stream.ofNullable(exit.finishedAt()));
        Stream<Instant> decision =
                Stream.ofNullable(termination.disruption()).flatMap(each -> Stream.ofNullable(each.time()));
        return Stream.concat(exits, decision).reduce(termination.time(), TerminationLog::later);
    }

    void count(Termination termination, long now) {
        counts.add(termination, now);
    }

    static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    /** Retires the records, and removes the series, whose pods have been gone for too long. */
    void expire(Predicate<String> podExists, Predicate<String> hasCgroup, long now) {
        for (int i = records.size() - 1; i >= 0; i--) {
            Kept<Termination> each = records.get(i);
            Duration keptFor = each.value.isSlowDeletion() ? RECENT : RECORDS_KEPT;
            if (isDetailed(each.value) && each.hasExpired(podExists.test(each.value.podUid()), keptFor, now)) {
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
                Kept.values(records).filter(each -> !isDetailed(each)).toList();
        return new State(detailed(), older, counts.save(), gaps.all(), clock.save(), scanned.save());
    }

    /** Continues a saved log. Call before the OOM ledger is restored. */
    public void restore(State state, long now) {
        clock.restore(state.clock);
        scanned.restore(state.instances);
        gaps.restore(state.gaps);
        lastId = Stream.concat(state.records.stream(), state.olderKills.stream())
                .map(each -> Objects.requireNonNull(each.id()))
                .reduce(0L, Math::max);
        state.records.forEach(termination -> records.add(new Kept<>(termination, now)));
        state.olderKills.forEach(
                termination -> olderKills.add(insert(termination, now).id()));
        lastRestoredId = lastId;
        trimRecords();
        counts.restore(state.counts, now);
        generation++;
    }
}
