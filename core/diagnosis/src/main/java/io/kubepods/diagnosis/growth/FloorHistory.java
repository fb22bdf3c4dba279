package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The floor of one amount, such as a container's memory that cannot be reclaimed, for five days in 384 bytes. Each of six rings keeps the lowest value of its last
 * 32 slots, which are 15 s long in the first ring, and four times as long in each further one.
 *
 * <p>To replay a trace, {@link #add} its values, and pass each {@link #trend} to {@link Forecast#of}. A {@linkplain Forecast#isWarning warning}
 * is what the agent reports as a problem.
 */
public final class FloorHistory {
    static final int RINGS = 6;
    static final int SLOTS = 32;

    private static final long SECOND = 1_000_000_000L;
    private static final int FINEST_SECONDS = 15;
    private static final char UNKNOWN = 0;
    private static final int SAVED_BYTES = Long.BYTES + 2 * Integer.BYTES + 1 + Character.BYTES * RINGS * SLOTS;

    /** A value is a float of 4 KiB units with 11 bits of mantissa: exact to 0.05 %, and at most 16 TiB. */
    private static final int UNIT = 4_096;

    private static final int DROPPED_BITS = 12;
    private static final int BITS_OF_ONE = Float.floatToRawIntBits(1);

    private final char[] slots = new char[RINGS * SLOTS];
    private final TrendFinder finder;
    private long origin;

    /** The time of the last value, since the origin. */
    private long second;

    /** Slots that begin before this second belong to a process that was killed. */
    private long since;

    private long lastBytes;

    private final TrendFinder.Found found = new TrendFinder.Found();
    private boolean isGrowing;
    private long foundAt;

    /** @param now {@link System#nanoTime()} */
    public FloorHistory(TrendFinder finder, long now) {
        this.finder = finder;
        origin = now;
    }

    /** Allocates nothing. */
    public void add(long nanos, long bytes) {
        long now = Math.max(second, (nanos - origin) / SECOND);
        boolean isNewSlot = now / FINEST_SECONDS > second / FINEST_SECONDS;
        char value = encode(bytes);
        for (int ring = 0; ring < RINGS; ring++) {
            long slot = now / width(ring);
            for (long passed = Math.max(second / width(ring), slot - SLOTS) + 1; passed <= slot; passed++) {
                slots[index(ring, passed)] = UNKNOWN;
            }
            int index = index(ring, slot);
            if (slots[index] == UNKNOWN || value < slots[index]) {
                slots[index] = value;
            }
        }
        second = now;
        lastBytes = bytes;
        if (isNewSlot) {
            look();
        }
    }

    private void look() {
        isGrowing = finder.find(this, isGrowing, found);
        foundAt = isGrowing ? second : foundAt;
    }

    /** Call after an OOM kill that the container has survived. What grows afterwards is another process. */
    public void startAgain() {
        since = second + 1;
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

    /** Also returns growth that has just stopped: memory cannot grow at a limit, and the last values may be from after the kill. */
    public @Nullable Trend trendBeforeEnd() {
        boolean isRecent = found.seconds > 0 && second - foundAt <= Math.max(60, found.seconds / 4);
        return isRecent ? found.toTrend(0) : null;
    }

    /** How long it has had values. */
    public long seconds() {
        return second;
    }

    /** For each age in seconds, returns the floor so long before the last {@link #trend}. In a gap, that is the last known value. */
    public long[] before(int[] ages) {
        long skipped = second - foundAt + FINEST_SECONDS; // the slot of that time may have a value from after a kill
        long[] values = new long[ages.length];
        int[] newer = {-1};
        visit(0, (secondsAgo, bytes) -> {
            for (int i = 0; i < ages.length; i++) {
                values[i] = ages[i] + skipped > newer[0] ? bytes : values[i];
            }
            newer[0] = secondsAgo;
        });
        return values;
    }

    /** Receives the known slots. */
    interface Visitor {
        /** @param secondsAgo from the slot's start to the last value */
        void slot(int secondsAgo, long bytes);
    }

    /** Visits the newest slot first, and each time in the finest ring that has it. */
    void visit(Visitor visitor) {
        visit(since, visitor);
    }

    private void visit(long firstSecond, Visitor visitor) {
        long covered = second + 1;
        for (int ring = 0; ring < RINGS; ring++) {
            long width = width(ring);
            long oldest = Math.max(0, second / width - SLOTS + 1);
            for (long slot = Math.floorDiv(covered - 1, width); slot >= oldest; slot--) {
                char value = slots[index(ring, slot)];
                if (value != UNKNOWN && slot * width >= firstSecond) {
                    visitor.slot((int) (second - slot * width), decode(value));
                }
            }
            covered = oldest * width;
        }
    }

    byte[] save() {
        ByteBuffer saved = ByteBuffer.allocate(SAVED_BYTES)
                .putLong(origin)
                .putInt((int) second)
                .putInt((int) since);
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
        long age = (now - savedOrigin) / SECOND;
        if (savedSecond >= 0 && age >= savedSecond && age <= Integer.MAX_VALUE) {
            origin = savedOrigin;
            second = savedSecond;
            since = saved.getInt();
            isGrowing = saved.get() == 1;
            saved.asCharBuffer().get(slots);
            look();
        }
    }

    private static long width(int ring) {
        return (long) FINEST_SECONDS << (2 * ring);
    }

    private static int index(int ring, long slot) {
        return ring * SLOTS + (int) (slot % SLOTS);
    }

    private static char encode(long bytes) {
        int bits = Float.floatToRawIntBits(Math.max(1, (float) bytes / UNIT)) - BITS_OF_ONE;
        return (char) Math.clamp(bits >> DROPPED_BITS, 1, Character.MAX_VALUE);
    }

    private static long decode(char value) {
        return (long) (Float.intBitsToFloat((value << DROPPED_BITS) + BITS_OF_ONE) * UNIT);
    }
}
