package io.kubepods.model.runtime;

import static io.kubepods.model.runtime.RuntimeFacts.DOTNET;
import static io.kubepods.model.runtime.RuntimeFacts.GO;
import static io.kubepods.model.runtime.RuntimeFacts.JVM;
import static io.kubepods.model.runtime.RuntimeFacts.NODE;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the processes of one container have shown of its runtime. Only {@link #setCommandLine} may be called without the sampler's lock. */
public final class RuntimeState {
    private static final long MIB = 1 << 20;

    /** Below this limit, MinRAMPercentage applies instead of MaxRAMPercentage (Arguments::set_heap_size, JDK 11 to 25). */
    private static final long SMALL_JVM_BYTES = 2 * 130_862_280L;

    /** Scripts that compute -Xmx from the limit give the heap at least a quarter. */
    private static final double LEAST_COMPUTED_SHARE = 0.2;

    private boolean areProcessesSeen;
    private @Nullable String name;
    private boolean hasSeveralProcesses;
    private volatile @Nullable Map<Option, Double> commandLine;
    private @Nullable Threads sampler;

    /** Measures a container's threads. */
    public interface Threads {
        /** Null until it has two intervals. */
        @Nullable
        ThreadUse use();
    }

    /** For a container whose processes were not seen. */
    public static @Nullable RuntimeFacts ofSpec(RuntimeSettings spec, @Nullable Long limitBytes) {
        return new RuntimeState().facts(spec, limitBytes);
    }

    /** @param found null if none of the processes is a JVM, Node.js or .NET */
    public void setProcesses(@Nullable String found, boolean areSeveral) {
        areProcessesSeen = true;
        name = found;
        hasSeveralProcesses = areSeveral;
    }

    public void setCommandLine(@Nullable Map<Option, Double> options) {
        commandLine = options;
    }

    public boolean hasCommandLine() {
        return commandLine != null;
    }

    public void setThreads(@Nullable Threads value) {
        sampler = value;
    }

    /** @param limitBytes the container's memory limit; null if it has none */
    public @Nullable RuntimeFacts facts(RuntimeSettings spec, @Nullable Long limitBytes) {
        ThreadUse threads = sampler == null ? null : sampler.use();
        if (name == null && threads == null && spec.equals(RuntimeSettings.NONE)) {
            return null;
        }
        Map<Option, Double> seen = commandLine;
        Map<Option, Double> options = hasSeveralProcesses ? Map.of() : spec.options(seen);
        String runtime = name != null ? name : guess(options);
        if (runtime == null) {
            return threads == null ? null : new RuntimeFacts(null, false, null, null, false, threads);
        }
        return new RuntimeFacts(
                runtime,
                seen != null || runtime.equals(GO) || DOTNET.equals(name),
                heap(runtime, options, spec, limitBytes),
                parallelism(runtime, options),
                runtime.equals(JVM) && !options.containsKey(Option.COLLECTOR),
                threads);
    }

    /** Go's processes have no name by which to know them. */
    private @Nullable String guess(Map<Option, Double> options) {
        return (areProcessesSeen ? Stream.of(GO) : Stream.of(JVM, NODE, DOTNET, GO))
                .filter(runtime -> Stream.concat(heapOptions(runtime).stream(), threadOptions(runtime).stream())
                        .anyMatch(option -> value(options, option) > 0))
                .findFirst()
                .orElse(null);
    }

    /** The size, and the percentage that applies without one. */
    private static List<Option> heapOptions(String runtime) {
        return switch (runtime) {
            case JVM -> List.of(Option.MAX_HEAP, Option.MAX_RAM_PERCENTAGE);
            case NODE -> List.of(Option.OLD_SPACE, Option.OLD_SPACE_PERCENTAGE);
            case DOTNET -> List.of(Option.DOTNET_HEAP, Option.DOTNET_HEAP_PERCENTAGE);
            default -> List.of(Option.GO_MEMORY);
        };
    }

    private static List<Option> threadOptions(String runtime) {
        return switch (runtime) {
            case JVM -> List.of(Option.COLLECTOR_THREADS, Option.ACTIVE_PROCESSORS);
            case DOTNET -> List.of(Option.DOTNET_PROCESSORS);
            case GO -> List.of(Option.GO_PROCESSORS);
            default -> List.of();
        };
    }

    private static @Nullable Heap heap(
            String runtime, Map<Option, Double> options, RuntimeSettings spec, @Nullable Long limitBytes) {
        // Only Node.js prefers the percentage.
        Option option = options.containsKey(Option.OLD_SPACE_PERCENTAGE) && runtime.equals(NODE)
                ? Option.OLD_SPACE_PERCENTAGE
                : heapOptions(runtime).stream()
                        .filter(options::containsKey)
                        .findFirst()
                        .orElse(null);
        if (option == null) {
            return null;
        }
        double bytes = value(options, option);
        if (option != heapOptions(runtime).get(0)) {
            return limitBytes == null ? null : share(option, options, limitBytes);
        }
        boolean isInSpec = bytes == value(spec.options(null), option);
        boolean isSmall = limitBytes != null && bytes < LEAST_COMPUTED_SHARE * limitBytes;
        return bytes > 0
                ? new Heap(
                        (long) bytes,
                        option.text(),
                        !spec.followsLimit() && (isInSpec || isSmall),
                        initial(runtime.equals(JVM), options))
                : null;
    }

    private static @Nullable Heap share(Option percentage, Map<Option, Double> options, long limitBytes) {
        boolean isJvm = percentage == Option.MAX_RAM_PERCENTAGE;
        Option option = isJvm && limitBytes < SMALL_JVM_BYTES ? Option.MIN_RAM_PERCENTAGE : percentage;
        double bytes = Math.floor(value(options, option) / 100 * limitBytes / MIB) * MIB;
        boolean isOverridden = isJvm
                && (options.containsKey(Option.OTHER_RAM)
                        || !(options.getOrDefault(Option.INITIAL_HEAP, 0.0) <= bytes));
        return bytes > 0 && bytes <= limitBytes && !isOverridden
                ? new Heap((long) bytes, option.text(), false, initial(isJvm, options))
                : null;
    }

    private static RuntimeFacts.@Nullable Parallelism parallelism(String runtime, Map<Option, Double> options) {
        return threadOptions(runtime).stream()
                .filter(option -> value(options, option) >= 1)
                .map(option -> new RuntimeFacts.Parallelism((int) value(options, option), option.text()))
                .findFirst()
                .orElse(null);
    }

    private static long initial(boolean isJvm, Map<Option, Double> options) {
        return isJvm ? (long) value(options, Option.INITIAL_HEAP) : 0;
    }

    private static double value(Map<Option, Double> options, Option option) {
        return options.getOrDefault(option, Double.NaN);
    }
}
