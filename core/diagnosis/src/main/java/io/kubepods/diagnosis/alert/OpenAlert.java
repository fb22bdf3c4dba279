package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.checks.termination.LargestPart;
import io.kubepods.termination.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * The labels and values that a scrape exports for an open alert.
 *
 * @param value the number of terminations, or the {@link ProblemHistory#value} of a problem that has one; otherwise 1
 * @param evicted the pod's memory use if it was evicted for memory while above its request; otherwise null
 */
public record OpenAlert(
        AlertLabels labels,
        double value,
        ValueToSet toSet,
        @Nullable LargestPart largestPart,
        Shortage.@Nullable Use evicted) {}
