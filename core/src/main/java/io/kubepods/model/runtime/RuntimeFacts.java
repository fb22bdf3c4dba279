package io.kubepods.model.runtime;

import org.jspecify.annotations.Nullable;

/**
 * The runtime of one container. Null means unknown. A setting that cannot be seen is unknown too, because the image may set it.
 *
 * @param name {@link #JVM}, {@link #NODE}, {@link #DOTNET} or {@link #GO}; null for other programs
 * @param isProven false if the settings are from the spec alone, and the process may have others
 * @param choosesCollector true for a JVM that may choose its garbage collector by the limits
 * @param threads the CPU use of its threads; also null unless the container is a busy JVM or uses about one core
 * @param pid the process that has this heap
 * @param uncheckedHeap why the size of the heap is unknown or in doubt
 * @param defaultHeapBytes the heap of a JVM for which no visible option decides it
 * @param nodeHeap the heap as sized by the node's memory; null unless a JVM may have missed its memory limit
 */
public record RuntimeFacts(
        @Nullable String name,
        boolean isProven,
        @Nullable Heap heap,
        @Nullable Parallelism parallelism,
        boolean choosesCollector,
        @Nullable ThreadUse threads,
        @Nullable Integer pid,
        @Nullable String uncheckedHeap,
        @Nullable Long defaultHeapBytes,
        @Nullable NodeHeap nodeHeap) {
    public static final String JVM = "JVM";
    public static final String NODE = "Node.js";
    public static final String DOTNET = ".NET";
    public static final String GO = "Go";

    public static final RuntimeFacts UNKNOWN = ofOtherProgram(null);

    /** An option that tells the runtime how many threads to run at once. */
    public record Parallelism(int threads, String option) {}

    /**
     * The heap that a JVM has if it takes its percentage of the node's memory.
     *
     * @param isLikely true if neither its options nor a heap within the limit explain the addresses that it has reserved
     * @param areControllersListed true if /proc/cgroups has all controllers that a JVM before 25 looks for
     */
    public record NodeHeap(long bytes, boolean isLikely, boolean areControllersListed) {}

    static RuntimeFacts ofOtherProgram(@Nullable ThreadUse threads) {
        return new RuntimeFacts(null, false, null, null, false, threads, null, null, null, null);
    }

    /** Returns the facts for a container with several processes, none of whose heaps can stand for all. */
    static RuntimeFacts ofSeveral(String name, @Nullable ThreadUse threads) {
        String why = "several processes each have one";
        return new RuntimeFacts(name, false, null, null, name.equals(JVM), threads, null, why, null, null);
    }

    public boolean isJvm() {
        return JVM.equals(name);
    }
}
