package io.kubepods.sampler;

import io.kubepods.alert.SavedAlert;
import io.kubepods.ends.oom.OomState;
import io.kubepods.measure.growth.FloorHistories;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes from a sampler what must survive a restart of the agent, and gives it back to the next one. */
public final class SavedState {
    private final NodeSampler sampler;
    private final Parts parts;

    public SavedState(NodeSampler sampler) {
        this.sampler = sampler;
        parts = sampler.parts;
    }

    /** Continues the OOM counts of a saved state. Call before the first tick. */
    public void restore(OomState state) {
        sampler.exclusively(() -> parts.oomLedger.restore(state, parts.clock.getAsLong()));
    }

    /** Continues the containers' histories of memory. Call before the first tick. */
    public void restore(FloorHistories.State state) {
        sampler.exclusively(() -> parts.readers.memories().floors().restore(state));
    }

    /** Continues the alerts. Call before the first tick. */
    public void restore(List<SavedAlert> alerts, @Nullable Instant since) {
        sampler.exclusively(
                () -> parts.alerts.restore(alerts, since, Instant.ofEpochMilli(parts.wallMillis.getAsLong())));
    }

    /** For an agent without a saved state. The one in the previous pod has reported what happened well before this time. */
    public void replacePodAt(Instant time) {
        if (time.toEpochMilli() <= parts.wallMillis.getAsLong()) {
            sampler.exclusively(
                    () -> parts.alerts.takeOverAt(time, Instant.ofEpochMilli(parts.wallMillis.getAsLong())));
        }
    }

    public @Nullable Instant alertsSince() {
        synchronized (sampler) {
            return parts.alerts.since();
        }
    }

    public List<SavedAlert> takeAlerts() {
        synchronized (sampler) {
            return parts.alerts.save();
        }
    }

    /** Returns the OOM counts to save; null if they have not changed since the last call. */
    public @Nullable OomState takeOoms(String bootId) {
        return sampler.oomLedger(ledger -> ledger.save(bootId));
    }

    public FloorHistories.State floors() {
        synchronized (sampler) {
            return parts.readers.memories().saveFloors();
        }
    }

    public boolean isUnsaved() {
        synchronized (sampler) {
            return parts.oomLedger.isUnsaved() || parts.terminations.log().isUnsaved() || parts.alerts.isUnsaved();
        }
    }

    /** Call if the state could not be written, or was changed by a scrape: the next {@link #takeOoms} returns it. */
    public void markUnsaved() {
        sampler.exclusively(parts.oomLedger::markUnsaved);
    }
}
