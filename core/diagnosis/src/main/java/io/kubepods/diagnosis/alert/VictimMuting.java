package io.kubepods.diagnosis.alert;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides whether the pods that wait for CPUs stay quiet, because their node's alert reports the cause. */
final class VictimMuting {
    /** The pods stay quiet for this long, so that the node's alert can open for its first or next culprit. If it does not, they alert after all. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private @Nullable Long mutedAt;
    private @Nullable Long crowdedAt;

    /** @param isCrowded true if the node has a harm that its own alert should report */
    boolean isMuted(boolean isCrowded, boolean hasOpenAlert, long nanos) {
        if (hasOpenAlert || (isCrowded && (crowdedAt == null || nanos - crowdedAt > PATIENCE_NANOS))) {
            mutedAt = nanos;
        }
        if (isCrowded) {
            crowdedAt = nanos;
        }
        return mutedAt != null && nanos - mutedAt < PATIENCE_NANOS;
    }
}
