package io.kubepods.model.runtime;

import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options in a container's spec. Each map overrides the one before it.
 *
 * @param environment the options from variables that the runtime reads itself, and the size of a cache
 * @param launch the probable command line: from command and args, or a variable that scripts pass on, such as JAVA_OPTS
 * @param overrides the options from _JAVA_OPTIONS
 * @param followsLimit true if one of the values is computed from the memory limit
 */
public record RuntimeSettings(
        Map<Option, Double> environment,
        Map<Option, Double> launch,
        Map<Option, Double> overrides,
        boolean followsLimit) {
    public static final RuntimeSettings NONE = new RuntimeSettings(Map.of(), Map.of(), Map.of(), false);

    /** Returns the options that apply. The process's command line replaces {@link #launch}, unless it is null. */
    Map<Option, Double> options(@Nullable Map<Option, Double> commandLine) {
        Map<Option, Double> all = new EnumMap<>(Option.class);
        all.putAll(environment);
        all.putAll(commandLine == null ? launch : commandLine);
        all.putAll(overrides);
        return all;
    }
}
