package io.kubepods.model.runtime;

import static io.kubepods.model.runtime.RuntimeFacts.DOTNET;
import static io.kubepods.model.runtime.RuntimeFacts.GO;
import static io.kubepods.model.runtime.RuntimeFacts.JVM;
import static io.kubepods.model.runtime.RuntimeFacts.NODE;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options that one process gets from its command line and from the spec, and what follows from them. */
final class ProcessOptions {
    private static final long MIB = 1 << 20;

    /** A heap below this share of the limit is fixed: scripts that compute -Xmx give it at least a quarter. */
    private static final double LEAST_COMPUTED_SHARE = 0.2;

    private final String runtime;
    private final RuntimeSettings spec;
    private final @Nullable Long limitBytes;
    private final @Nullable Integer pid;
    private final boolean isCommandLineSeen;
    private final @Nullable JvmSigns signs;
    private final Map<Option, Double> options;

    /** Combines the spec's options with those of a process, which is null if only the spec is known. */
    ProcessOptions(String runtime, RuntimeSettings spec, @Nullable Long limitBytes, @Nullable RuntimeProcess process) {
        this.runtime = runtime;
        this.spec = spec;
        this.limitBytes = limitBytes;
        Map<Option, Double> commandLine = process == null ? null : process.commandLine();
        pid = process == null ? null : process.pid();
        signs = process == null ? null : process.signs();
        isCommandLineSeen = commandLine != null;
        options = spec.options(commandLine);
        boolean mayIgnoreSome = signs != null && signs.leastVersion() < 9 && options.containsKey(Option.SINCE_JAVA_9);
        if (mayIgnoreSome && (commandLine == null || !commandLine.containsKey(Option.MAX_HEAP))) {
            options.put(Option.MAX_HEAP, Double.NaN); // unknown, because Java 8 ignores JDK_JAVA_OPTIONS
        }
    }

    /** Returns true if an option for this runtime's heap or threads has a known value. */
    boolean hasAny() {
        return Stream.concat(heapOptions().stream(), threadOptions().stream()).anyMatch(option -> value(option) > 0);
    }

    /** Returns what the options say about the runtime. {@code isRunning} is true if one of its processes was seen. */
    RuntimeFacts facts(boolean isRunning, @Nullable ThreadUse threads) {
        boolean isJvm = runtime.equals(JVM);
        Heap heap = heap();
        long defaultBytes =
                isJvm && limitBytes != null ? JvmHeap.of(options, limitBytes).bytes() : 0;
        RuntimeFacts.NodeHeap nodeHeap =
                signs != null && limitBytes != null && isCommandLineSeen ? signs.nodeHeap(options, limitBytes) : null;
        boolean isProven = isCommandLineSeen || runtime.equals(GO) || (isRunning && runtime.equals(DOTNET));
        return new RuntimeFacts(
                runtime,
                isProven,
                heap,
                parallelism(),
                isJvm && !options.containsKey(Option.COLLECTOR),
                threads,
                pid,
                whyHeapIsUnchecked(heap, nodeHeap),
                heap == null && defaultBytes > 0 && isCommandLineSeen ? defaultBytes : null,
                nodeHeap);
    }

    private @Nullable String whyHeapIsUnchecked(@Nullable Heap heap, RuntimeFacts.@Nullable NodeHeap nodeHeap) {
        if (nodeHeap != null) {
            return "the JVM may have sized it by the node's memory";
        }
        if (heap != null || runtime.equals(GO)) {
            return null;
        }
        return "the options that the agent can see do not give its size";
    }

    /** Returns the options that can size this runtime's heap. The first one that is set decides. */
    private List<Option> heapOptions() {
        return switch (runtime) {
            case JVM ->
                List.of(Option.MAX_HEAP, Option.MAX_RAM_PERCENTAGE, Option.MAX_RAM_FRACTION, Option.MIN_RAM_PERCENTAGE);
            case NODE -> List.of(Option.OLD_SPACE_PERCENTAGE, Option.OLD_SPACE);
            case DOTNET -> List.of(Option.DOTNET_HEAP, Option.DOTNET_HEAP_PERCENTAGE);
            default -> List.of(Option.GO_MEMORY);
        };
    }

    private List<Option> threadOptions() {
        return switch (runtime) {
            case JVM -> List.of(Option.COLLECTOR_THREADS, Option.ACTIVE_PROCESSORS);
            case DOTNET -> List.of(Option.DOTNET_PROCESSORS);
            case GO -> List.of(Option.GO_PROCESSORS);
            default -> List.of();
        };
    }

    private @Nullable Heap heap() {
        Option option =
                heapOptions().stream().filter(options::containsKey).findFirst().orElse(null);
        if (option == null) {
            return null;
        }
        return switch (option) {
            case MAX_HEAP, OLD_SPACE, DOTNET_HEAP, GO_MEMORY -> ofSize(option);
            default -> limitBytes == null ? null : ofPercentage(option, limitBytes);
        };
    }

    private @Nullable Heap ofSize(Option option) {
        double bytes = value(option);
        if (runtime.equals(JVM) && JvmHeap.isExceeded(bytes, options)) {
            return null;
        }
        boolean isInSpec = bytes == spec.options(null).getOrDefault(option, Double.NaN);
        boolean isSmall = limitBytes != null && bytes < LEAST_COMPUTED_SHARE * limitBytes;
        boolean isFixed = !spec.followsLimit() && (isInSpec || isSmall);
        return bytes > 0 ? new Heap((long) bytes, option.text(), isFixed, initialHeapBytes()) : null;
    }

    private @Nullable Heap ofPercentage(Option option, long limit) {
        if (runtime.equals(JVM)) {
            JvmHeap chosen = JvmHeap.of(options, limit);
            Option deciding = chosen.option();
            return deciding == null ? null : new Heap(chosen.bytes(), deciding.text(), false, initialHeapBytes());
        }
        double bytes = Math.floor(value(option) / 100 * limit / MIB) * MIB;
        return bytes > 0 && bytes <= limit ? new Heap((long) bytes, option.text(), false, 0) : null;
    }

    private RuntimeFacts.@Nullable Parallelism parallelism() {
        return threadOptions().stream()
                .filter(option -> value(option) >= 1)
                .map(option -> new RuntimeFacts.Parallelism((int) value(option), option.text()))
                .findFirst()
                .orElse(null);
    }

    private long initialHeapBytes() {
        return runtime.equals(JVM) ? (long) value(Option.INITIAL_HEAP) : 0;
    }

    private double value(Option option) {
        return options.getOrDefault(option, Double.NaN);
    }
}
