package io.kubepods.diagnosis.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link AlertMachine} in the state file. A new component must be nullable.
 *
 * @param labels null unless the alert is open
 * @param toSet the current recommended value; null unless it differs from the labels of an open alert
 * @param isRare true as in {@link io.kubepods.diagnosis.problems.ProblemHistory#isRare}, and otherwise null
 * @param counted null for a problem that lasts
 */
public record SavedAlert(
        Key key,
        String podUid,
        SpecLimits limits,
        Instant last,
        Instant closesAt,
        long lastedSeconds,
        long longestGapSeconds,
        double value,
        @Nullable AlertLabels labels,
        @Nullable Counted counted,
        @Nullable ValueToSet toSet,
        @Nullable Boolean isRare) {

    /** The saved {@link AlertKey}. For the terminations of a pod, {@code detail} has the container's name. */
    public record Key(String alert, String namespace, String pod, String detail, boolean countsTerminations) {}

    /**
     * The terminations that an alert has counted.
     *
     * @param rounds the number of terminations, in which kills at the same moment count once
     * @param state the name of a {@link TerminationAlert.State}
     */
    public record Counted(List<Long> ids, int rounds, String state) {}

    static @Nullable ValueToSet valueIfChanged(OpenAlert alert) {
        return alert.toSet().equals(ValueToSet.of(alert.labels())) ? null : alert.toSet();
    }

    ValueToSet currentValue() {
        if (toSet != null) {
            return toSet;
        }
        return labels == null ? ValueToSet.NONE : ValueToSet.of(labels);
    }

    Recurrence recurrence() {
        return new Recurrence(last, Duration.ofSeconds(lastedSeconds), Duration.ofSeconds(longestGapSeconds));
    }
}
