package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Value;

/**
 * The minor page faults of a container: pgfault minus pgmajfault of memory.stat. That difference falls during a major fault, because the kernel
 * raises pgmajfault before it reads the page, and pgfault afterwards (filemap_fault and mm_account_fault, Linux 6.12).
 */
final class MinorFaults {
    private long lastAll;
    private long highest;

    /** Returns a count that falls only if the kernel has reset its counters; {@link Value#ABSENT} if one of them is absent. */
    long update(long all, long major) {
        if (all < 0 || major < 0) {
            return Value.ABSENT;
        }
        highest = Math.max(all < lastAll ? 0 : highest, all - major);
        lastAll = all;
        return highest;
    }
}
