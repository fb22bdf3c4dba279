package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;

/**
 * Looks for the longest time up to now in which a floor has risen steadily. The floor at some time is the lowest value since then, so memory that
 * was given back never counts. All tests compare parts of that time with each other, so they work alike for minutes and for days.
 *
 * <p>The histories of one thread can share a finder.
 *
 * <p>The history leaves out page cache, reclaimable slab and temporary peaks. Growth counts as steady if it still continues, and has added at least 4Mi
 * and 3 % of the current use.
 */
public final class TrendFinder implements FloorHistory.Visitor {
    private static final int MIN_SECONDS = 120;

    /** The kubelet measures disk space only every one or two minutes. Two values always lie on a line. */
    private static final int MIN_VALUES = 4;

    private static final long MIN_RISE_BYTES = 4 << 20;
    private static final double MIN_RISE_SHARE = 0.03;

    /** Three thirds of two parts each, and a last part. Its floor is not certain yet, because a collection may still come. */
    private static final int PARTS = 7;

    /** Growth has levelled off if it has paused for this long, and for as long as it took to add this share of the use. */
    private static final int LEVEL_SECONDS = 300;

    private static final double LEVEL_SHARE = 0.01;

    /** The known slots, newest first. */
    private final int[] ages = new int[FloorHistory.RINGS * FloorHistory.SLOTS];

    private final long[] values = new long[ages.length];
    private final long[] floors = new long[ages.length];
    private int size;

    /** A {@link Trend} that a tick can fill without allocating. */
    static final class Found {
        long from;
        long to;
        int seconds;
        long peak;
        double rate;
        long rest;
        boolean isLevel;

        Trend toTrend(long lastBytes) {
            return new Trend(from, to, seconds, Math.max(peak, lastBytes), rate, rest < 0 ? null : rest);
        }
    }

    @Override
    public void slot(int secondsAgo, long bytes) {
        ages[size] = secondsAgo;
        values[size] = bytes;
        floors[size] = size == 0 ? bytes : Math.min(bytes, floors[size - 1]);
        size++;
    }

    /**
     * @param wasGrowing makes the tests milder, so that the verdict does not come and go
     * @param found is changed only if this returns true
     */
    boolean find(FloorHistory history, boolean wasGrowing, Found found) {
        size = 0;
        history.visit(this);
        double longerRate = 0;
        for (int start = size - 1; start >= MIN_VALUES - 1 && ages[start] >= MIN_SECONDS; start--) {
            double rate = steadyRate(start, wasGrowing);
            // A fast leak can begin on top of a slow one.
            boolean isFaster = longerRate == 0
                    || (rate > 2 * longerRate && 3 * (floors[0] - floors[start]) > found.to - found.from);
            if (rate > 0 && isFaster && standsOut(start) && isNewGround(start)) {
                longerRate = rate;
                found.from = floors[start];
                found.to = floors[0];
                found.seconds = ages[start];
                found.peak = highestSince(ages[start] / PARTS);
                found.rate = rate;
                found.rest = rest(start);
                found.isLevel = isLevel(rate);
            }
        }
        return longerRate > 0;
    }

    /** Returns bytes per second, or 0 if the floor has not risen steadily since this slot. */
    private double steadyRate(int start, boolean isMild) {
        double least = Math.max(MIN_RISE_BYTES, MIN_RISE_SHARE * floors[0]);
        if (floors[0] - floors[start] < least) {
            return 0;
        }
        double part = (double) ages[start] / PARTS;
        double first = rise(start, 1);
        double second = rise(start, 2);
        double third = rise(start, 3);
        double last = floors[0] - floorAt(part);
        double mean = (first + second + third) / 3;
        boolean isSteady = 3 * mean >= least
                && Math.min(first, Math.min(second, third)) >= (isMild ? 0.35 : 0.5) * mean
                && third >= (isMild ? 0.5 : 0.7) * first
                && last >= (isMild ? 0.05 : 0.25) * mean;
        return isSteady ? (second + third) / (4 * part) : 0;
    }

    private boolean isLevel(double rate) {
        double seconds = Math.max(LEVEL_SECONDS, LEVEL_SHARE * floors[0] / rate);
        return seconds < ages[size - 1] && floors[0] - floorAt(seconds) < 0.1 * rate * seconds;
    }

    /** @param third from 1 for the oldest to 3 */
    private double rise(int start, int third) {
        double part = (double) ages[start] / PARTS;
        return floorAt((PARTS - 2 * third) * part) - floorAt((PARTS + 2 - 2 * third) * part);
    }

    /** The sum of all later rises, if each is smaller by the same factor; -1 if the growth does not slow down. */
    private long rest(int start) {
        double factor = Math.max(rise(start, 2) / rise(start, 1), rise(start, 3) / rise(start, 2));
        return factor > 0.9 ? -1 : (long) (rise(start, 3) * factor / (1 - factor));
    }

    /** The floor of mere noise rises too, because the lowest of fewer values is higher. */
    private boolean standsOut(int start) {
        double above = 0;
        for (int i = 0; i < start; i++) {
            above += (double) (values[i] - floors[i]) * (ages[i + 1] - ages[i]);
        }
        return above / ages[start] <= 0.3 * (floorAt((double) ages[start] / PARTS) - floors[start]);
    }

    private double floorAt(double age) {
        int older = 1;
        while (older < size - 1 && ages[older] < age) {
            older++;
        }
        double share = Math.max(0, (age - ages[older - 1]) / (ages[older] - ages[older - 1]));
        return floors[older - 1] + share * (floors[older] - floors[older - 1]);
    }

    /**
     * False if the memory stayed about as high at an earlier time, and came down again: a collector's sawtooth, or a daily cycle.
     * A large daily cycle looks like a leak on its first day, because the history has no earlier peak yet.
     */
    private boolean isNewGround(int start) {
        double bar = floors[0] - 0.7 * (floors[0] - floors[start]);
        int highUntil = ages[start];
        for (int i = start + 1; i < size; i++) {
            if (values[i] < bar) {
                highUntil = ages[i];
            } else if (ages[i] - highUntil >= ages[start] / PARTS) {
                return false;
            }
        }
        return true;
    }

    private long highestSince(int age) {
        long highest = 0;
        for (int i = 0; i < size && ages[i] <= age; i++) {
            highest = Math.max(highest, values[i]);
        }
        return highest;
    }
}
