package io.kubepods.diagnosis.needs;

/**
 * Tells the page cache of a replaced file from a peak. Redis writes a new snapshot before it deletes the old one, so memory.peak includes both, and
 * the next sample has only one.
 *
 * <p>The missing part counts as a file only if the container has written it to a disk, and if its page faults cannot explain it.
 * A network file system has no io.stat, so a file that is replaced there still counts as a peak.
 */
final class ReplacedFiles {
    private long lastNeed;
    private long lastCold;
    private long lastPeak;
    private long lastReclaimed;
    private long lastFaulted;
    private long lastWritten;
    private long lastDeleted;

    /** The part of memory.peak that was the cache of files that are deleted now. */
    private long inPeak;
    /** The highest need that is possible since the sample before the last one. */
    private long highestNeed;

    void sample(MemoryUse use, long need) {
        long written = Math.max(0, use.written - lastWritten);
        long missing = lastCold + written - (use.reclaimed - lastReclaimed) - use.coldCache;
        long deleted = use.written == 0 ? 0 : Math.max(0, missing);
        if (use.peak > lastPeak) {
            inPeak = Math.min(deleted, use.coldCache);
        } else {
            // Deleting a large file takes time, so the last sample may have seen only a part of the deletion.
            inPeak = Math.max(inPeak, Math.min(lastDeleted + deleted, use.coldCache));
        }
        long byFaults = Math.max(lastNeed, need) + Math.max(0, use.faulted - lastFaulted);
        highestNeed = Math.max(byFaults, use.peak + use.swapped - use.coldCache - inPeak);
        lastNeed = need;
        lastCold = use.coldCache;
        lastPeak = use.peak;
        lastReclaimed = use.reclaimed;
        lastFaulted = use.faulted;
        lastWritten = Math.max(lastWritten, use.written);
        lastDeleted = deleted;
    }

    /** Corrects a need that was derived from the last sample's memory.peak. */
    long without(long need) {
        return inPeak > 0 ? Math.min(need, highestNeed) : need;
    }
}
