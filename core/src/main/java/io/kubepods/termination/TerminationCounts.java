package io.kubepods.termination;

import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The exported counters of terminations. They never depend on which records are still kept. */
final class TerminationCounts {
    /** How long a series outlives its pod's cgroup. An evicted pod can stay for weeks, and its series costs money. */
    private static final Duration KEPT_WITHOUT_CGROUP = Duration.ofHours(1);

    private static final FairShare<Kept<TerminationSeries>> FAIR = FairShare.<Kept<TerminationSeries>>byNamespace(
                    each -> each.value.key.namespace())
            .thenBy(each -> each.value.key.cause());

    private final WallClock clock;

    /** The newest first. */
    private final List<Kept<TerminationSeries>> all = new ArrayList<>();

    private TerminationLog.@Nullable Exported exported; // cached; null after a change
    private boolean isRestored;
    private long droppedSeries;

    TerminationCounts(WallClock clock) {
        this.clock = clock;
    }

    TerminationLog.Exported exported() {
        if (exported == null) {
            List<TerminationCount> counts = save();
            exported = new TerminationLog.Exported(
                    counts.stream().filter(each -> !each.key().isEviction()).toList(),
                    counts.stream().filter(each -> each.key().isEviction()).toList());
        }
        return exported;
    }

    void markScraped(boolean hasContainers, boolean hasEvictions) {
        Kept.values(all)
                .filter(each -> each.key.isEviction() ? hasEvictions : hasContainers)
                .forEach(TerminationSeries::markScraped);
    }

    long dropped() {
        return droppedSeries;
    }

    /** Raises the counters of a termination, and moves their series to the front. */
    void add(Termination termination, long now) {
        // Without a saved state, it is not known which terminations the previous agent has counted.
        boolean mayBeScraped = !isRestored && !clock.wasRunning(termination.time());
        for (TerminationCount.Key key : TerminationCount.keys(termination)) {
            TerminationSeries series = Kept.values(all)
                    .filter(each -> each.key.equals(key))
                    .findFirst()
                    .orElseGet(() -> new TerminationSeries(key));
            series.add(termination, mayBeScraped, clock);
            all.removeIf(each -> each.value.key.equals(key));
            all.addFirst(new Kept<>(series, now));
        }
        trim();
    }

    /** Follows a pod that is orphaned or adopted. Returns true if a count has changed. */
    boolean updateWorkload(Pod pod) {
        boolean hasChanged = false;
        for (Kept<TerminationSeries> each : all) {
            hasChanged |= each.value.followWorkload(pod);
        }
        return invalidateIf(hasChanged);
    }

    private void trim() {
        droppedSeries += FAIR.trim(all, TerminationLog.MAX_COUNTS).size();
        exported = null;
    }

    /** Lets the exported values follow the counts. Returns true if one has changed. */
    boolean tick() {
        boolean hasChanged = false;
        for (int i = 0; i < all.size(); i++) {
            hasChanged |= all.get(i).value.tick(clock);
        }
        return invalidateIf(hasChanged);
    }

    /** Removes the series whose pods have had no cgroup for an hour. Returns true if there was one. */
    boolean expire(Predicate<String> hasCgroup, long now) {
        int sizeBefore = all.size();
        for (int i = all.size() - 1; i >= 0; i--) {
            Kept<TerminationSeries> each = all.get(i);
            if (each.hasExpired(hasCgroup.test(each.value.podUid()), KEPT_WITHOUT_CGROUP, now)) {
                all.remove(i);
            }
        }
        return invalidateIf(all.size() < sizeBefore);
    }

    private boolean invalidateIf(boolean hasChanged) {
        exported = hasChanged ? null : exported;
        return hasChanged;
    }

    List<TerminationCount> save() {
        return Kept.values(all).map(TerminationSeries::toCount).toList();
    }

    void restore(List<TerminationCount> saved, long now) {
        isRestored = true;
        Set<TerminationCount.Key> keys = new HashSet<>();
        saved.stream()
                .filter(count -> keys.add(count.key()))
                .forEach(count -> all.add(new Kept<>(new TerminationSeries(count), now)));
        trim();
    }
}
