package io.kubepods.measure.audit;

import org.jspecify.annotations.Nullable;

/**
 * The expected content of one file.
 *
 * @param asked the part of the spec that decides it; null if the spec does not
 */
public record Expectation(EnforcedFile file, @Nullable Asked asked, Accepted accepted) {}
