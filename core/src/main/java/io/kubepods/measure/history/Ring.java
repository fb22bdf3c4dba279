package io.kubepods.measure.history;

/** One value for each of the last 60 slots of time. Takes no memory until the first value. */
final class Ring {
    static final int SLOTS = 60;

    private static final float[] EMPTY = {};

    private float[] values = EMPTY;
    private long newestSlot;

    /** Stores a value, unless the slot has a higher one or is too old. Ignores NaN, which means unknown. */
    void add(long slot, float value) {
        if (Float.isNaN(value)) {
            return;
        }
        if (values.length == 0) {
            values = new float[SLOTS];
            newestSlot = slot - SLOTS;
        }
        for (long skipped = Math.max(newestSlot, slot - SLOTS) + 1; skipped <= slot; skipped++) {
            values[Math.floorMod(skipped, SLOTS)] = Float.NaN;
        }
        newestSlot = Math.max(newestSlot, slot);
        if (has(slot) && !(get(slot) >= value)) { // also true if the slot has NaN
            values[Math.floorMod(slot, SLOTS)] = value;
        }
    }

    /** Returns the slot's value; NaN if it has none. */
    float get(long slot) {
        return has(slot) ? values[Math.floorMod(slot, SLOTS)] : Float.NaN;
    }

    /** Returns the number of the oldest slot in the ring. */
    long oldest() {
        return newestSlot - SLOTS + 1;
    }

    private boolean has(long slot) {
        return values.length > 0 && oldest() <= slot && slot <= newestSlot;
    }
}
