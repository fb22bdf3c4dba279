package io.kubepods.model.runtime;

import org.jspecify.annotations.Nullable;

/**
 * The runtime of one container. Null means unknown. A setting that cannot be seen is unknown too, because the image may set it.
 *
 * @param name {@link #JVM}, {@link #NODE}, {@link #DOTNET} or {@link #GO}; null for other programs
 * @param isProven false if the settings are from the spec alone, and the process may have others
 * @param choosesCollector true for a JVM that may choose its garbage collector by the limits
 * @param threads null also if the container is too calm for them to matter
 */
public record RuntimeFacts(
        @Nullable String name,
        boolean isProven,
        @Nullable Heap heap,
        @Nullable Parallelism parallelism,
        boolean choosesCollector,
        @Nullable ThreadUse threads) {
    public static final String JVM = "JVM";
    public static final String NODE = "Node.js";
    public static final String DOTNET = ".NET";
    public static final String GO = "Go";

    public static final RuntimeFacts UNKNOWN = new RuntimeFacts(null, false, null, null, false, null);

    /** An option that tells the runtime how many threads to run at once. */
    public record Parallelism(int threads, String option) {}

    public boolean isJvm() {
        return JVM.equals(name);
    }
}
