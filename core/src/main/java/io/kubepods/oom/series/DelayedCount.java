package io.kubepods.oom.series;

import io.kubepods.model.HeldCount;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One series of OOMs or of killed processes. Its exported value follows its count once scrapers have the old value.
 * For example, a new series gets an OOM. Its {@link #count} is 1 at once, but {@link #shown} stays 0 until 70 s after its first scrape.
 */
public final class DelayedCount {
    /** A series with OOMs stays this long after its pod is gone and its count was scraped. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A series without OOMs stays this long after its pod is gone, because a last OOM may still wait for its names. */
    private static final long ZERO_KEPT_NANOS = WaitingOoms.MAX_WAIT_NANOS + TimeUnit.SECONDS.toNanos(10);

    private final SeriesKey key;

    /** The pod of the last OOM. A StatefulSet gives its next pod the same name. */
    private String podUid;

    /** The number of pods that keep this series at 0 before their first OOM. Two pods can have one name. */
    private int podCount;

    private long count;

    /** The OOMs of the same container's ended series. This series does not show them, but the container's sum has them. */
    private long inherited;

    private @Nullable Instant last;
    private HeldCount held;
    private boolean hasTicked;
    private long lastNeededNanos;
    private boolean isOfFormerWorkload; // the pod was orphaned or adopted

    /** The series in the state file. {@code shown} is the exported value, which may be behind {@code count}. */
    public record Saved(
            SeriesKey key,
            String podUid,
            long count,
            long shown,
            long inherited,
            @Nullable Instant last) {
        public Saved {
            if (shown < 0 || count < shown || inherited < 0) {
                throw new IllegalArgumentException(shown + " of " + count + " OOMs are shown");
            }
        }
    }

    DelayedCount(SeriesKey key) {
        this(new Saved(key, "", 0, 0, 0, /* last= */ null));
    }

    DelayedCount(Saved saved) {
        key = saved.key;
        podUid = saved.podUid;
        count = saved.count;
        inherited = saved.inherited;
        last = saved.last;
        held = new HeldCount(saved.shown);
    }

    public SeriesKey key() {
        return key;
    }

    /** The value to export. */
    public long shown() {
        return held.shown();
    }

    /** Returns the count, which the exported value may not have reached yet. */
    public long count() {
        return count;
    }

    /** Returns the OOMs that a sum for the container must add. They are from series that have ended. */
    public long inherited() {
        return inherited;
    }

    /** Returns the time of the last OOM; null if there was none, or if its time is not known. */
    public @Nullable Instant last() {
        return last;
    }

    boolean isOf(Pod pod) {
        return podUid.equals(pod.uid()) && key.pod().equals(pod.name());
    }

    /** Notes that the pod has another workload. The series then expires as soon as all scrapers have its OOMs. */
    void markFormerWorkload() {
        isOfFormerWorkload = true;
    }

    /** True if the series belongs to the pod's former workload, and can be removed without losing an OOM. */
    boolean isReplaced() {
        return isOfFormerWorkload && (isZero() || held.isDelivered(count));
    }

    void addPod() {
        isOfFormerWorkload = false;
        podCount++;
    }

    void removePod() {
        podCount--;
    }

    void add(String uid, long amount, @Nullable Instant time) {
        isOfFormerWorkload = false;
        podUid = uid;
        count += amount;
        if (time != null) {
            last = time; // even an earlier time, because the clock may have been set back
        }
    }

    /** Takes over what an ending series of the same container has shown. */
    void inherit(DelayedCount ended) {
        inherited += ended.shown() + ended.inherited;
        if (last == null && key.cause().equals(ended.key.cause())) {
            last = ended.last;
        }
    }

    boolean isZero() {
        return count == 0 && inherited == 0;
    }

    void markScraped() {
        held.markScraped();
    }

    /** Sets the count to 0. Prometheus takes that for a counter reset. */
    void reset() {
        count = 0;
        inherited = 0;
        last = null;
        held = new HeldCount(0);
    }

    /** Lets the exported value follow the count, and returns true if that value has changed. */
    boolean tick(Predicate<String> podExists, long now) {
        boolean hasUnscrapedOoms = held.scraped() < count;
        if (podCount > 0 || hasUnscrapedOoms || (!isZero() && podExists.test(podUid)) || !hasTicked) {
            lastNeededNanos = now;
        }
        hasTicked = true;
        return held.follow(count, now);
    }

    boolean hasExpired(long now) {
        return isReplaced() || now - lastNeededNanos >= (isZero() ? ZERO_KEPT_NANOS : KEPT_NANOS);
    }

    Saved save() {
        return new Saved(key, podUid, count, shown(), inherited, last);
    }
}
