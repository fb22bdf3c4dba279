package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.checks.termination.LargestPart;
import io.kubepods.termination.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * @param value the number of terminations, or the {@link ProblemHistory#value} of a problem that has one; otherwise 1
 * @param evicted see {@link Harm.Terminated}
 */
public record OpenAlert(
        AlertLabels labels,
        double value,
        ValueToSet toSet,
        @Nullable LargestPart largestPart,
        Shortage.@Nullable Use evicted) {}
