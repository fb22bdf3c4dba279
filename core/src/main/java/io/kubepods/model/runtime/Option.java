package io.kubepods.model.runtime;

/** The settings of runtimes and caches that decide their use of memory and CPUs. */
public enum Option {
    MAX_HEAP("-Xmx"),
    INITIAL_HEAP("-Xms"),
    MIN_HEAP("-XX:MinHeapSize"),
    YOUNG_GENERATION("-Xmn"),
    MAX_RAM_PERCENTAGE("-XX:MaxRAMPercentage"),
    MAX_RAM_FRACTION("-XX:MaxRAMFraction"),
    MIN_RAM_PERCENTAGE("-XX:MinRAMPercentage"),
    /** Without -Xmx, the JVM's heap may not be its percentage of the container's limit. */
    OTHER_RAM("-XX:MaxRAM"),
    /** The JVM may reserve fewer addresses for classes than usual. */
    CLASS_SPACE("-XX:CompressedClassSpaceSize"),
    /** Some options are from this variable, which Java 8 ignores. */
    SINCE_JAVA_9("JDK_JAVA_OPTIONS"),
    COLLECTOR("-XX:+UseG1GC"),
    ACTIVE_PROCESSORS("-XX:ActiveProcessorCount"),
    COLLECTOR_THREADS("-XX:ParallelGCThreads"),
    OLD_SPACE("--max-old-space-size"),
    OLD_SPACE_PERCENTAGE("--max-old-space-size-percentage"),
    DOTNET_HEAP("DOTNET_GCHeapHardLimit"),
    DOTNET_HEAP_PERCENTAGE("DOTNET_GCHeapHardLimitPercent"),
    DOTNET_PROCESSORS("DOTNET_PROCESSOR_COUNT"),
    GO_MEMORY("GOMEMLIMIT"),
    GO_PROCESSORS("GOMAXPROCS"),
    REDIS_MEMORY("--maxmemory"),
    MEMCACHED_MEMORY("-m");

    private final String text;

    Option(String text) {
        this.text = text;
    }

    /** As users write it. */
    public String text() {
        return text;
    }
}
