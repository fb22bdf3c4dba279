package io.kubepods.oom.series;

import io.kubepods.measure.node.SliceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The killed processes of each slice. A slice that is created again within five minutes continues its count. */
public final class SliceKills {
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Usually three: kubepods, burstable and besteffort. */
    private final List<Count> counts = new ArrayList<>();

    private List<Series> series = List.of();

    /** A slice's series. The label is kubepods, burstable or besteffort; the path in another kubepods tree. */
    public record Series(String label, Count count) {}

    /** A slice's count in the state file. */
    public record Saved(long kills) {
        public Saved {
            if (kills < 0) {
                throw new IllegalArgumentException("negative count " + kills);
            }
        }
    }

    /** One slice's count, which never falls. */
    public static final class Count {
        private final String path;
        private long kills;
        private long seenAtNanos;

        private Count(String path) {
            this.path = path;
        }

        public long kills() {
            return kills;
        }
    }

    /** Adds a slice's new kills. Call in each tick for each slice whose counter is known, also with 0. */
    public void add(String path, long newKills, long now) {
        Count count = find(path);
        if (count == null) {
            count = new Count(path);
            counts.add(count);
        }
        count.kills += newKills;
        count.seenAtNanos = now;
    }

    private @Nullable Count find(String path) {
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i).path.equals(path)) {
                return counts.get(i);
            }
        }
        return null;
    }

    /** Forgets the slices that were removed five minutes ago. Returns true if there was one. */
    public boolean forgetExpired(long now) {
        int countBefore = counts.size();
        for (int i = counts.size() - 1; i >= 0; i--) {
            if (now - counts.get(i).seenAtNanos >= KEPT_NANOS) {
                counts.remove(i);
            }
        }
        return counts.size() < countBefore;
    }

    /**
     * Returns the series of those of the slices that have a count. There are none if the memory controller is off. The
     * list stays the same object as long as the slices do.
     */
    public List<Series> series(List<SliceState> slices) {
        List<Series> current = new ArrayList<>();
        for (SliceState slice : slices) {
            Count count = find(slice.cgroup().path());
            if (count != null) {
                current.add(new Series(slice.label(), count));
            }
        }
        if (!series.equals(current)) {
            series = current;
        }
        return series;
    }

    /** Returns the counts by the slices' paths. */
    public Map<String, Saved> save() {
        return counts.stream().collect(Collectors.toMap(count -> count.path, count -> new Saved(count.kills)));
    }

    /** Restores the counts above 0. A saved 0 can also be from a node that does not count kills. */
    public void restore(Map<String, Saved> saved, long now) {
        saved.forEach((path, slice) -> {
            if (slice.kills > 0) {
                add(path, slice.kills, now);
            }
        });
    }
}
