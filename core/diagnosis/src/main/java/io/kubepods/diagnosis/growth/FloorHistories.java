package io.kubepods.diagnosis.growth;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Makes the histories of a node's containers, and continues those that the previous agent has saved. */
public final class FloorHistories {
    private final TrendFinder finder = new TrendFinder();
    private Map<String, String> restored = new HashMap<>();

    /** The saved histories in Base64, by container id. The id is new after each restart of the container. */
    public record State(Map<String, String> histories) {}

    /** Returns the container's restored history, or an empty one. {@code now} is {@link System#nanoTime()}. */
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

    /** Keeps the saved histories for {@link #open}. Call before any history is opened. */
    public void restore(State state) {
        restored = new HashMap<>(state.histories);
    }

    /** Encodes these histories, and forgets restored ones that nobody opened. Call after all containers were read. */
    public State save(Map<String, FloorHistory> byContainerId) {
        restored = new HashMap<>();
        Map<String, String> histories = new HashMap<>();
        byContainerId.forEach(
                (id, history) -> histories.put(id, Base64.getEncoder().encodeToString(history.save())));
        return new State(histories);
    }
}
