package io.kubepods.model.runtime;

/** The settings of runtimes and caches that decide their use of memory and CPUs. */
public enum Option {
    MAX_HEAP("-Xmx"),
    INITIAL_HEAP("-Xms"),
    MAX_RAM_PERCENTAGE("-XX:MaxRAMPercentage"),
    MIN_RAM_PERCENTAGE("-XX:MinRAMPercentage"),
    /** The JVM does not take its percentages of the container's limit. */
    OTHER_RAM("-XX:MaxRAM"),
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
