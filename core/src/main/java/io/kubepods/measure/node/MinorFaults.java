package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Value;

/**
 * The minor page faults of a container: pgfault minus pgmajfault of memory.stat. That difference falls during a major fault, because the kernel
 * raises pgmajfault before it reads the page, and pgfault afterwards (filemap_fault and mm_account_fault, Linux 6.12).
 */
final class MinorFaults {
    private long lastAllFaults;
    private long highestMinorFaults;

    /** Returns the minor faults, which fall only after a reset; {@link Value#ABSENT} if a counter is absent. */
    long update(long allFaults, long majorFaults) {
        if (allFaults < 0 || majorFaults < 0) {
            return Value.ABSENT;
        }
        highestMinorFaults = Math.max(allFaults < lastAllFaults ? 0 : highestMinorFaults, allFaults - majorFaults);
        lastAllFaults = allFaults;
        return highestMinorFaults;
    }
}
