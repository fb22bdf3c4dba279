package io.kubepods.measure.history;

/** One value for each of the last 60 slots of time. Takes no memory until the first value. */
final class Ring {
    static final int SLOTS = 60;

    private static final float[] EMPTY = {};

    private float[] values = EMPTY;
    private long newest;

    /** Keeps the higher value if the slot already has one. NaN means unknown. */
    void add(long slot, float value) {
        if (Float.isNaN(value)) {
            return;
        }
        if (values.length == 0) {
            values = new float[SLOTS];
            newest = slot - SLOTS;
        }
        for (long skipped = Math.max(newest, slot - SLOTS) + 1; skipped <= slot; skipped++) {
            values[Math.floorMod(skipped, SLOTS)] = Float.NaN;
        }
        newest = Math.max(newest, slot);
        if (has(slot) && !(get(slot) >= value)) {
            values[Math.floorMod(slot, SLOTS)] = value;
        }
    }

    /** NaN if the slot has no value. */
    float get(long slot) {
        return has(slot) ? values[Math.floorMod(slot, SLOTS)] : Float.NaN;
    }

    long oldest() {
        return newest - SLOTS + 1;
    }

    private boolean has(long slot) {
        return values.length > 0 && oldest() <= slot && slot <= newest;
    }
}
