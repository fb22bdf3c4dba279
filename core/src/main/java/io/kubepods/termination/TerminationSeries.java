package io.kubepods.termination;

import io.kubepods.model.HeldCount;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One series of terminations or evictions. Its exported value follows its count once scrapers have the old value. */
final class TerminationSeries {
    final TerminationCount.Key key;

    private String podUid;
    private @Nullable Workload workload;
    private long count;
    private HeldCount held;
    private Instant lastTime;

    TerminationSeries(TerminationCount.Key key) {
        this(new TerminationCount(key, "", null, 0, 0, Instant.EPOCH));
    }

    TerminationSeries(TerminationCount saved) {
        key = saved.key();
        podUid = saved.podUid();
        workload = saved.workload();
        count = saved.count();
        held = new HeldCount(saved.shown());
        lastTime = saved.last();
    }

    /** The pod of the last termination. */
    String podUid() {
        return podUid;
    }

    /** Counts a termination. If scrapers may have it from an earlier agent, it is shown at once, without a 0 first. */
    void add(Termination termination, boolean mayBeScraped, WallClock clock) {
        setWorkload(termination.workload());
        podUid = termination.podUid();
        lastTime = TerminationLog.later(clock.inPast(lastTime), clock.inPast(termination.time()));
        count++;
        if (mayBeScraped) {
            held = new HeldCount(held.shown() + 1);
        }
    }

    /** Follows a pod that is orphaned or adopted. Returns true if the labels have changed. */
    boolean followWorkload(Pod pod) {
        return podUid.equals(pod.uid()) && !key.namespace().isEmpty() && setWorkload(pod.workload());
    }

    /** Returns true if the workload changes. That makes a new series from 0, with only what no scrape has seen. */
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

    /** Lets the exported value follow the count. Returns true if that value or the last time has changed. */
    boolean tick(WallClock clock) {
        // An alert on a time in the future would fire until the clock has caught up.
        boolean isInFuture = clock.isInFuture(lastTime);
        lastTime = clock.inPast(lastTime);
        return held.follow(count, clock.nowNanos()) || isInFuture;
    }

    void markScraped() {
        held.markScraped();
    }

    TerminationCount toCount() {
        return new TerminationCount(key, podUid, workload, count, held.shown(), lastTime);
    }
}
