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
        /** Null until it has two intervals. */
        @Nullable
        ThreadUse use();
    }

    /** For a container whose processes were not seen. */
    public static @Nullable RuntimeFacts ofSpec(RuntimeSettings spec, @Nullable Long limitBytes) {
        return new RuntimeState().facts(spec, limitBytes);
    }

    /** @param found null if none of the processes is a JVM, Node.js or .NET */
    public void setProcesses(@Nullable String found, int... pids) {
        areProcessesSeen = true;
        name = found;
        processes = IntStream.of(pids).mapToObj(this::process).toList();
    }

    private RuntimeProcess process(int pid) {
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

    /** @param limitBytes the container's memory limit; null if it has none */
    public @Nullable RuntimeFacts facts(RuntimeSettings spec, @Nullable Long limitBytes) {
        ThreadUse threads = sampler == null ? null : sampler.use();
        if (name == null && threads == null && spec.equals(RuntimeSettings.NONE)) {
            return null;
        }
        String runtime = name != null ? name : guess(spec);
        if (runtime == null) {
            return threads == null ? null : RuntimeFacts.ofOtherProgram(threads);
        }
        if (processes.isEmpty()) {
            return new ProcessOptions(runtime, spec, limitBytes, null).facts(name != null, threads);
        }
        List<RuntimeFacts> all = processes.stream()
                .map(each -> new ProcessOptions(runtime, spec, limitBytes, each).facts(true, threads))
                .sorted(Comparator.comparingLong(RuntimeState::provenBytes).reversed())
                .toList();
        return all.size() == 1 || standsForAll(all.getFirst(), all.subList(1, all.size()), limitBytes)
                ? all.getFirst()
                : RuntimeFacts.ofSeveral(runtime, threads);
    }

    /** Go's processes have no name by which to know them. */
    private @Nullable String guess(RuntimeSettings spec) {
        return (areProcessesSeen ? Stream.of(GO) : Stream.of(JVM, NODE, DOTNET, GO))
                .filter(runtime -> new ProcessOptions(runtime, spec, null, null).hasAny())
                .findFirst()
                .orElse(null);
    }

    /** True if the largest heap is too large by itself, or if the other processes are launchers or tools. */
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
