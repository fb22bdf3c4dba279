package io.kubepods.alert;

import java.time.Duration;
import java.time.Instant;

/** Decides whether the pods that wait for CPUs stay quiet, because their node's alert reports the cause. */
final class VictimMuting {
    /** The node's alert needs less time to open for its first culprit, or for the next one. If it does not open, the victims alert after all. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private Instant until = Instant.MIN;
    private Instant lastCrowded = Instant.MIN;

    /** @param isCrowded true if the node has a harm that its own alert should report */
    boolean isMuted(boolean isCrowded, boolean hasOpenAlert, Instant now) {
        if (hasOpenAlert || (isCrowded && lastCrowded.isBefore(now.minus(PATIENCE)))) {
            until = now.plus(PATIENCE);
        }
        lastCrowded = isCrowded ? now : lastCrowded;
        return now.isBefore(until);
    }
}
