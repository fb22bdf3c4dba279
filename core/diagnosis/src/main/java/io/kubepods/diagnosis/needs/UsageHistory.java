package io.kubepods.diagnosis.needs;

/** Keeps a container's average CPU usage in each span of 20 s of the last hour, in one byte for each span. */
final class UsageHistory {
    private static final double SPAN_MICROS = 20e6;
    /** A span may be this much shorter, because the time between two readings varies. */
    private static final double TOLERANCE_MICROS = 0.5e6;

    private static final int SPANS = 180;

    private byte[] spans = {};
    private int next;
    private int size;
    private double pendingMicros;
    private double pendingUsageMicros;

    /** Adds an interval of {@code micros}, in which the container used this much CPU time. */
    void add(double micros, double usageMicros) {
        pendingMicros += micros;
        pendingUsageMicros += usageMicros;
        if (pendingMicros < SPAN_MICROS - TOLERANCE_MICROS) {
            return;
        }
        int newSpans = (int) Math.min(SPANS, Math.round(pendingMicros / SPAN_MICROS));
        if (spans.length == 0) {
            spans = new byte[SPANS];
        }
        byte step = (byte) CpuScale.AVERAGES.step(pendingUsageMicros / pendingMicros);
        for (int i = 0; i < newSpans; i++) {
            spans[next] = step;
            next = (next + 1) % SPANS;
            size = Math.min(SPANS, size + 1);
        }
        pendingMicros = 0;
        pendingUsageMicros = 0;
    }

    /**
     * Returns the cores that were exceeded in at most this share of the time; the average before a span is complete.
     * For example, 171 spans with 0.1 cores and 9 with 2 cores give about 0.1 for a share of 0.05.
     */
    double exceeded(double share) {
        if (size == 0) {
            return pendingUsageMicros / pendingMicros;
        }
        int low = 0; // a binary search over the steps of the scale
        int high = CpuScale.AVERAGES.steps() - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            int spansAbove = 0;
            for (int i = 0; i < size; i++) {
                spansAbove += (spans[i] & 0xff) > middle ? 1 : 0;
            }
            if (spansAbove <= share * size) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return CpuScale.AVERAGES.cores(low);
    }
}
