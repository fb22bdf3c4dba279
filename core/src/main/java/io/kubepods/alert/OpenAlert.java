package io.kubepods.alert;

/** @param value the number of terminations, or the {@link Course#seconds} of a problem that has them; otherwise 1 */
public record OpenAlert(AlertLabels labels, double value) {}
