package io.kubepods.measure.storage;

/** The last 32 measurements of one amount. Finds steady growth in them, which a single step, a sawtooth and growth that levels off are not. */
final class DiskTrend {
    private static final int SIZE = 32;

    /** A window is cut into this many parts, and each must have a higher floor than the one before. */
    private static final int PARTS = 4;

    private static final long DAY_SECONDS = 86_400;

    /** Growth levels off if its last rate is below this share of its first. */
    private static final double LEVELS_OFF = 0.4;

    private final long[] seconds = new long[SIZE];
    private final long[] amounts = new long[SIZE];
    private int count;

    /** The largest drop of the last day. A cycle can be longer than the measurements reach back. */
    private long drop;

    private long droppedAt;

    /** Ignores a repeated measurement. The kubelet measures volumes only every one or two minutes. */
    void add(long second, long amount) {
        if (count > 0 && second <= seconds[count - 1]) {
            if (second == seconds[count - 1]) {
                return;
            }
            count = 0; // the clock was set back
        }
        long fall = count == 0 ? 0 : Math.max(0, amounts[count - 1] - amount);
        if (fall >= drop || second - droppedAt > DAY_SECONDS) {
            drop = fall;
            droppedAt = second;
        }
        if (count == SIZE) {
            count--;
            System.arraycopy(seconds, 1, seconds, 0, count);
            System.arraycopy(amounts, 1, amounts, 0, count);
        }
        seconds[count] = second;
        amounts[count++] = amount;
    }

    /** The rate is that of the shortest window with growth, and the duration that of the longest. */
    Use use() {
        double rate = 0;
        long duration = 0;
        for (int length = PARTS; length <= count; length *= 2) {
            int from = count - length;
            double found = outgrowsDrops(from) && continues(from) ? rate(from) : 0;
            if (found > 0) {
                rate = rate > 0 ? rate : found;
                duration = seconds[count - 1] - seconds[from];
            }
        }
        return new Use(amounts[count - 1], rate, duration);
    }

    private double rate(int from) {
        int step = (count - from) / PARTS;
        double[] rates = new double[PARTS - 1];
        double least = Double.MAX_VALUE;
        double mean = 0;
        for (int i = 0; i < rates.length; i++) {
            int at = from + i * step;
            rates[i] = (double) (floor(at + step, step) - floor(at, step)) / (seconds[at + step] - seconds[at]);
            least = Math.min(least, rates[i]);
            mean += rates[i] / rates.length;
        }
        return rates[rates.length - 1] < LEVELS_OFF * rates[0] ? 0 : Math.min(mean, 2 * least);
    }

    private long floor(int from, int length) {
        long floor = Long.MAX_VALUE;
        for (int i = from; i < from + length; i++) {
            floor = Math.min(floor, amounts[i]);
        }
        return floor;
    }

    /** A program that has deleted as much before will probably do so again. */
    private boolean outgrowsDrops(int from) {
        return amounts[count - 1] - amounts[from] > 2 * drop;
    }

    /** False if the present pause is longer than all earlier ones. */
    private boolean continues(int from) {
        double smallestRise = (amounts[count - 1] - amounts[from]) / (4.0 * (count - from));
        int pause = 0;
        int longest = 0;
        for (int i = from + 1; i < count; i++) {
            if (amounts[i] - amounts[i - 1] < smallestRise) {
                pause++;
            } else {
                longest = Math.max(longest, pause);
                pause = 0;
            }
        }
        return pause <= longest;
    }
}
