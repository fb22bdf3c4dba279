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
    /** Stands for any option that changes how the JVM sizes its default heap. Without -Xmx, the heap may then not be a percentage of the limit. */
    OTHER_RAM("-XX:MaxRAM"),
    /** Stands for any option that can shrink the address space that the JVM reserves for classes. */
    CLASS_SPACE("-XX:CompressedClassSpaceSize"),
    /** Present if the variable JDK_JAVA_OPTIONS sets any option of this enum. Java 8 ignores that variable. */
    SINCE_JAVA_9("JDK_JAVA_OPTIONS"),
    /** Stands for any option that chooses a garbage collector. */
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

    /** Returns the option's name as users write it. */
    public String text() {
        return text;
    }
}
