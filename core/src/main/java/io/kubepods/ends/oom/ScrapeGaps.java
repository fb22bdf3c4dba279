package io.kubepods.ends.oom;

import java.util.concurrent.TimeUnit;

/** Notices that nothing scrapes kubepods_ooms_total. A request counts as a scrape, because the server rarely notices a client that has gone. */
final class ScrapeGaps {
    /** Shorter than the usual range of five minutes, by one scrape interval. */
    private static final long GAP_NANOS = TimeUnit.MINUTES.toNanos(4);

    private boolean hasTicked;
    private long now;
    private long scrapedAt;
    private boolean hasLastScrapeEndedGap;

    void tick(long time) {
        now = time;
        if (!hasTicked) {
            hasTicked = true;
            scrapedAt = time;
        }
    }

    void scraped() {
        hasLastScrapeEndedGap = isInGap();
        scrapedAt = now;
    }

    /** True during a gap. False if only one scrape came since the previous gap, because a slow scraper would then never see a rise. */
    boolean needsHold() {
        return isInGap() && !hasLastScrapeEndedGap;
    }

    private boolean isInGap() {
        return now - scrapedAt >= GAP_NANOS;
    }
}
