package io.kubepods.measure.limits;

import io.kubepods.linux.cgroup.CgroupSample;
import org.jspecify.annotations.Nullable;

/** What is known about the open files, threads and /dev/shm of one container. */
public interface MeasuredLimits {
    /** Call when memory.stat was read. */
    void addMemory(CgroupSample sample, long now);

    /** Call after the files for a report were read. */
    Limits current(@Nullable Long threads, @Nullable Long threadLimit);

    Limits beforeEnd(long now);

    /** Null unless the pod has enough shmem to fill it. */
    @Nullable
    SharedMemory sharedMemory();
}
