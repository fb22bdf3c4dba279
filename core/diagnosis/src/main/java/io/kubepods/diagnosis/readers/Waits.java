package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Value;
import java.util.Arrays;

/**
 * Keeps how much a container's counters of waits and memory limits rose, in the last minute and the last five. For each
 * interval, call {@link #next}, then {@link #set}. If IO_WAIT rises by 3 s in a minute, its share is 0.05.
 */
final class Waits {
    public enum Counter {
        /** Microseconds in which all the container's tasks waited for memory, and for I/O. */
        MEMORY_WAIT,
        IO_WAIT,
        /** How often memory.max was reached: the container's, its pod's, and that of the slices above. */
        OWN_LIMIT,
        POD_LIMIT,
        SLICE_LIMIT,
        /** Hits of a limit that the container has set on a cgroup inside it. */
        INNER_LIMIT,
        /** How often the container or its pod was above memory.high. */
        HIGH,
        /** Reclaimed memory in bytes. The next two counters are in bytes too. */
        RECLAIMED,
        /** Cache that was read again after reclaim. Even a single read of a file that was just dropped counts. */
        REFAULTED,
        SWAPPED_IN
    }

    /** A container that has just started and has waited less is not held back yet, however large the share is. */
    private static final double MIN_YOUNG_WAIT_SECONDS = 6;

    private final long[] lastValues = new long[Counter.values().length];
    private final Window minute = new Window(60, 0);
    private final Window fiveMinutes = new Window(300, 55);
    private final LastShortage lastShortage = new LastShortage();
    private final boolean isSeenFromBirth;
    private boolean hasBegun;
    private long lastTime;

    /** The container's memory in the last interval in which it was short of it. */
    public static final class LastShortage {
        public long usageBytes = Value.ABSENT;
        public long cacheBytes = Value.ABSENT;
        public long limitBytes = Value.ABSENT;
        public long podLimitBytes = Value.ABSENT;
        public long highBytes = Value.ABSENT;

        public void record(long usage, long cache, long limit, long podLimit, long high) {
            usageBytes = usage;
            cacheBytes = cache;
            limitBytes = limit;
            podLimitBytes = podLimit;
            highBytes = high;
        }

        /** Returns true if the container's or the pod's limit is higher now. */
        boolean isBelow(long limit, long podLimit) {
            return (limitBytes != Value.ABSENT && limitBytes < limit)
                    || (podLimitBytes != Value.ABSENT && podLimitBytes < podLimit);
        }
    }

    /** The rises of the counters in a sliding window. It is a ring of six slots, each with one or more intervals. */
    public final class Window {
        private static final int COUNTERS = Counter.values().length;
        private static final int SLOTS = 6;
        private static final float[] NO_RISES = new float[SLOTS * COUNTERS];
        /** Ticks are never exactly on time. */
        private static final int TOLERANCE_SECONDS = 5;

        private final int lengthSeconds;
        private final int minSlotSeconds;
        private final float[] slotSeconds = new float[SLOTS];
        /** The rises by slot and counter. Allocated at the first rise, because most containers never wait. */
        private float[] rises = NO_RISES;

        private int newest;

        private Window(int lengthSeconds, int minSlotSeconds) {
            this.lengthSeconds = lengthSeconds;
            this.minSlotSeconds = minSlotSeconds;
        }

        private void next(float elapsedSeconds) {
            if (slotSeconds[newest] >= minSlotSeconds) {
                newest = (newest + 1) % SLOTS;
                slotSeconds[newest] = 0;
                if (hasRisen()) {
                    Arrays.fill(rises, newest * COUNTERS, (newest + 1) * COUNTERS, 0);
                }
            }
            slotSeconds[newest] += elapsedSeconds;
        }

        @SuppressWarnings("ReferenceEquality") // NO_RISES is shared
        private boolean hasRisen() {
            return rises != NO_RISES;
        }

        private void add(Counter counter, long rise) {
            rises = hasRisen() ? rises : NO_RISES.clone();
            rises[newest * COUNTERS + counter.ordinal()] += (float) rise;
        }

        private void forgetMemory() {
            for (int i = 0; hasRisen() && i < rises.length; i++) {
                rises[i] = i % COUNTERS == Counter.IO_WAIT.ordinal() ? rises[i] : 0;
            }
        }

        /** The time that the sums cover; 0 before the end of the first interval. */
        public double seconds() {
            double covered = 0;
            for (int age = 0; age < SLOTS && !isFull(covered); age++) {
                covered += slotSeconds[slot(age)];
            }
            return covered;
        }

        public long sum(Counter counter) {
            double covered = 0;
            double sum = 0;
            for (int age = 0; age < SLOTS && !isFull(covered); age++) {
                covered += slotSeconds[slot(age)];
                sum += rises[slot(age) * COUNTERS + counter.ordinal()];
            }
            return Math.round(sum);
        }

        /** The share of the time in which all tasks waited, from 0 to 1; NaN if unknown. */
        public double share(Counter wait) {
            double covered = seconds();
            if (covered == 0 || lastValues[wait.ordinal()] == Value.ABSENT) {
                return Double.NaN;
            }
            double waitedSeconds = sum(wait) / 1e6;
            boolean isShortWaitAtStart = isSeenFromBirth && !isFull(covered) && waitedSeconds < MIN_YOUNG_WAIT_SECONDS;
            return Math.min(1, waitedSeconds / (isShortWaitAtStart ? lengthSeconds : covered));
        }

        private boolean isFull(double coveredSeconds) {
            return coveredSeconds >= lengthSeconds - TOLERANCE_SECONDS;
        }

        private int slot(int age) {
            return Math.floorMod(newest - age, SLOTS);
        }
    }

    /** Creates empty windows. If the agent has seen the container's birth, all counters were 0 at {@code now}. */
    public Waits(boolean isSeenFromBirth, long now) {
        this.isSeenFromBirth = isSeenFromBirth;
        hasBegun = isSeenFromBirth;
        lastTime = now;
        Arrays.fill(lastValues, isSeenFromBirth ? 0 : Value.ABSENT);
    }

    /** Returns true once the first interval has ended. */
    public boolean hasHistory() {
        return minute.seconds() > 0;
    }

    public LastShortage lastShortage() {
        return lastShortage;
    }

    public Window minute() {
        return minute;
    }

    /** Returns the window that alerts look at. */
    public Window fiveMinutes() {
        return fiveMinutes;
    }

    /** Forgets all about memory. Call after a limit has risen, or the old shortage would ask for the next raise. */
    void forgetShortage() {
        minute.forgetMemory();
        fiveMinutes.forgetMemory();
        lastShortage.record(Value.ABSENT, Value.ABSENT, Value.ABSENT, Value.ABSENT, Value.ABSENT);
    }

    /** Sets the value that the counter had at the container's birth. */
    public void start(Counter counter, long value) {
        lastValues[counter.ordinal()] = value;
    }

    /** Begins to record the interval that ends now. */
    public void next(long now) {
        float elapsed = hasBegun ? (now - lastTime) / 1e9f : 0;
        minute.next(elapsed);
        fiveMinutes.next(elapsed);
        hasBegun = true;
        lastTime = now;
    }

    /**
     * Records a counter's value, and returns how much it has risen.
     *
     * @param value {@link Value#ABSENT} if it is unknown. Then the next value is not compared with an earlier one.
     */
    public long set(Counter counter, long value) {
        long before = lastValues[counter.ordinal()];
        long rise = before == Value.ABSENT || value < before ? 0 : value - before;
        lastValues[counter.ordinal()] = value;
        if (rise > 0) {
            minute.add(counter, rise);
            fiveMinutes.add(counter, rise);
        }
        return rise;
    }
}
