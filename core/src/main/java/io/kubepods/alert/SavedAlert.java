package io.kubepods.alert;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An {@link AlertHistory} in the state file. A new component must be nullable.
 *
 * @param labels null unless the alert is open
 */
public record SavedAlert(
        Harm.Key key,
        String podUid,
        SpecLimits limits,
        Instant last,
        Instant closesAt,
        long lastedSeconds,
        long longestGapSeconds,
        double value,
        @Nullable AlertLabels labels) {}
