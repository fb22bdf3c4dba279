package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.node.Reclaim;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides why the kernel reclaims memory from a container, and whether that harms the container.
 *
 * <p>The kernel counts a hit each time a cgroup reaches a limit. Page cache fills any limit, so healthy containers have hits too. A shortage is
 * harmful only if the container must read the reclaimed pages again, or waits for memory.
 *
 * <p>For example, a container with 40Mi of page cache loses 400Mi in a minute, and reads 300Mi of them again. That is
 * more than a quarter of the loss, and more than 256Mi and its cache. So the shortage is harmful, even without waits.
 *
 * @param waiting the share of the time in which all its tasks waited for memory; 0 if unknown
 */
record MemoryShortage(Measurements measured, Reclaim reclaim, double waiting) {
    enum Cause {
        /** memory.max of the container or of its pod. */
        LIMIT,
        /** memory.high. */
        HIGH,
        /** The machine's memory, or the common limit of many pods. */
        NODE,
        UNKNOWN
    }

    /** A container counts as waiting from this share of the time on. */
    private static final double MIN_WAIT_SHARE = 0.05;

    private static final double STUCK_WAIT_SHARE = 0.5;
    /** If the kernel reclaims this much, the container probably reads or writes a stream of new files. */
    private static final long STREAMED_BYTES = 1 << 30;

    private static final double MIN_IO_WAIT_SHARE = 0.1;
    private static final double SMALL_SHARE = 0.1;
    /** Rereads count only if they are this share of the reclaimed memory. A container that reads new files also rereads a few pages of its program. */
    private static final double MIN_REREAD_OF_RECLAIMED = 0.25;

    private static final long MIN_REREAD_BYTES = 16 << 20;
    /** Rereading this much costs CPU time, even if the disk is fast. */
    private static final long MUCH_REREAD_BYTES = 256 << 20;
    /** Hits are frequent from this rate on. It is low, because a task above memory.high sleeps for up to 2 s after each hit (MEMCG_MAX_HIGH_DELAY_JIFFIES of mm/memcontrol.c). */
    private static final double OFTEN_PER_SECOND = 0.25;

    /** Judges the last minute. Returns null if the container has neither reached a limit nor waited for memory, or if its limit was raised since. */
    static @Nullable MemoryShortage of(Measurements measured) {
        return of(
                measured,
                measured.memory().reclaim(),
                requireNonNullElse(measured.memory().waiting(), 0.0));
    }

    /** Like {@link #of(Measurements)}, for the last five minutes. */
    static @Nullable MemoryShortage lately(Measurements measured) {
        Reclaim.Lately lately = measured.memory().lately();
        return lately == null ? null : of(measured, lately.reclaim(), lately.waiting());
    }

    private static @Nullable MemoryShortage of(Measurements measured, @Nullable Reclaim reclaim, double waiting) {
        if (reclaim == null) {
            return null;
        }
        Long earlierLimit = reclaim.amounts().limit();
        Long limit = measured.memory().limitBytes();
        boolean wasRaised = earlierLimit != null && limit != null && limit > earlierLimit;
        return wasRaised ? null : new MemoryShortage(measured, reclaim, waiting);
    }

    /** Returns which limit makes the kernel reclaim. A limit counts if it was hit, and is near or was hit often. */
    Cause cause() {
        Reclaim.Hits hits = reclaim.hits();
        boolean isNearLimit = isNear(reclaim.amounts().limit());
        long limitHits = hits.own() + hits.pod() + (isNearLimit ? hits.inner() : 0);
        if (hits.high() > 0
                && hits.high() >= limitHits
                && (isNear(reclaim.amounts().high()) || isOften(hits.high()))) {
            return Cause.HIGH;
        }
        if (limitHits > 0 && (isNearLimit || isOften(limitHits))) {
            return Cause.LIMIT;
        }
        boolean mayBeAtLimit = reclaim.rates() == null && limitHits + hits.high() > 0;
        return mayBeAtLimit || hits.inner() > 0 ? Cause.UNKNOWN : Cause.NODE;
    }

    boolean isNear(@Nullable Long limit) {
        Long usage = reclaim.amounts().usage();
        return usage != null && limit != null && LimitUse.isNear(LimitUse.share(usage, limit));
    }

    boolean isOften(long hits) {
        Reclaim.Rates rates = reclaim.rates();
        return rates != null && hits >= OFTEN_PER_SECOND * rates.seconds();
    }

    /** Returns true if the common limit of all pods, or of the pod's QoS class, is hit often. */
    boolean isAtLimitOfPods() {
        return isOften(reclaim.hits().slices());
    }

    boolean waits() {
        return waiting() >= MIN_WAIT_SHARE;
    }

    /** True if the container rereads its files. Also true if it waits for memory, and has little page cache left or reads from swap. */
    boolean isHarmful() {
        return rereads() || (waits() && (hasLittleCache() || swappedInBytes() >= MIN_REREAD_BYTES));
    }

    /** True if the container waits for memory at least half of the time, and a stream of new files does not explain that. */
    boolean isStuck() {
        return waiting() >= STUCK_WAIT_SHARE && reclaimedBytes() < STREAMED_BYTES;
    }

    /** True if the container may only wait because the kernel frees its old page cache for new files. That wait is harmless. */
    boolean mayStream() {
        return !isHarmful() && !isStuck() && reclaimedBytes() >= Math.min(STREAMED_BYTES, cacheBytes());
    }

    /** Returns true if the container reads much reclaimed memory again, and that costs waits or much CPU time. */
    boolean rereads() {
        long rereadBytes = rereadBytes();
        if (rereadBytes < Math.max(MIN_REREAD_BYTES, MIN_REREAD_OF_RECLAIMED * reclaimedBytes())) {
            return false;
        }
        boolean waitsForIo = requireNonNullElse(measured.ioWait(), 0.0) >= MIN_IO_WAIT_SHARE;
        return waits()
                || (waitsForIo && rereadBytes >= SMALL_SHARE * cacheBytes())
                || rereadBytes >= Math.max(MUCH_REREAD_BYTES, cacheBytes());
    }

    boolean hasLittleCache() {
        Reclaim.Amounts amounts = reclaim.amounts();
        return amounts.cache() != null && amounts.usage() != null && amounts.cache() < SMALL_SHARE * amounts.usage();
    }

    /** The bytes read again, but at most those reclaimed. The kernel also counts refaults of pages that were lost long ago, or by another cgroup. */
    long rereadBytes() {
        Reclaim.Rates rates = reclaim.rates();
        return rates == null ? 0 : Math.min(rates.refaultedBytes(), rates.reclaimedBytes());
    }

    long reclaimedBytes() {
        Reclaim.Rates rates = reclaim.rates();
        return rates == null ? 0 : rates.reclaimedBytes();
    }

    private long swappedInBytes() {
        Reclaim.Rates rates = reclaim.rates();
        return rates == null ? 0 : rates.swappedInBytes();
    }

    private long cacheBytes() {
        return requireNonNullElse(reclaim.amounts().cache(), 0L);
    }

    /** Returns the words for the title: "rereads its files" or "waits 60 % of the time for memory". */
    String symptom() {
        return rereads() && waiting() < STUCK_WAIT_SHARE
                ? "rereads its files"
                : "waits " + percent(waiting()) + " of the time for memory";
    }

    double severity() {
        return Math.min(Problem.WORST_WARNING, 35 + 35 * waiting());
    }

    /** Returns the sentences about costs that the {@link #symptom} leaves out; "" if none are known. */
    String cost() {
        Reclaim.Rates rates = reclaim.rates();
        List<String> sentences = new ArrayList<>();
        if (rates != null && rereadBytes() >= MIN_REREAD_BYTES) {
            sentences.add("In " + Math.round(rates.seconds()) + " s it read " + bytes(rereadBytes())
                    + " again that the kernel had dropped from its page cache.");
        }
        if (rates != null && swappedInBytes() >= MIN_REREAD_BYTES) {
            sentences.add(
                    "In " + Math.round(rates.seconds()) + " s it read " + bytes(swappedInBytes()) + " back from swap.");
        }
        if (rereads() && waits() && waiting() < STUCK_WAIT_SHARE) {
            sentences.add("It waited " + percent(waiting()) + " of the time for memory.");
        }
        return String.join(" ", sentences);
    }

    /** Returns a sentence like "Including 46.1Mi of page cache, it uses 47.9Mi."; "" if unknown. */
    String use() {
        Reclaim.Amounts amounts = reclaim.amounts();
        if (amounts.usage() == null || amounts.cache() == null) {
            return "";
        }
        return amounts.cache() == 0
                ? "It uses " + bytes(amounts.usage()) + ", and has no page cache."
                : "Including " + bytes(amounts.cache()) + " of page cache, it uses " + bytes(amounts.usage()) + ".";
    }
}
