package io.kubepods.alert;

import io.kubepods.diagnosis.checks.ends.LargestPart;
import org.jspecify.annotations.Nullable;

/** @param value the number of terminations, or the {@link ProblemHistory#value} of a problem that has one; otherwise 1 */
public record OpenAlert(
        AlertLabels labels,
        double value,
        ValueToSet toSet,
        @Nullable LargestPart largestPart) {}
