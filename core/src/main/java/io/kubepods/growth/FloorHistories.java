package io.kubepods.growth;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Makes the histories of a node's containers, and continues those that the previous agent has saved. */
public final class FloorHistories {
    /** By then, every container that still exists has been read. */
    private static final long KEEP_NANOS = 600_000_000_000L;

    private final TrendFinder finder = new TrendFinder();
    private Map<String, String> restored = new HashMap<>();
    private long savedAt;
    private long restoredAt;

    /**
     * @param millis the wall clock when it was saved
     * @param histories by the container's id, which is new after each restart of the container
     */
    public record State(long millis, Map<String, String> histories) {}

    /** @param now {@link System#nanoTime()}, like all other times in nanoseconds */
    public FloorHistory open(String containerId, long now) {
        FloorHistory history = new FloorHistory(finder, now);
        String saved = restored.remove(containerId);
        try {
            if (saved != null) {
                history.restore(Base64.getDecoder().decode(saved), savedAt);
            }
        } catch (IllegalArgumentException e) {
            // A damaged history starts anew.
        }
        return history;
    }

    /** Call before the first {@link #open}. */
    public void restore(State state, long now, long wallMillis) {
        restored = new HashMap<>(state.histories);
        restoredAt = now;
        savedAt = now - 1_000_000 * Math.max(0, wallMillis - state.millis);
    }

    public State save(Map<String, FloorHistory> byContainerId, long now, long wallMillis) {
        if (now - restoredAt > KEEP_NANOS) {
            restored = new HashMap<>();
        }
        Map<String, String> histories = new HashMap<>();
        byContainerId.forEach(
                (id, history) -> histories.put(id, Base64.getEncoder().encodeToString(history.save(now))));
        return new State(wallMillis, histories);
    }
}
