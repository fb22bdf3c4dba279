package io.kubepods.diagnosis.wiring;

import io.kubepods.diagnosis.alert.SavedAlert;
import io.kubepods.diagnosis.growth.FloorHistories;
import io.kubepods.sampler.NodeSampler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the alerts and the histories of memory for the state file, and gives them back to the next agent. */
public final class SavedDiagnosis {
    private final Diagnostics diagnostics;
    private final NodeSampler sampler;
    private List<SavedAlert> alerts = List.of();
    private FloorHistories.State floors = new FloorHistories.State(Map.of());

    public SavedDiagnosis(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        sampler = diagnostics.sampler();
    }

    /** Restores the alerts and {@link #alertsSince}. Call before the first tick, after restoring the terminations. */
    public void restoreAlerts(List<SavedAlert> saved, @Nullable Instant since) {
        guarded(() -> diagnostics.alerts.restore(saved, since, sampler.now()));
    }

    /** Lets no termination from well before this time open an alert, because the previous pod's agent has reported it. For an agent without a saved state. */
    public void replacePodAt(Instant time) {
        if (!time.isAfter(sampler.now())) {
            guarded(() -> diagnostics.alerts.takeOverAt(time, sampler.now()));
        }
    }

    /** Returns the alerts to save; after a failure those of the last call, so that OOM counts are still saved. */
    public List<SavedAlert> takeAlerts() {
        guarded(() -> alerts = diagnostics.alerts.save());
        return alerts;
    }

    /** Restores the containers' histories of memory, which show leaks. Call before the first tick. */
    public void restoreFloors(FloorHistories.State state) {
        guarded(() -> diagnostics.readers().floors().restore(state));
    }

    /** Returns the containers' histories of memory to save; after a failure those of the last call. */
    public FloorHistories.State takeFloors() {
        guarded(() -> floors = diagnostics.readers().floors().save());
        return floors;
    }

    /** Returns the time from which terminations can open an alert; null before the first update. */
    public @Nullable Instant alertsSince() {
        synchronized (sampler) {
            return diagnostics.alerts.since();
        }
    }

    /** Returns true if an alert has opened or closed, or was first scraped, since {@link #takeAlerts}. */
    public boolean isUnsaved() {
        synchronized (sampler) {
            return diagnostics.alerts.isUnsaved();
        }
    }

    private void guarded(Runnable stage) {
        sampler.exclusively(() -> diagnostics.failures().guard(stage));
    }
}
