package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the lowest values (the floor) of one amount for five days, in 384 bytes. The amount is, for example, a
 * container's unreclaimable memory. Each of six rings has 32 slots, and a slot keeps the lowest value of its time.
 * Slots are 15 s long in the first ring, and four times as long in each further ring.
 *
 * <p>For example, add 100, 80 and 120 MiB at 0, 5 and 20 s. The first ring then has 80 and 120, and the others have 80.
 *
 * <p>To replay a trace, {@link #add} its values, and pass each {@link #trend} to {@link Forecast#of}. A {@linkplain Forecast#isWarning warning}
 * is what the agent reports as a problem.
 */
public final class FloorHistory {
    static final int RINGS = 6;
    static final int SLOTS = 32;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int FINEST_SECONDS = 15;
    private static final char UNKNOWN = 0;
    private static final int SAVED_BYTES = Long.BYTES + 2 * Integer.BYTES + 1 + Character.BYTES * RINGS * SLOTS;

    /** The unit of a slot's value, which is a float with 11 bits of mantissa: exact to 0.05 %, and at most 16 TiB. */
    private static final int UNIT_BYTES = 4_096;

    private static final int DROPPED_BITS = 12;
    private static final int BITS_OF_ONE = Float.floatToRawIntBits(1);

    private final char[] slots = new char[RINGS * SLOTS];
    private final TrendFinder finder;
    private long originNanos;

    /** The time of the last value, in seconds since the origin. */
    private long lastSecond;

    /** The first second that counts for the trend. Earlier slots belong to a process that was killed. */
    private long trendStart;

    private long lastBytes;

    private final TrendFinder.Found found = new TrendFinder.Found();
    private boolean isGrowing;
    private long foundSecond;

    /** Creates an empty history that begins at this {@link System#nanoTime()}. */
    public FloorHistory(TrendFinder finder, long now) {
        this.finder = finder;
        originNanos = now;
    }

    /** Adds a value at this {@link System#nanoTime()}, and updates the trend every 15 s. Allocates nothing. */
    public void add(long nanos, long bytes) {
        long newSecond = Math.max(lastSecond, (nanos - originNanos) / NANOS_PER_SECOND);
        boolean isNewSlot = newSecond / FINEST_SECONDS > lastSecond / FINEST_SECONDS;
        char value = encode(bytes);
        for (int ring = 0; ring < RINGS; ring++) {
            long slot = newSecond / slotSeconds(ring);
            long firstNewSlot = Math.max(lastSecond / slotSeconds(ring), slot - SLOTS) + 1;
            for (long passed = firstNewSlot; passed <= slot; passed++) {
                slots[index(ring, passed)] = UNKNOWN;
            }
            int index = index(ring, slot);
            if (slots[index] == UNKNOWN || value < slots[index]) {
                slots[index] = value;
            }
        }
        lastSecond = newSecond;
        lastBytes = bytes;
        if (isNewSlot) {
            updateTrend();
        }
    }

    private void updateTrend() {
        isGrowing = finder.find(this, isGrowing, found);
        foundSecond = isGrowing ? lastSecond : foundSecond;
    }

    /** Leaves the values so far out of the trend. Call after an OOM kill of one process in a surviving container. */
    public void startAgain() {
        trendStart = lastSecond + 1;
        isGrowing = false;
    }

    /** Returns null unless the floor grows steadily now. */
    public @Nullable Trend trend() {
        return isGrowing ? found.toTrend(lastBytes) : null;
    }

    /** True if the growth of the {@link #trend} has paused. A trend outlasts a pause of an eighth of its length, because some leaks come in steps. */
    public boolean isLevel() {
        return isGrowing && found.isLevel;
    }

    /** Returns the trend for a termination's record, even if the growth has just stopped; null if none is recent. */
    public @Nullable Trend trendBeforeEnd() {
        // Memory cannot grow at a limit, and the last values may be from after the kill.
        boolean isRecent = found.seconds > 0 && lastSecond - foundSecond <= Math.max(60, found.seconds / 4);
        return isRecent ? found.toTrend(0) : null;
    }

    /** Returns the time from the start of the history to its last value. */
    public long seconds() {
        return lastSecond;
    }

    /** For each age in seconds, returns the floor so long before the last {@link #trend}. In a gap, that is the last known value. */
    public long[] before(int[] ages) {
        long skipped = lastSecond - foundSecond + FINEST_SECONDS; // that slot may be from after a kill
        long[] values = new long[ages.length];
        int[] newerSlotAge = {-1};
        visit(0, (secondsAgo, bytes) -> {
            for (int i = 0; i < ages.length; i++) {
                values[i] = ages[i] + skipped > newerSlotAge[0] ? bytes : values[i];
            }
            newerSlotAge[0] = secondsAgo;
        });
        return values;
    }

    /** Receives the known slots. */
    interface Visitor {
        /** Receives a slot's lowest value, and the time from the slot's start to the history's last value. */
        void slot(int secondsAgo, long bytes);
    }

    /** Visits the known slots, the newest first. For each time, it takes the finest ring that still has that time. */
    void visit(Visitor visitor) {
        visit(trendStart, visitor);
    }

    private void visit(long firstSecond, Visitor visitor) {
        long visitedFrom = lastSecond + 1;
        for (int ring = 0; ring < RINGS; ring++) {
            long slotSeconds = slotSeconds(ring);
            long oldest = Math.max(0, lastSecond / slotSeconds - SLOTS + 1);
            for (long slot = Math.floorDiv(visitedFrom - 1, slotSeconds); slot >= oldest; slot--) {
                char value = slots[index(ring, slot)];
                if (value != UNKNOWN && slot * slotSeconds >= firstSecond) {
                    visitor.slot((int) (lastSecond - slot * slotSeconds), decode(value));
                }
            }
            visitedFrom = oldest * slotSeconds;
        }
    }

    byte[] save() {
        ByteBuffer saved = ByteBuffer.allocate(SAVED_BYTES)
                .putLong(originNanos)
                .putInt((int) lastSecond)
                .putInt((int) trendStart);
        saved.put((byte) (isGrowing ? 1 : 0)).asCharBuffer().put(slots);
        return saved.array();
    }

    /**
     * Continues a saved history, unless it is damaged. {@link System#nanoTime()} is CLOCK_MONOTONIC, which all processes of a boot share, and which
     * cannot be set.
     */
    void restore(byte[] bytes, long now) {
        if (bytes.length != SAVED_BYTES) {
            return;
        }
        ByteBuffer saved = ByteBuffer.wrap(bytes);
        long savedOrigin = saved.getLong();
        int savedSecond = saved.getInt();
        long ageSeconds = (now - savedOrigin) / NANOS_PER_SECOND;
        if (savedSecond >= 0 && ageSeconds >= savedSecond && ageSeconds <= Integer.MAX_VALUE) {
            originNanos = savedOrigin;
            lastSecond = savedSecond;
            trendStart = saved.getInt();
            isGrowing = saved.get() == 1;
            saved.asCharBuffer().get(slots);
            updateTrend();
        }
    }

    private static long slotSeconds(int ring) {
        return (long) FINEST_SECONDS << (2 * ring);
    }

    private static int index(int ring, long slot) {
        return ring * SLOTS + (int) (slot % SLOTS);
    }

    /** Packs bytes into the 16 bits of a slot. The result is never {@link #UNKNOWN}. */
    private static char encode(long bytes) {
        int bits = Float.floatToRawIntBits(Math.max(1, (float) bytes / UNIT_BYTES)) - BITS_OF_ONE;
        return (char) Math.clamp(bits >> DROPPED_BITS, 1, Character.MAX_VALUE);
    }

    private static long decode(char value) {
        return (long) (Float.intBitsToFloat((value << DROPPED_BITS) + BITS_OF_ONE) * UNIT_BYTES);
    }
}
