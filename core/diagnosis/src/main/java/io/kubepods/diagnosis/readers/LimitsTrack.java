package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.measure.limits.Limits;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.measure.node.ContainerState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The open files, refused threads and shared memory of one container, as {@link LimitsReader} last read them. */
final class LimitsTrack {
    /** The oldest count that a termination's record shows. A program may take this long to exit without files. */
    private static final long FILES_BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The oldest amount of unwritten pages to show. Pages are written back without a change of memory.current. */
    private static final long UNWRITTEN_NANOS = TimeUnit.SECONDS.toNanos(3);

    final ContainerState container;
    final ThreadRefusals.Counter refusals;

    /** The process that was closest to its limit in the last search. {@link #openFiles} has its latest count. */
    Limits.@Nullable OpenFiles fullest;

    /** False if the last search found no process. The count stays for the record of the termination. */
    boolean isFullestRunning;

    long openFiles;
    long countedAt;

    /** The fullest process's /proc/PID/fd; null if the kernel does not give the count as the size. */
    @Nullable
    KernelFile descriptors;

    @Nullable
    String uncheckedFiles; // why open files were not checked; otherwise null

    long countDueAt;
    long searchDueAt;
    int earlySearches; // the searches that are still to follow the container's start

    @Nullable
    SharedMemory sharedMemory;

    /** The pod's shmem in bytes, and the process, when its /dev/shm was last read. */
    long shmemOfPod;

    @Nullable
    InitProcess mountsOf;

    final Recheck mountsCheck = new Recheck(0);

    @Nullable
    Long zombies;

    private long shmemBytes = Value.ABSENT;
    private long unwrittenBytes = Value.ABSENT;
    private long memoryReadAt;

    LimitsTrack(ContainerState container, ThreadRefusals.Counter refusals) {
        this.container = container;
        this.refusals = refusals;
    }

    void addMemory(CgroupSample sample, long now) {
        long dirty = sample.memoryStat(MemoryStat.FILE_DIRTY);
        if (dirty >= 0) {
            shmemBytes = sample.memoryStat(MemoryStat.SHMEM);
            unwrittenBytes = dirty + Math.max(0, sample.memoryStat(MemoryStat.FILE_WRITEBACK));
            memoryReadAt = now;
        }
    }

    Limits current(@Nullable Long threads, @Nullable Long threadLimit) {
        return new Limits(
                isFullestRunning ? files() : null,
                uncheckedFiles,
                threads,
                threadLimit,
                refusals.last(),
                null,
                null,
                zombies);
    }

    /** Returns the values for the record of a termination. Open files and unwritten pages must be recent. */
    Limits beforeEnd(long now) {
        return new Limits(
                now - countedAt <= FILES_BEFORE_END_NANOS ? files() : null,
                null,
                null,
                null,
                refusals.last(),
                shmemBytes > 0 ? shmemBytes : null,
                unwrittenBytes > 0 && now - memoryReadAt <= UNWRITTEN_NANOS ? unwrittenBytes : null,
                zombies);
    }

    private Limits.@Nullable OpenFiles files() {
        return fullest == null
                ? null
                : new Limits.OpenFiles(
                        fullest.command(), fullest.pid(), openFiles, fullest.limit(), fullest.hardLimit());
    }
}
