package io.kubepods.model.runtime;

import java.util.Locale;

/**
 * The most memory that a runtime's heap may take.
 *
 * @param option the name of the option that sets the size
 * @param isFixed true if the size is known to stay the same under another memory limit
 * @param initialBytes the JVM's -Xms; 0 if it is unknown
 */
public record Heap(long bytes, String option, boolean isFixed, long initialBytes) {
    private static final long MIB = 1 << 20;

    /** A JVM that does nothing takes about this for classes, compiled code and threads. */
    private static final long MIN_JVM_NON_HEAP_BYTES = 48 * MIB;

    private static final long USUAL_NON_HEAP_BYTES = 128 * MIB;

    /** The largest heap of a launcher process, in bytes. Elasticsearch's has -Xmx64m (bin/elasticsearch-cli, v8). */
    public static final long MOST_OF_LAUNCHER = 128 * MIB;

    public static Heap ofJvm(long bytes, long initialBytes) {
        return new Heap(bytes, Option.MAX_HEAP.text(), true, initialBytes);
    }

    /** Returns true for GOMEMLIMIT, which covers all memory of Go's runtime, not only the heap. */
    public boolean isWholeRuntime() {
        return option.equals(Option.GO_MEMORY.text());
    }

    public boolean isPercentage() {
        return option.toLowerCase(Locale.ROOT).contains("percent");
    }

    /** Returns the option for a heap of this size under this limit, such as -Xmx512m. Lowers a larger -Xms too. */
    public String optionFor(long otherBytes, long limitBytes) {
        long unit = option.startsWith("DOTNET") ? 1 : MIB;
        String maximum = optionWith(isPercentage() ? 100 * otherBytes / limitBytes : otherBytes / unit);
        return initialBytes > otherBytes ? "-Xms" + otherBytes / MIB + "m " + maximum : maximum;
    }

    /** Returns the option with a value in its own unit. Java 8 needs a decimal point in a percentage (JDK-8219312). */
    public String optionWith(long value) {
        if (option.startsWith("DOTNET")) {
            return option + "=0x" + Long.toHexString(value).toUpperCase(Locale.ROOT);
        }
        if (option.startsWith("-X")) {
            return isPercentage() ? option + "=" + value + ".0" : option + value + "m";
        }
        return option + "=" + value + (isWholeRuntime() ? "MiB" : "");
    }

    /** Returns true if a full heap leaves too little for the rest of the process. A JVM's 768 MiB need 896 MiB. */
    public boolean isTooLargeFor(long limitBytes) {
        long nonHeapBytes = Math.min(bytes / 6, 256 * MIB + bytes / 12);
        long minNonHeapBytes = option.startsWith("-X") ? MIN_JVM_NON_HEAP_BYTES : 0;
        return bytes + (isWholeRuntime() ? 0 : Math.max(minNonHeapBytes, nonHeapBytes)) > limitBytes;
    }

    /** Returns true if a higher limit may enlarge the heap. A heap above the limit was not computed by a script. */
    public boolean mayFollow(long limitBytes) {
        return isPercentage() || (!isFixed && bytes <= limitBytes);
    }

    /** True for a GOMEMLIMIT that follows the limit. With GOGC=off, Go fills any such limit, so its use shows no need. */
    public boolean fillsAnyLimit(long limitBytes) {
        return isWholeRuntime() && mayFollow(limitBytes);
    }

    /** Returns a memory limit with the usual room beside this heap, such as 1,024 MiB for a JVM's 768 MiB. */
    public long fittingLimit() {
        long nonHeapBytes = isWholeRuntime() ? bytes / 10 : Math.max(USUAL_NON_HEAP_BYTES, bytes / 3);
        return (bytes + nonHeapBytes + 16 * MIB - 1) / (16 * MIB) * (16 * MIB);
    }

    /** A heap that leaves the usual room below this limit, in whole MiB. */
    public long fittingBytes(long limitBytes) {
        long nonHeapBytes = isWholeRuntime() ? limitBytes / 10 : Math.max(USUAL_NON_HEAP_BYTES, limitBytes / 4);
        return Math.max(limitBytes / 2, limitBytes - nonHeapBytes) / MIB * MIB;
    }
}
