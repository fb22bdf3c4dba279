package io.kubepods.diagnosis.alert;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides whether the alerts of pods that wait for CPUs are muted, because the node's alert reports the cause. */
final class VictimMuting {
    /**
     * How long the pods stay muted, so that the node's alert can open for its first or next culprit. If the node's
     * alert does not open, the pods alert after all.
     */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private @Nullable Long mutedAtNanos;
    private @Nullable Long crowdedAtNanos;

    /**
     * Updates the state, and returns true while the pods are muted. {@code isCrowded} is true if the node has a problem
     * that its own alert should report.
     */
    boolean isMuted(boolean isCrowded, boolean hasOpenAlert, long nowNanos) {
        boolean isNewlyCrowded = isCrowded && (crowdedAtNanos == null || nowNanos - crowdedAtNanos > PATIENCE_NANOS);
        if (hasOpenAlert || isNewlyCrowded) {
            mutedAtNanos = nowNanos;
        }
        if (isCrowded) {
            crowdedAtNanos = nowNanos;
        }
        return mutedAtNanos != null && nowNanos - mutedAtNanos < PATIENCE_NANOS;
    }
}
