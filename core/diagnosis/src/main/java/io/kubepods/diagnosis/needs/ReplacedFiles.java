package io.kubepods.diagnosis.needs;

/**
 * Finds the part of memory.peak that was only the cache of a replaced file. Redis writes a new snapshot before it
 * deletes the old one, so memory.peak includes both, and the next sample has only one.
 *
 * <p>The missing part counts as a file only if the container has written it to a disk, and if its page faults cannot explain it.
 * A network file system has no io.stat, so a file that is replaced there still counts as a peak.
 */
final class ReplacedFiles {
    private long lastNeed;
    private long lastColdCache;
    private long lastPeak;
    private long lastReclaimed;
    private long lastFaulted;
    private long lastWritten;
    private long lastDeleted;

    /** The part of memory.peak that was the cache of files that are deleted now. */
    private long deletedInPeak;
    /** The highest need that is possible since the sample before the last one. */
    private long highestNeed;

    /** Adds a sample with its need in bytes. Written cache that has vanished without reclaim counts as deleted. */
    void sample(MemoryUse use, long need) {
        long written = Math.max(0, use.written - lastWritten);
        long vanishedCache = lastColdCache + written - (use.reclaimed - lastReclaimed) - use.coldCache;
        long deleted = use.written == 0 ? 0 : Math.max(0, vanishedCache);
        if (use.peak > lastPeak) {
            deletedInPeak = Math.min(deleted, use.coldCache);
        } else {
            // Deleting a large file takes time, so the last sample may have seen only a part of the deletion.
            deletedInPeak = Math.max(deletedInPeak, Math.min(lastDeleted + deleted, use.coldCache));
        }
        long needByFaults = Math.max(lastNeed, need) + Math.max(0, use.faulted - lastFaulted);
        highestNeed = Math.max(needByFaults, use.peak + use.swapped - use.coldCache - deletedInPeak);
        lastNeed = need;
        lastColdCache = use.coldCache;
        lastPeak = use.peak;
        lastReclaimed = use.reclaimed;
        lastFaulted = use.faulted;
        lastWritten = Math.max(lastWritten, use.written);
        lastDeleted = deleted;
    }

    /** Returns a need that was derived from the last sample's memory.peak, without the cache of deleted files. */
    long without(long need) {
        return deletedInPeak > 0 ? Math.min(need, highestNeed) : need;
    }
}
