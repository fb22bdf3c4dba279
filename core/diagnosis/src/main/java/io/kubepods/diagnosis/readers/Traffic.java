package io.kubepods.diagnosis.readers;

import io.kubepods.measure.host.Counters;

/** What one cgroup, or the whole machine, transfers to and from one disk. */
final class Traffic {
    /** The indexes of the counters in a reading. The first two count bytes. */
    static final int READ = 0;

    static final int WRITTEN = 1;
    static final int REQUESTS = 2;

    /** The time in which the disk was busy. Only the machine has this counter. */
    static final int BUSY_MILLIS = 3;

    static final int COUNTERS = 4;

    /** A request takes about as long as this many bytes. A basic cloud volume allows 3,000 requests or 125 MB a second. */
    private static final int BYTES_PER_REQUEST = 32 << 10;

    final int device;
    final Counters counters = new Counters(COUNTERS);

    /** The time of the last reading. */
    long readAt;

    Traffic(int device) {
        this.device = device;
    }

    void add(long now, long[] reading) {
        counters.add(now, reading);
        readAt = now;
    }

    /** Returns the bytes per second, with 32 KiB added for each request; 0 if unknown. */
    double load() {
        double load = counters.rate(READ) + counters.rate(WRITTEN) + BYTES_PER_REQUEST * counters.rate(REQUESTS);
        return Double.isNaN(load) ? 0 : load;
    }
}
