package io.kubepods.ends.oom;

import java.util.concurrent.TimeUnit;

/**
 * One series of kubepods_ooms_total. Prometheus sees an increase only between two samples of a series. So a series holds its first value
 * until the scrapers have stored it, and only then follows the count.
 *
 * <p>The first value of a new series is 0. After a restart of the agent, it is the last value of the previous agent. That value is held too,
 * because the previous sample may be too old for a query's range, or have another label {@code instance}.
 */
public final class DelayedCount {
    /** Enough for each scraper with an interval of up to 60 s. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(70);

    /** A series stays this long after its pod is gone and its last OOM is shown. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final ScrapedOoms.Key key;
    private String podUid;
    private long count;
    private long shown;

    private State state = State.NEW;
    private long heldSince;
    private long lastNeededAt;

    private enum State {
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
    }

    public ScrapedOoms.Key key() {
        return key;
    }

    /** The value to export. */
    public long shown() {
        return shown;
    }

    /** The pod of the last OOM. A StatefulSet gives its next pod the same name. */
    String podUid() {
        return podUid;
    }

    void increment(String uid) {
        podUid = uid;
        count++;
    }

    void markScraped() {
        if (state == State.AWAITING_SCRAPE) {
            state = State.SCRAPED;
        }
    }

    /** Returns true if the value to export has risen. */
    boolean tick(boolean podExists, long now) {
        if (state == State.NEW) {
            state = State.AWAITING_SCRAPE;
            heldSince = now;
            lastNeededAt = now;
        }
        if (podExists || shown < count) {
            lastNeededAt = now;
        }
        boolean rises = shown < count && state == State.SCRAPED && now - heldSince >= HOLD_NANOS;
        if (rises) {
            shown = count;
        }
        return rises;
    }

    boolean hasExpired(long now) {
        return now - lastNeededAt >= KEPT_NANOS;
    }

    Saved save() {
        return new Saved(key, podUid, count, shown);
    }
}
