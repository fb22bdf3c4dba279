package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;

/**
 * Looks for the longest time up to now in which a floor has risen steadily. The floor at some time is the lowest value since then, so memory that
 * was given back never counts. All tests compare parts of that time with each other, so they work alike for minutes and for days.
 *
 * <p>For example, a floor rises evenly from 100 to 170 MiB in 70 minutes. Without the last part of 10 minutes, each
 * third adds 20 MiB. So the growth is steady, at 1 MiB a minute. The histories of one thread can share a finder.
 *
 * <p>The history leaves out page cache, reclaimable slab and temporary peaks. Growth counts as steady if it still continues, and has added at least 4Mi
 * and 3 % of the current use.
 */
public final class TrendFinder implements FloorHistory.Visitor {
    private static final int MIN_SECONDS = 120;

    /** The fewest slots of a trend. Any two lie on a line, and the kubelet measures disks only every 1 to 2 minutes. */
    private static final int MIN_VALUES = 4;

    private static final long MIN_RISE_BYTES = 4 << 20;
    private static final double MIN_RISE_SHARE = 0.03;

    /** A span has three thirds of two parts each, and a last part, whose floor a garbage collection may yet lower. */
    private static final int PARTS = 7;

    /** Growth has levelled off if it has paused for this long, and for as long as it took to add this share of the use. */
    private static final int LEVEL_SECONDS = 300;

    private static final double LEVEL_SHARE = 0.01;

    /** The known slots, newest first: their ages in seconds, and their values and floors in bytes. */
    private final int[] ages = new int[FloorHistory.RINGS * FloorHistory.SLOTS];

    private final long[] values = new long[ages.length];
    private final long[] floors = new long[ages.length];
    private int size;

    /** A {@link Trend} that a tick can fill without allocating. */
    static final class Found {
        long fromBytes;
        long toBytes;
        int seconds;
        long peakBytes;
        double rate;
        long restBytes;
        boolean isLevel;

        Trend toTrend(long lastBytes) {
            long highestBytes = Math.max(peakBytes, lastBytes);
            return new Trend(fromBytes, toBytes, seconds, highestBytes, rate, restBytes < 0 ? null : restBytes);
        }
    }

    @Override
    public void slot(int secondsAgo, long bytes) {
        ages[size] = secondsAgo;
        values[size] = bytes;
        floors[size] = size == 0 ? bytes : Math.min(bytes, floors[size - 1]);
        size++;
    }

    /** Returns true, and only then fills {@code found}, if the history has a trend. */
    boolean find(FloorHistory history, boolean wasGrowing, Found found) {
        size = 0;
        history.visit(this);
        double foundRate = 0;
        for (int start = size - 1; start >= MIN_VALUES - 1 && ages[start] >= MIN_SECONDS; start--) {
            double rate = steadyRate(start, wasGrowing); // milder for a known trend, so that it does not come and go
            // A fast leak can begin on top of a slow one.
            boolean isFaster = foundRate == 0
                    || (rate > 2 * foundRate && 3 * (floors[0] - floors[start]) > found.toBytes - found.fromBytes);
            if (rate > 0 && isFaster && exceedsNoise(start) && isNewHigh(start)) {
                foundRate = rate;
                found.fromBytes = floors[start];
                found.toBytes = floors[0];
                found.seconds = ages[start];
                found.peakBytes = highestSince(ages[start] / PARTS);
                found.rate = rate;
                found.restBytes = remainingBytes(start);
                found.isLevel = isLevel(rate);
            }
        }
        return foundRate > 0;
    }

    /** Returns the floor's growth since the slot {@code start} in bytes per second; 0 if that growth is not steady. */
    private double steadyRate(int start, boolean isMild) {
        double minRiseBytes = Math.max(MIN_RISE_BYTES, MIN_RISE_SHARE * floors[0]);
        if (floors[0] - floors[start] < minRiseBytes) {
            return 0;
        }
        double partSeconds = (double) ages[start] / PARTS;
        double firstRise = rise(start, 1);
        double secondRise = rise(start, 2);
        double thirdRise = rise(start, 3);
        double lastPartRise = floors[0] - floorAt(partSeconds);
        double meanRise = (firstRise + secondRise + thirdRise) / 3;
        boolean isSteady = 3 * meanRise >= minRiseBytes
                && Math.min(firstRise, Math.min(secondRise, thirdRise)) >= (isMild ? 0.35 : 0.5) * meanRise
                && thirdRise >= (isMild ? 0.5 : 0.7) * firstRise
                && lastPartRise >= (isMild ? 0.05 : 0.25) * meanRise;
        return isSteady ? (secondRise + thirdRise) / (4 * partSeconds) : 0;
    }

    /** Returns true if the floor has lately risen by less than a tenth of what this rate predicts. */
    private boolean isLevel(double bytesPerSecond) {
        double seconds = Math.max(LEVEL_SECONDS, LEVEL_SHARE * floors[0] / bytesPerSecond);
        return seconds < ages[size - 1] && floors[0] - floorAt(seconds) < 0.1 * bytesPerSecond * seconds;
    }

    /** Returns the floor's rise in bytes in one third (1 is the oldest) of the span since the slot {@code start}. */
    private double rise(int start, int third) {
        double partSeconds = (double) ages[start] / PARTS;
        return floorAt((PARTS - 2 * third) * partSeconds) - floorAt((PARTS + 2 - 2 * third) * partSeconds);
    }

    /** Returns the sum of all future rises, if each shrinks by the same factor; -1 if that factor is above 0.9. */
    private long remainingBytes(int start) {
        double factor = Math.max(rise(start, 2) / rise(start, 1), rise(start, 3) / rise(start, 2));
        return factor > 0.9 ? -1 : (long) (rise(start, 3) * factor / (1 - factor));
    }

    /** Returns true if the rise is far above the noise, which lifts a floor too: fewer values have a higher minimum. */
    private boolean exceedsNoise(int start) {
        double noiseByteSeconds = 0;
        for (int i = 0; i < start; i++) {
            noiseByteSeconds += (double) (values[i] - floors[i]) * (ages[i + 1] - ages[i]);
        }
        return noiseByteSeconds / ages[start] <= 0.3 * (floorAt((double) ages[start] / PARTS) - floors[start]);
    }

    /** Returns the floor at this age, interpolated between the two nearest slots. */
    private double floorAt(double ageSeconds) {
        int older = 1;
        while (older < size - 1 && ages[older] < ageSeconds) {
            older++;
        }
        double share = Math.max(0, (ageSeconds - ages[older - 1]) / (ages[older] - ages[older - 1]));
        return floors[older - 1] + share * (floors[older] - floors[older - 1]);
    }

    /**
     * Returns false if the memory stayed about as high at an earlier time, and came down again. That is a garbage
     * collector's sawtooth, or a daily cycle. A large daily cycle looks like a leak on its first day, because the
     * history has no earlier peak yet.
     */
    private boolean isNewHigh(int start) {
        double highBytes = floors[0] - 0.7 * (floors[0] - floors[start]);
        int lastLowAge = ages[start];
        for (int i = start + 1; i < size; i++) {
            if (values[i] < highBytes) {
                lastLowAge = ages[i];
            } else if (ages[i] - lastLowAge >= ages[start] / PARTS) {
                return false;
            }
        }
        return true;
    }

    private long highestSince(int ageSeconds) {
        long highest = 0;
        for (int i = 0; i < size && ages[i] <= ageSeconds; i++) {
            highest = Math.max(highest, values[i]);
        }
        return highest;
    }
}
