package io.kubepods.measure.history;

/** Keeps a cgroup's working set for ten minutes: one value a second for a minute, then the highest of ten seconds. */
public final class MemoryHistory {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int SPAN_SECONDS = 10;

    private final Ring bytesBySecond = new Ring();
    private final Ring bytesBySpan = new Ring();

    /** The shares of the limit that the kernel cannot free. */
    private final Ring sharesBySpan = new Ring();

    private final long originNanos;

    /** Creates an empty history whose seconds count from {@code now}, the {@link System#nanoTime()} of a tick. */
    public MemoryHistory(long now) {
        originNanos = now;
    }

    public void add(long nanos, long bytes) {
        long second = secondsSinceOrigin(nanos);
        bytesBySecond.add(second, (float) bytes);
        bytesBySpan.add(Math.floorDiv(second, SPAN_SECONDS), (float) bytes);
    }

    /** Adds the share of the memory limit that the kernel cannot free. */
    public void addShare(long nanos, double share) {
        sharesBySpan.add(Math.floorDiv(secondsSinceOrigin(nanos), SPAN_SECONDS), (float) share);
    }

    private long secondsSinceOrigin(long nanos) {
        return Math.round((double) (nanos - originNanos) / NANOS_PER_SECOND);
    }

    /** Adds a lower bound of the working set, if earlier values exist and their last peak is lower. */
    public void addIfHigher(long nanos, long bytes) {
        Series known = before(nanos);
        if (known.size() > 0 && bytes > known.values()[known.indexOfLastPeak()]) {
            add(nanos, bytes);
        }
    }

    /** The highest value of the last ten minutes, in bytes; 0 if there is none. */
    public long highest() {
        return (long) highest(bytesBySpan);
    }

    /** The highest share of the last ten minutes; 0 if there is none. */
    public double highestShare() {
        return highest(sharesBySpan);
    }

    private float highest(Ring ring) {
        float highest = 0;
        for (long span = bytesBySpan.oldest(); span < bytesBySpan.oldest() + Ring.SLOTS; span++) {
            highest = ring.get(span) > highest ? ring.get(span) : highest;
        }
        return highest;
    }

    /** Returns the working sets of the ten minutes before this time, in bytes. */
    public Series before(long endNanos) {
        Series.Builder series = new Series.Builder(endNanos);
        // Single seconds are used from the first start of a span in their ring. Whole spans cover the time before.
        long firstSecond = bytesBySecond.oldest() + Math.floorMod(-bytesBySecond.oldest(), SPAN_SECONDS);
        for (long span = bytesBySpan.oldest(); span * SPAN_SECONDS < firstSecond; span++) {
            series.add(originNanos + ((span + 1) * SPAN_SECONDS - 1) * NANOS_PER_SECOND, bytesBySpan.get(span));
        }
        for (long second = firstSecond; second < firstSecond + Ring.SLOTS; second++) {
            series.add(originNanos + second * NANOS_PER_SECOND, bytesBySecond.get(second));
        }
        return series.build();
    }
}
