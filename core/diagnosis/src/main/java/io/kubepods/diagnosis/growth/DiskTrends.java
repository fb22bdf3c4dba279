package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.storage.Use;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the growth of disk use (bytes or inodes) in successive summaries of the kubelet. Used by one thread. */
public final class DiskTrends {
    /** The amounts from which a history is kept. Most amounts stay below them. */
    public static final long FEW_BYTES = 1 << 20;

    public static final long FEW_INODES = 1_000;

    /** The most histories to keep, which take about 2 MiB. Further amounts are returned without growth. */
    private static final int MAX_TRENDS = 4_000;

    private final TrendFinder finder = new TrendFinder();
    private Map<String, History> ofPreviousReading = new HashMap<>();
    private Map<String, History> ofThisReading = new HashMap<>();

    private record History(FloorHistory floor, Instant last) {}

    /** Adds an amount to its key's history, which starts at {@code minAmount}. Returns the amount with its growth. */
    public Use add(String key, Instant time, long amount, long minAmount) {
        History known = ofPreviousReading.get(key);
        if ((known == null && amount < minAmount) || ofThisReading.size() >= MAX_TRENDS) {
            return new Use(amount, 0, 0);
        }
        long nanos = TimeUnit.SECONDS.toNanos(time.getEpochSecond());
        FloorHistory floor = known == null || time.isBefore(known.last) ? new FloorHistory(finder, nanos) : known.floor;
        ofThisReading.put(key, new History(floor, time));
        double scale = (double) FEW_BYTES / minAmount; // so that minAmount counts as FEW_BYTES
        floor.add(nanos, (long) (scale * amount));
        Trend trend = floor.trend();
        return trend == null ? new Use(amount, 0, 0) : new Use(amount, trend.bytesPerSecond() / scale, trend.seconds());
    }

    /** Ends one reading of the summary, and forgets the histories of the keys that it did not have. */
    public void endReading() {
        ofPreviousReading = ofThisReading;
        ofThisReading = new HashMap<>();
    }
}
