package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Trigger;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An open or pending alert, for reports.
 *
 * @param value see {@link OpenAlert#value}
 * @param last when the problem or termination last happened
 * @param lasted the time that counts towards the trigger
 * @param waitsFor the trigger that a pending alert must meet; null if the alert is open
 */
public record AlertStatus(
        Alert alert,
        AlertLabels labels,
        ValueToSet toSet,
        boolean countsTerminations,
        double value,
        Instant last,
        Duration lasted,
        @Nullable Trigger waitsFor) {}
