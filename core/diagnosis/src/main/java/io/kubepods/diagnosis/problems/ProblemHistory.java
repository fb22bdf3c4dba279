package io.kubepods.diagnosis.problems;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a check knows about a problem over time. Only alerts use it, so reports do not have it.
 *
 * @param lasted the time that counts towards its {@link Trigger}; null if the check has no history of its own
 * @param value the seconds of a delay or until a limit is reached, or the number of waiting pods; null for other problems
 * @param mayOpenAlert false if the problem keeps its alert open, but opens none
 * @param isRare true if most minutes have no burst, so that a new agent needs long to find the problem again
 * @param quietFor the time since a problem that comes in bursts last happened
 */
public record ProblemHistory(
        @Nullable Duration lasted, @Nullable Double value, boolean mayOpenAlert, boolean isRare, Duration quietFor) {
    public static final ProblemHistory UNKNOWN = new ProblemHistory(null, null, true);

    public ProblemHistory(@Nullable Duration lasted, @Nullable Double value, boolean mayOpenAlert) {
        this(lasted, value, mayOpenAlert, false, Duration.ZERO);
    }
}
