package io.kubepods.measure.storage;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Follows amounts from one reading of the kubelet's summary to the next. Used by one thread. */
public final class DiskTrends {
    /** Most amounts stay below these, and need no history. */
    public static final long FEW_BYTES = 1 << 20;

    public static final long FEW_INODES = 1_000;

    /** About 3 MiB. Further amounts have no growth. */
    private static final int MAX_TRENDS = 4_000;

    private Map<String, DiskTrend> earlier = new HashMap<>();
    private Map<String, DiskTrend> current = new HashMap<>();

    /** @param few a history begins at this amount */
    public Use add(String key, Instant time, long amount, long few) {
        DiskTrend trend = earlier.get(key);
        if ((trend == null && amount < few) || current.size() >= MAX_TRENDS) {
            return new Use(amount, 0, 0);
        }
        trend = trend == null ? new DiskTrend() : trend;
        current.put(key, trend);
        trend.add(time.getEpochSecond(), amount);
        return trend.use();
    }

    /** Forgets the amounts that this reading did not have. */
    public void endReading() {
        earlier = current;
        current = new HashMap<>();
    }
}
