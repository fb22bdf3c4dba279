package io.kubepods.measure.history;

/** The working set of a cgroup: every value of the last minute, and before that the highest of each ten seconds. */
public final class MemoryHistory {
    private static final long SECOND = 1_000_000_000L;
    private static final int SPAN = 10;

    private final Ring seconds = new Ring();
    private final Ring spans = new Ring();

    /** Of the limit, without what the kernel can free. */
    private final Ring shares = new Ring();

    private final long origin;

    /** @param now {@link System#nanoTime()} of a tick */
    public MemoryHistory(long now) {
        origin = now;
    }

    public void add(long nanos, long bytes) {
        long second = second(nanos);
        seconds.add(second, (float) bytes);
        spans.add(Math.floorDiv(second, SPAN), (float) bytes);
    }

    public void addShare(long nanos, double share) {
        shares.add(Math.floorDiv(second(nanos), SPAN), (float) share);
    }

    private long second(long nanos) {
        return Math.round((double) (nanos - origin) / SECOND);
    }

    /** Adds a lower bound, unless the values of that time were higher anyway. */
    public void addIfHigher(long nanos, long bytes) {
        Series known = before(nanos);
        if (known.size() > 0 && bytes > known.values()[known.indexOfLastPeak()]) {
            add(nanos, bytes);
        }
    }

    /** The highest value of the last ten minutes, in bytes; 0 if there is none. */
    public long highest() {
        return (long) highest(spans);
    }

    /** The highest share of the last ten minutes; 0 if there is none. */
    public double highestShare() {
        return highest(shares);
    }

    private float highest(Ring ring) {
        float highest = 0;
        for (long span = spans.oldest(); span < spans.oldest() + Ring.SLOTS; span++) {
            highest = ring.get(span) > highest ? ring.get(span) : highest;
        }
        return highest;
    }

    /** In bytes. */
    public Series before(long endNanos) {
        Series.Builder series = new Series.Builder(endNanos);
        long firstSecond = seconds.oldest() + Math.floorMod(-seconds.oldest(), SPAN);
        for (long span = spans.oldest(); span * SPAN < firstSecond; span++) {
            series.add(origin + (span * SPAN + SPAN - 1) * SECOND, spans.get(span));
        }
        for (long second = firstSecond; second < firstSecond + Ring.SLOTS; second++) {
            series.add(origin + second * SECOND, seconds.get(second));
        }
        return series.build();
    }
}
