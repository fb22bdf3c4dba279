package io.kubepods.diagnosis.needs;

/**
 * The CPU usage of a container in each 20 s of the last hour, one byte for each.
 *
 * <p>The usage includes the time in which the container had something to run but was throttled.
 */
final class UsageHistory {
    private static final double SPAN_MICROS = 20e6;
    /** A span may be this much shorter, because the time between two readings varies. */
    private static final double TOLERANCE_MICROS = 0.5e6;

    private static final int SPANS = 180;

    private byte[] spans = {};
    private int next;
    private int size;
    private double pendingMicros;
    private double pendingUsage;

    /** @param usageMicros CPU time used and missed in {@code micros} */
    void add(double micros, double usageMicros) {
        pendingMicros += micros;
        pendingUsage += usageMicros;
        if (pendingMicros < SPAN_MICROS - TOLERANCE_MICROS) {
            return;
        }
        int complete = (int) Math.min(SPANS, Math.round(pendingMicros / SPAN_MICROS));
        if (spans.length == 0) {
            spans = new byte[SPANS];
        }
        byte step = (byte) CpuScale.AVERAGES.step(pendingUsage / pendingMicros);
        for (int i = 0; i < complete; i++) {
            spans[next] = step;
            next = (next + 1) % SPANS;
            size = Math.min(SPANS, size + 1);
        }
        pendingMicros = 0;
        pendingUsage = 0;
    }

    /** Returns the usage that was exceeded in at most this share of the time, in cores; the average before a span is complete. */
    double exceeded(double share) {
        if (size == 0) {
            return pendingUsage / pendingMicros;
        }
        int low = 0;
        int high = CpuScale.AVERAGES.steps() - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            int above = 0;
            for (int i = 0; i < size; i++) {
                above += (spans[i] & 0xff) > middle ? 1 : 0;
            }
            if (above <= share * size) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return CpuScale.AVERAGES.cores(low);
    }
}
