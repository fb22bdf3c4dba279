package io.kubepods.agent.stress;

import io.kubepods.oom.series.DelayedCount;
import io.kubepods.oom.series.ScrapedOoms;
import io.kubepods.oom.series.SeriesKey;
import io.kubepods.sampler.NodeSampler;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Adds up all OOMs that the series of kubepods_ooms_total have counted, also in series that have ended, and across restarts. */
final class CountedOoms {
    /** The OOMs of ended series. */
    private long ended;

    private Map<SeriesKey, Long> lastCounts = Map.of();
    private long waiting;

    /** The value of {@link #ended} for each state that the agent may have saved. With a full disk, the next one gets an old state. */
    private final Map<Integer, Long> endedByState = new HashMap<>();

    /** Call after each tick. */
    void follow(NodeSampler sampler) {
        ScrapedOoms.Saved state = sampler.scrapedOoms(ScrapedOoms::save);
        Map<SeriesKey, Long> counts = counts(state);
        lastCounts.forEach((key, count) -> ended += counts.containsKey(key) ? 0 : count);
        lastCounts = counts;
        waiting = state.uncounted().size();
        endedByState.put(state.hashCode(), ended);
    }

    /** Call after a new agent has read its state, and before its first tick. */
    void followRestart(NodeSampler sampler) {
        ScrapedOoms.Saved state = sampler.scrapedOoms(ScrapedOoms::save);
        ended = Objects.requireNonNull(endedByState.get(state.hashCode()), "no agent had the restored state");
        endedByState.clear();
        lastCounts = counts(state);
        follow(sampler);
    }

    private static Map<SeriesKey, Long> counts(ScrapedOoms.Saved state) {
        return state.series().stream().collect(Collectors.toMap(DelayedCount.Saved::key, DelayedCount.Saved::count));
    }

    long total() {
        return ended
                + waiting
                + lastCounts.values().stream().mapToLong(Long::longValue).sum();
    }
}
