package io.kubepods.model.runtime;

import static io.kubepods.model.runtime.RuntimeFacts.DOTNET;
import static io.kubepods.model.runtime.RuntimeFacts.GO;
import static io.kubepods.model.runtime.RuntimeFacts.JVM;
import static io.kubepods.model.runtime.RuntimeFacts.NODE;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the processes of one container have shown of its runtime. */
public final class RuntimeState {
    private boolean areProcessesSeen;
    private @Nullable String name;
    private List<RuntimeProcess> processes = List.of();
    private long usedBytes;
    private @Nullable Threads sampler;

    /** Measures a container's threads. */
    public interface Threads {
        /** Returns the threads' use of CPU; null until two intervals were measured. */
        @Nullable
        ThreadUse use();
    }

    /** Returns the facts from a spec alone, for a container whose processes were not seen; null if there are none. */
    public static @Nullable RuntimeFacts ofSpec(RuntimeSettings spec, @Nullable Long limitBytes) {
        return new RuntimeState().facts(spec, limitBytes);
    }

    /** Records the runtime's name and processes. The name is null if no process is a JVM, Node.js or .NET. */
    public void setProcesses(@Nullable String found, int... pids) {
        areProcessesSeen = true;
        name = found;
        processes = IntStream.of(pids).mapToObj(this::knownOrNewProcess).toList();
    }

    private RuntimeProcess knownOrNewProcess(int pid) {
        return processes.stream()
                .filter(each -> each.pid() == pid)
                .findFirst()
                .orElseGet(() -> new RuntimeProcess(pid));
    }

    public List<RuntimeProcess> processes() {
        return processes;
    }

    /** The container's memory without page cache; 0 until it was read. */
    public long usedBytes() {
        return usedBytes;
    }

    public void setUsedBytes(long value) {
        usedBytes = value;
    }

    public void setThreads(@Nullable Threads value) {
        sampler = value;
    }

    /** Returns what is known about the runtime; null if nothing. The memory limit is null if there is none. */
    public @Nullable RuntimeFacts facts(RuntimeSettings spec, @Nullable Long limitBytes) {
        ThreadUse threads = sampler == null ? null : sampler.use();
        if (name == null && threads == null && spec.equals(RuntimeSettings.NONE)) {
            return null;
        }
        String runtime = name != null ? name : guessRuntime(spec);
        if (runtime == null) {
            return threads == null ? null : RuntimeFacts.ofOtherProgram(threads);
        }
        if (processes.isEmpty()) {
            return new ProcessOptions(runtime, spec, limitBytes, null).facts(name != null, threads);
        }
        List<RuntimeFacts> largestFirst = processes.stream()
                .map(each -> new ProcessOptions(runtime, spec, limitBytes, each).facts(/* isRunning= */ true, threads))
                .sorted(Comparator.comparingLong(RuntimeState::provenBytes).reversed())
                .toList();
        RuntimeFacts largest = largestFirst.getFirst();
        List<RuntimeFacts> others = largestFirst.subList(1, largestFirst.size());
        return others.isEmpty() || standsForAll(largest, others, limitBytes)
                ? largest
                : RuntimeFacts.ofSeveral(runtime, threads);
    }

    /** Guesses the runtime from the spec's options. If processes were seen, only Go can have gone unrecognised. */
    private @Nullable String guessRuntime(RuntimeSettings spec) {
        return (areProcessesSeen ? Stream.of(GO) : Stream.of(JVM, NODE, DOTNET, GO))
                .filter(runtime -> new ProcessOptions(runtime, spec, null, null).hasAny())
                .findFirst()
                .orElse(null);
    }

    /** Returns true if the largest heap can stand for all: it alone is too large, or the others are small tools. */
    private static boolean standsForAll(RuntimeFacts largest, List<RuntimeFacts> others, @Nullable Long limitBytes) {
        Heap heap = largest.heap();
        if (heap == null || !largest.isProven()) {
            return false;
        }
        LongSummaryStatistics rest =
                others.stream().mapToLong(RuntimeState::provenBytes).summaryStatistics();
        boolean areSmall = rest.getMin() > 0 && rest.getSum() <= Math.min(Heap.MOST_OF_LAUNCHER, heap.bytes() / 2);
        return areSmall || (limitBytes != null && heap.isTooLargeFor(limitBytes));
    }

    private static long provenBytes(RuntimeFacts process) {
        Heap heap = process.heap();
        return heap != null && process.isProven() ? heap.bytes() : 0;
    }
}
