package io.kubepods.termination;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a limited number of terminations and their counts, until an hour after their pods are gone. */
public final class TerminationLog {
    public static final int MAX_RECORDS = 128;
    public static final int MAX_COUNTS = 500;

    /** An end without a time may be weeks old, so it counts as forgotten. */
    static final Instant UNKNOWN_TIME = Instant.EPOCH;

    private static final int MAX_OF_CONTAINER = 5;
    private static final long KEPT_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Both have the newest first. */
    private final List<Kept<Termination>> records = new ArrayList<>();

    private final List<Kept<TerminationCount>> counts = new ArrayList<>();
    private @Nullable Exported exported;
    private Instant forgottenUntil = Instant.EPOCH;
    private boolean isUnsaved;

    /** @param forgottenUntil the time of the newest termination that was dropped, which the next agent must not take for a new one */
    public record State(List<Termination> records, List<TerminationCount> counts, Instant forgottenUntil) {
        public static final State EMPTY = new State(List.of(), List.of(), Instant.EPOCH);
    }

    public record Exported(List<TerminationCount> containers, List<TerminationCount> evictions) {}

    private static final class Kept<T> {
        final T value;
        final String podUid;
        long podSeenAt;

        Kept(T value, String podUid, long now) {
            this.value = value;
            this.podUid = podUid;
            podSeenAt = now;
        }
    }

    /** The newest first. */
    public List<Termination> all() {
        return values(records).toList();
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

    Instant forgottenUntil() {
        return forgottenUntil;
    }

    /** If there are too many, the most frequent cause loses its oldest record. So failing Jobs cannot push out an eviction. */
    void add(Termination end, long now) {
        records.add(0, new Kept<>(end, end.podUid(), now));
        records.sort(Comparator.comparing(each -> each.value.time(), Comparator.reverseOrder()));
        ofPod(end.podUid())
                .filter(each -> each.cause() == end.cause() && names(each).equals(names(end)))
                .skip(MAX_OF_CONTAINER)
                .toList()
                .forEach(this::forget);
        if (records.size() > MAX_RECORDS) {
            List<Termination> most = Collections.max(
                    values(records)
                            .collect(Collectors.groupingBy(Termination::cause))
                            .values(),
                    Comparator.comparingInt(List::size));
            forget(most.get(most.size() - 1));
        }
        isUnsaved = true;
    }

    private static List<String> names(Termination end) {
        return end.containers().stream().map(EndedContainer::container).toList();
    }

    private void forget(Termination end) {
        remove(end);
        forgottenUntil = later(forgottenUntil, end.time());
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
            TerminationCount raised =
                    new TerminationCount(key, end.podUid(), before.count() + 1, later(before.last(), end.time()));
            counts.add(0, new Kept<>(raised, end.podUid(), now));
        }
        counts.subList(Math.min(MAX_COUNTS, counts.size()), counts.size()).clear();
        exported = null;
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    /** An evicted pod can stay in the API for weeks. It keeps its record, but its series would only cost money. */
    void expire(Predicate<String> exists, Predicate<String> hasCgroup, long now) {
        isUnsaved |= expire(records, exists, now);
        if (expire(counts, hasCgroup, now)) {
            exported = null;
            isUnsaved = true;
        }
    }

    private static <T> boolean expire(List<Kept<T>> all, Predicate<String> isPodThere, long now) {
        int before = all.size();
        for (int i = before - 1; i >= 0; i--) {
            Kept<T> each = all.get(i);
            if (isPodThere.test(each.podUid)) {
                each.podSeenAt = now;
            } else if (now - each.podSeenAt > KEPT_NANOS) {
                all.remove(i);
            }
        }
        return all.size() < before;
    }

    public boolean isUnsaved() {
        return isUnsaved;
    }

    public State save() {
        isUnsaved = false;
        return new State(all(), values(counts).toList(), forgottenUntil);
    }

    public void restore(State state, long now) {
        forgottenUntil = state.forgottenUntil;
        state.records.stream().limit(MAX_RECORDS).forEach(end -> records.add(new Kept<>(end, end.podUid(), now)));
        Set<TerminationCount.Key> keys = new HashSet<>();
        state.counts.stream()
                .filter(count -> count.count() > 0 && keys.add(count.key()))
                .limit(MAX_COUNTS)
                .forEach(count -> counts.add(new Kept<>(count, count.podUid(), now)));
        exported = null;
    }
}
