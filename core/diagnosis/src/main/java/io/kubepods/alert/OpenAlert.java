package io.kubepods.alert;

/** @param value the number of terminations, or the {@link ProblemHistory#value} of a problem that has one; otherwise 1 */
public record OpenAlert(AlertLabels labels, double value, ValueToSet toSet) {}
