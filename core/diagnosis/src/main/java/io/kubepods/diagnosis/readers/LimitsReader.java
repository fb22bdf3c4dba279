package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.linux.procfs.OpenFilesReader;
import io.kubepods.measure.limits.Limits;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.measure.node.ContainerState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when open files, refused threads and /dev/shm are read. A report reads all of them.
 *
 * <p>The record of a termination needs the open files from before it. So ticks <em>count</em> those of one process in
 * each container, with one system call. A <em>search</em> finds that process: the one closest to its limit. Searches
 * follow the container's start, and then a scrape every five minutes.
 * A burst of open files just before a termination can be missed, because it may fall between two counts.
 */
final class LimitsReader {
    private static final long SECOND = 1_000_000_000L;
    private static final long FIRST_SEARCH_NANOS = 3 * SECOND;
    private static final long SECOND_SEARCH_NANOS = 20 * SECOND;
    private static final long CALM_COUNT_NANOS = 10 * SECOND;

    /** A process with so many free descriptors is counted once a minute. */
    private static final long MANY_FREE_FILES = 50_000;

    private static final int SEARCHES_PER_TICK = 4;
    private static final int SEARCHES_PER_SCRAPE = 64;

    private final PosixFiles posix;
    private final ThreadRefusals refusals;
    private final ZombieCounter zombies;
    private final OpenFilesReader files;
    private final SharedMemoryReader sharedMemory;
    private final List<LimitsTrack> tracks = new ArrayList<>();

    LimitsReader(PosixFiles posix, ValueReader values, KernelDirectories directories, Path procfs) {
        this.posix = posix;
        refusals = new ThreadRefusals(values);
        zombies = new ZombieCounter(values);
        files = new OpenFilesReader(posix, values, directories, procfs);
        sharedMemory = new SharedMemoryReader(posix, values, procfs);
    }

    void add(ContainerDiagnostics diagnostics, long now) {
        ContainerState container = diagnostics.container();
        LimitsTrack track = new LimitsTrack(container, refusals.add(container.cgroup(), container));
        track.earlySearches = container.cgroup().isSeenFromBirth() ? 2 : 0;
        track.searchDueAt = now + FIRST_SEARCH_NANOS;
        tracks.add(track);
        diagnostics.limits = track;
    }

    /** Starts to count refused threads for the cgroup of a pod, or of all pods. Ignores other cgroups. */
    void add(Cgroup cgroup) {
        if (cgroup.role() == CgroupName.Role.POD || cgroup.role() == CgroupName.Role.KUBEPODS) {
            refusals.add(cgroup, /* container= */ null);
        }
    }

    /** Stops tracking a removed cgroup. Call before the measurements of its container are kept. */
    void remove(Cgroup cgroup, long now) {
        tracks.removeIf(track -> track.container.cgroup() == cgroup);
        refusals.remove(cgroup, now);
    }

    /** Runs the due counts and searches. {@code hasPidsEvent} is true if pids.events of any cgroup has changed. */
    void tick(boolean hasPidsEvent, long now) {
        refusals.tick(hasPidsEvent, now);
        files.beginRound(/* isThorough= */ false);
        int searchesLeft = SEARCHES_PER_TICK;
        for (int i = 0; i < tracks.size(); i++) {
            LimitsTrack track = tracks.get(i);
            // descriptors is /proc/PID/fd of the process that the last search found; null if there is none to count.
            boolean isCountDue = track.descriptors != null && now - track.countDueAt >= 0;
            if (track.earlySearches > 0 && now - track.searchDueAt >= 0 && searchesLeft-- > 0) {
                findFullestProcess(track, now);
                track.earlySearches--;
                track.searchDueAt = now + (track.earlySearches > 0 ? SECOND_SEARCH_NANOS : Recheck.MINUTE);
            } else if (isCountDue && recount(track, now) && searchesLeft-- > 0) {
                findFullestProcess(track, now);
            }
        }
    }

    /** Counts the open files. Returns true, without recording the count, if it has just reached 90 % of the limit. */
    private boolean recount(LimitsTrack track, long now) {
        // A search must confirm that: the process may have raised its limit, or another process may have its pid.
        KernelFile descriptors = track.descriptors;
        Limits.OpenFiles fullest = track.fullest;
        long count = descriptors == null ? Value.ABSENT : posix.size(descriptors);
        if (fullest == null || count <= 0) {
            track.descriptors = null;
            return false;
        }
        if (count >= 0.9 * fullest.limit() && track.openFiles < 0.9 * fullest.limit()) {
            return true;
        }
        recordCount(track, count, fullest.limit(), now);
        return false;
    }

    private static void recordCount(LimitsTrack track, long count, long limit, long now) {
        long free = limit - count;
        boolean isNearLimit = free < limit / 2 || free < 10 * (count - track.openFiles);
        long calmNanos = free > MANY_FREE_FILES ? Recheck.MINUTE : CALM_COUNT_NANOS;
        track.countDueAt = now + (isNearLimit ? 0 : calmNanos);
        track.openFiles = count;
        track.countedAt = now;
    }

    void readForScrape(long now) {
        files.beginRound(/* isThorough= */ false);
        int searchesLeft = SEARCHES_PER_SCRAPE;
        for (int i = 0; i < tracks.size() && searchesLeft > 0; i++) {
            LimitsTrack track = tracks.get(i);
            if (track.earlySearches == 0 && now - track.searchDueAt >= 0) {
                searchesLeft -= track.container.isSandbox() ? 0 : 1;
                findFullestProcess(track, now);
                track.searchDueAt = now + Recheck.FIVE_MINUTES;
            }
        }
    }

    void readForReport(long now) {
        refusals.readAll(now);
        files.beginRound(/* isThorough= */ true);
        for (LimitsTrack track : tracks) {
            findFullestProcess(track, now);
            track.zombies = mayLackThreads(track) ? zombies.count(track.container.processes(), now) : null;
            readSharedMemory(track, now);
        }
    }

    /** Returns true after a refused thread, or from half of a pids.max on. A program may exit at its first refusal. */
    private static boolean mayLackThreads(LimitsTrack track) {
        long threads = track.container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        for (Cgroup each = track.container.processes(); each != null; each = each.parent()) {
            long limit = each.sample().single(CgroupFile.PIDS_MAX);
            if (Value.isNumber(limit) && 2 * threads >= limit) {
                return true;
            }
        }
        return track.refusals.last() != null;
    }

    /** Updates the use of /dev/shm if it may have changed. Call for a report, after the pod's memory.stat was read. */
    void readSharedMemory(LimitsTrack track, long now) {
        InitProcess init = track.container.init();
        Cgroup pod = track.container.cgroup().parent();
        long shmem = pod == null ? Value.ABSENT : pod.sample().memoryStat(MemoryStat.SHMEM);
        if (shmem < SharedMemory.MIN_BYTES) {
            track.sharedMemory = null; // too little to matter, or unknown
        } else if (init == null) { // without a process, the agent cannot look at the mount
            track.sharedMemory =
                    new SharedMemory(/* sizeBytes= */ null, /* usedBytes= */ null, shmem, /* isVolume= */ false);
        } else if (track.mountsCheck.isDue(Recheck.FIVE_MINUTES, now)
                || track.sharedMemory != null // it may have been nearly full, or could not be read
                || init != track.mountsOf
                || shmem != track.shmemOfPod) {
            track.sharedMemory = sharedMemory.read(init.pid(), shmem, now);
            track.mountsOf = init;
        }
        track.shmemOfPod = shmem;
    }

    private void findFullestProcess(LimitsTrack track, long now) {
        if (track.container.isSandbox()) {
            return;
        }
        OpenFilesReader.Fullest found = files.search(track.container.processes(), now);
        track.uncheckedFiles = files.unchecked();
        track.isFullestRunning = found != null;
        track.descriptors = found == null ? null : found.descriptors();
        if (found != null) {
            track.fullest = new Limits.OpenFiles(
                    found.command(),
                    found.pid(),
                    found.count(),
                    found.limit(),
                    found.hardLimit() < 0 ? null : found.hardLimit());
            recordCount(track, found.count(), found.limit(), now);
        }
    }
}
