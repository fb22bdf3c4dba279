package io.kubepods.model.runtime;

import java.util.Locale;

/**
 * The most memory that a runtime's heap may take.
 *
 * @param option the one that sets it
 * @param isFixed true if it is known to stay the same under another memory limit
 * @param initialBytes the JVM's -Xms; 0 if it is unknown
 */
public record Heap(long bytes, String option, boolean isFixed, long initialBytes) {
    private static final long MIB = 1 << 20;

    /** A JVM that does nothing takes about this for classes, compiled code and threads. */
    private static final long LEAST_BESIDE_JVM = 48 * MIB;

    private static final long USUALLY_BESIDE = 128 * MIB;

    /** Elasticsearch's launcher has -Xmx64m (bin/elasticsearch-cli, version 8). */
    public static final long MOST_OF_LAUNCHER = 128 * MIB;

    public static Heap ofJvm(long bytes, long initialBytes) {
        return new Heap(bytes, Option.MAX_HEAP.text(), true, initialBytes);
    }

    /** GOMEMLIMIT covers all memory of Go's runtime, not only the heap. */
    public boolean isWholeRuntime() {
        return option.equals(Option.GO_MEMORY.text());
    }

    public boolean isPercentage() {
        return option.toLowerCase(Locale.ROOT).contains("percent");
    }

    /** Returns the option with this size, as its runtime accepts it. */
    public String optionFor(long otherBytes, long limitBytes) {
        long unit = option.startsWith("DOTNET") ? 1 : MIB;
        String maximum = optionWith(isPercentage() ? 100 * otherBytes / limitBytes : otherBytes / unit);
        return initialBytes > otherBytes ? "-Xms" + otherBytes / MIB + "m " + maximum : maximum;
    }

    /** @param value in the option's own unit. Java 8 refuses a percentage without a decimal point (JDK-8219312) */
    public String optionWith(long value) {
        if (option.startsWith("DOTNET")) {
            return option + "=0x" + Long.toHexString(value).toUpperCase(Locale.ROOT);
        }
        if (option.startsWith("-X")) {
            return isPercentage() ? option + "=" + value + ".0" : option + value + "m";
        }
        return option + "=" + value + (isWholeRuntime() ? "MiB" : "");
    }

    /** True if a full heap leaves too little of this limit for the rest of the process. */
    public boolean isTooLargeFor(long limitBytes) {
        long beside = Math.min(bytes / 6, 256 * MIB + bytes / 12);
        long least = option.startsWith("-X") ? LEAST_BESIDE_JVM : 0;
        return bytes + (isWholeRuntime() ? 0 : Math.max(least, beside)) > limitBytes;
    }

    /** True if a higher limit may make it larger. No script computes a heap that exceeds the limit. */
    public boolean mayFollow(long limitBytes) {
        return isPercentage() || (!isFixed && bytes <= limitBytes);
    }

    /** True for a GOMEMLIMIT that follows the limit. With GOGC=off, Go fills any such limit, so its use shows no need. */
    public boolean fillsAnyLimit(long limitBytes) {
        return isWholeRuntime() && mayFollow(limitBytes);
    }

    /** A memory limit that leaves the usual room beside this heap. */
    public long fittingLimit() {
        long beside = isWholeRuntime() ? bytes / 10 : Math.max(USUALLY_BESIDE, bytes / 3);
        return (bytes + beside + 16 * MIB - 1) / (16 * MIB) * (16 * MIB);
    }

    /** A heap that leaves the usual room below this limit, in whole MiB. */
    public long fittingBytes(long limitBytes) {
        long beside = isWholeRuntime() ? limitBytes / 10 : Math.max(USUALLY_BESIDE, limitBytes / 4);
        return Math.max(limitBytes / 2, limitBytes - beside) / MIB * MIB;
    }
}
