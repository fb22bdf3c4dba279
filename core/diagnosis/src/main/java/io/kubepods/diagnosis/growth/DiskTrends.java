package io.kubepods.diagnosis.growth;

import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.storage.Use;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Follows amounts from one reading of the kubelet's summary to the next. Used by one thread. */
public final class DiskTrends {
    /** Most amounts stay below these, and need no history. */
    public static final long FEW_BYTES = 1 << 20;

    public static final long FEW_INODES = 1_000;

    /** About 2 MiB. Further amounts have no growth. */
    private static final int MAX_TRENDS = 4_000;

    private final TrendFinder finder = new TrendFinder();
    private Map<String, History> earlier = new HashMap<>();
    private Map<String, History> current = new HashMap<>();

    private record History(FloorHistory floor, Instant last) {}

    /** @param few a history begins at this amount. It weighs as much as {@link #FEW_BYTES} */
    public Use add(String key, Instant time, long amount, long few) {
        History known = earlier.get(key);
        if ((known == null && amount < few) || current.size() >= MAX_TRENDS) {
            return new Use(amount, 0, 0);
        }
        long nanos = TimeUnit.SECONDS.toNanos(time.getEpochSecond());
        FloorHistory floor = known == null || time.isBefore(known.last) ? new FloorHistory(finder, nanos) : known.floor;
        current.put(key, new History(floor, time));
        double weight = (double) FEW_BYTES / few;
        floor.add(nanos, (long) (weight * amount));
        Trend trend = floor.trend();
        return trend == null
                ? new Use(amount, 0, 0)
                : new Use(amount, trend.bytesPerSecond() / weight, trend.seconds());
    }

    /** Forgets the amounts that this reading did not have. */
    public void endReading() {
        earlier = current;
        current = new HashMap<>();
    }
}
