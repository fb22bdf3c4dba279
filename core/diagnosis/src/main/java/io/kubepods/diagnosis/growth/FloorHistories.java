package io.kubepods.diagnosis.growth;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Makes the histories of a node's containers, and continues those that the previous agent has saved. */
public final class FloorHistories {
    private final TrendFinder finder = new TrendFinder();
    private Map<String, String> restored = new HashMap<>();

    /** @param histories by the container's id, which is new after each restart of the container */
    public record State(Map<String, String> histories) {}

    /** @param now {@link System#nanoTime()} */
    public FloorHistory open(String containerId, long now) {
        FloorHistory history = new FloorHistory(finder, now);
        String saved = restored.remove(containerId);
        try {
            if (saved != null) {
                history.restore(Base64.getDecoder().decode(saved), now);
            }
        } catch (IllegalArgumentException _) {
            // A damaged history starts empty.
        }
        return history;
    }

    /** Call before the first {@link #open}. */
    public void restore(State state) {
        restored = new HashMap<>(state.histories);
    }

    /** Call after all containers were read. It forgets the restored histories of those that are gone. */
    public State save(Map<String, FloorHistory> byContainerId) {
        restored = new HashMap<>();
        Map<String, String> histories = new HashMap<>();
        byContainerId.forEach(
                (id, history) -> histories.put(id, Base64.getEncoder().encodeToString(history.save())));
        return new State(histories);
    }
}
