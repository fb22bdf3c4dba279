package io.kubepods.termination;

import io.kubepods.model.HeldCount;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One series of terminations or evictions. */
final class TerminationSeries {
    final TerminationCount.Key key;

    private String podUid;
    private @Nullable Workload workload;
    private long count;
    private HeldCount held;
    private Instant last;

    TerminationSeries(TerminationCount.Key key) {
        this(new TerminationCount(key, "", null, 0, 0, Instant.EPOCH));
    }

    TerminationSeries(TerminationCount saved) {
        key = saved.key();
        podUid = saved.podUid();
        workload = saved.workload();
        count = saved.count();
        held = new HeldCount(saved.shown());
        last = saved.last();
    }

    /** The pod of the last termination. */
    String podUid() {
        return podUid;
    }

    /** @param mayBeScraped true if scrapers may have it from an earlier agent. It must then not rise from 0 again */
    void add(Termination end, boolean mayBeScraped, WallClock clock) {
        setWorkload(end.workload());
        podUid = end.podUid();
        last = TerminationLog.later(clock.inPast(last), clock.inPast(end.time()));
        count++;
        if (mayBeScraped) {
            held = new HeldCount(held.shown() + 1);
        }
    }

    /** Follows a pod that is orphaned or adopted. Returns true if the labels have changed. */
    boolean followWorkload(Pod pod) {
        return podUid.equals(pod.uid()) && !key.namespace().isEmpty() && setWorkload(pod.workload());
    }

    /** Other labels make a new series. It begins at 0, and gets only what no scrape has seen. */
    private boolean setWorkload(@Nullable Workload next) {
        if (next == null || next.equals(workload)) {
            return false;
        }
        if (workload != null) {
            count -= held.scraped();
            held = new HeldCount(0);
        }
        workload = next;
        return true;
    }

    /** Returns true if a value to export has changed. */
    boolean tick(WallClock clock) {
        // An alert on a time in the future would fire until the clock has caught up.
        boolean isInFuture = clock.isInFuture(last);
        last = clock.inPast(last);
        return held.follow(count, clock.nowNanos()) || isInFuture;
    }

    void markScraped() {
        held.markScraped();
    }

    TerminationCount toCount() {
        return new TerminationCount(key, podUid, workload, count, held.shown(), last);
    }
}
