package io.kubepods.model.runtime;

import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options in a container's spec. Each map overrides the one before it.
 *
 * @param environment from variables that the runtime reads itself, and the size of a cache
 * @param launch what its command line probably has: from command and args, or from a variable such as JAVA_OPTS that scripts pass on
 * @param overrides from _JAVA_OPTIONS
 * @param followsLimit true if one of the values is computed from the memory limit
 */
public record RuntimeSettings(
        Map<Option, Double> environment,
        Map<Option, Double> launch,
        Map<Option, Double> overrides,
        boolean followsLimit) {
    public static final RuntimeSettings NONE = new RuntimeSettings(Map.of(), Map.of(), Map.of(), false);

    /** @param commandLine that of the process; null if it was not seen */
    Map<Option, Double> options(@Nullable Map<Option, Double> commandLine) {
        Map<Option, Double> all = new EnumMap<>(Option.class);
        all.putAll(environment);
        all.putAll(commandLine == null ? launch : commandLine);
        all.putAll(overrides);
        return all;
    }
}
