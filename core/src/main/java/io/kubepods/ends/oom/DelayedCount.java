package io.kubepods.ends.oom;

import io.kubepods.model.kubelet.Pod;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * One series of kubepods_ooms_total. Prometheus sees an increase only between two samples of a series. So a series <i>holds</i> its value
 * until the scrapers have a recent sample, and only then follows the count. It does so in three cases:
 *
 * <ul>
 *   <li>It is new, and holds 0.
 *   <li>The agent has restarted. The previous sample may be too old for a query's range, or have another label {@code instance}.
 *   <li>The scrapes have a gap, so the previous sample is too old.
 * </ul>
 *
 * <p>A gap is four minutes without a scrape. That hold never comes twice in a row, or a slow scraper would never see a rise.
 */
public final class DelayedCount {
    /** Enough for each scraper with an interval of up to 60 s. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(70);

    /** A series with OOMs stays this long after its pod is gone and its count was scraped. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A series without OOMs stays this long after its pod is gone, because a last OOM may still wait for its names. */
    private static final long ZERO_KEPT_NANOS = PodOoms.NAMEABLE_NANOS + TimeUnit.SECONDS.toNanos(10);

    private final ScrapedOoms.Key key;

    /** The pod of the last OOM. A StatefulSet gives its next pod the same name. */
    private String podUid;

    /** The pods whose spec has this container with a memory limit. Two pods can have one name. */
    private int podsWithLimit;

    // scraped <= shown <= count
    private long count;
    private long shown;
    private long scraped;

    private State state = State.NEW;
    private long heldSince;
    private boolean hasTicked;
    private long lastNeededAt;

    private enum State {
        /** The hold begins in the next tick. */
        NEW,
        AWAITING_SCRAPE,
        SCRAPED
    }

    public record Saved(ScrapedOoms.Key key, String podUid, long count, long shown) {
        public Saved {
            if (shown < 0 || count < shown) {
                throw new IllegalArgumentException(shown + " of " + count + " OOMs are shown");
            }
        }
    }

    DelayedCount(ScrapedOoms.Key key) {
        this(new Saved(key, "", 0, 0));
    }

    DelayedCount(Saved saved) {
        key = saved.key;
        podUid = saved.podUid;
        count = saved.count;
        shown = saved.shown;
        scraped = saved.shown;
    }

    public ScrapedOoms.Key key() {
        return key;
    }

    /** The value to export. */
    public long shown() {
        return shown;
    }

    boolean isOf(Pod pod) {
        return podUid.equals(pod.uid()) && key.pod().equals(pod.name());
    }

    /** True if a scrape has seen all its OOMs. */
    boolean isScraped() {
        return scraped == count;
    }

    void addPod() {
        podsWithLimit++;
    }

    void removePod() {
        podsWithLimit--;
    }

    void increment(String uid) {
        if (count == 0 && state == State.AWAITING_SCRAPE) {
            state = State.NEW; // no scrape has seen the zero, and some profiles export it only now
        }
        podUid = uid;
        count++;
    }

    void markScraped() {
        scraped = shown;
        if (state == State.AWAITING_SCRAPE) {
            state = State.SCRAPED;
        }
    }

    /** Goes back to the last value that a scrape has seen, and begins a new hold. */
    void holdAgain() {
        shown = scraped;
        state = State.NEW;
    }

    /** Forgets the OOMs. Prometheus takes that for a reset. */
    void reset() {
        count = 0;
        scraped = 0;
        holdAgain();
    }

    void tick(Predicate<String> podExists, long now) {
        if (podsWithLimit > 0 || scraped < count || (count > 0 && podExists.test(podUid)) || !hasTicked) {
            lastNeededAt = now;
        }
        hasTicked = true;
        if (state == State.NEW) {
            state = State.AWAITING_SCRAPE;
            heldSince = now;
        }
        if (state == State.SCRAPED && now - heldSince >= HOLD_NANOS) {
            shown = count;
        }
    }

    boolean hasExpired(long now) {
        return now - lastNeededAt >= (count == 0 ? ZERO_KEPT_NANOS : KEPT_NANOS);
    }

    Saved save() {
        return new Saved(key, podUid, count, shown);
    }
}
