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

/** What the {@link LimitsReader} keeps of one container. */
final class LimitsTrack {
    /** A program may take so long to end after its files have run out. */
    private static final long FILES_BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Pages are written back without a change of memory.current, so an older amount may be wrong. */
    private static final long UNWRITTEN_NANOS = TimeUnit.SECONDS.toNanos(3);

    final ContainerState container;
    final ThreadRefusals.Counter refusals;

    /** The process that was closest to its limit in the last search. Its count may be newer. */
    Limits.@Nullable OpenFiles fullest;

    /** False if the last search found no process. The count stays for the record of the end. */
    boolean isFullestRunning;

    long openFiles;
    long countedAt;

    /** Its /proc/PID/fd; null if the kernel does not give the count as the size. */
    @Nullable
    KernelFile descriptors;

    @Nullable
    String uncheckedFiles;

    long countDueAt;
    long searchDueAt;
    int earlySearches;

    @Nullable
    SharedMemory sharedMemory;

    /** The pod's shmem in bytes, and the process, when its /dev/shm was last read. */
    long shmemOfPod;

    @Nullable
    InitProcess mountsOf;

    final Recheck mountsCheck = new Recheck(0);

    @Nullable
    Long zombies;

    private long shmem = Value.ABSENT;
    private long unwritten = Value.ABSENT;
    private long statAt;

    LimitsTrack(ContainerState container, ThreadRefusals.Counter refusals) {
        this.container = container;
        this.refusals = refusals;
    }

    void addMemory(CgroupSample sample, long now) {
        long dirty = sample.memoryStat(MemoryStat.FILE_DIRTY);
        if (dirty >= 0) {
            shmem = sample.memoryStat(MemoryStat.SHMEM);
            unwritten = dirty + Math.max(0, sample.memoryStat(MemoryStat.FILE_WRITEBACK));
            statAt = now;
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

    Limits beforeEnd(long now) {
        return new Limits(
                now - countedAt <= FILES_BEFORE_END_NANOS ? files() : null,
                null,
                null,
                null,
                refusals.last(),
                shmem > 0 ? shmem : null,
                unwritten > 0 && now - statAt <= UNWRITTEN_NANOS ? unwritten : null,
                zombies);
    }

    private Limits.@Nullable OpenFiles files() {
        return fullest == null
                ? null
                : new Limits.OpenFiles(
                        fullest.command(), fullest.pid(), openFiles, fullest.limit(), fullest.hardLimit());
    }
}
