package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ValueReader;

/**
 * The lines of /proc/PID/status that decide how likely the OOM killer is to choose the process, and the number of threads
 * (Documentation/filesystems/proc.rst, "Process-Specific Subdirectories"). A process without memory of its own (a kernel thread, a
 * zombie) has only the line {@code Threads}.
 */
final class ProcessMemory implements ValueReader.Values {
    private static final int RSS = 0;
    /** All levels of page tables, despite the name. */
    private static final int PAGE_TABLES = 1;

    private static final int SWAP = 2;
    private static final int THREADS = 3;
    private static final long NEVER_KILLED_ADJ = -1_000;

    private final LabelledNumbers values =
            new LabelledNumbers("VmRSS: # kB", "VmPTE: # kB", "VmSwap: # kB", "Threads: #");

    @Override
    public void clear() {
        values.clear();
    }

    @Override
    public boolean parse(byte[] text, int length) {
        values.parse(text, length);
        return true;
    }

    /** Memory, swap and page tables of the process, in bytes; {@link Value#ABSENT} if unknown. */
    long usedBytes() {
        long rss = values.get(RSS);
        return rss < 0 ? Value.ABSENT : rss + Math.max(0, values.get(SWAP)) + Math.max(0, values.get(PAGE_TABLES));
    }

    /** The number of threads; {@link Value#ABSENT} if unknown. */
    long threads() {
        return values.get(THREADS);
    }

    /**
     * The number by which the OOM killer chooses its victim: it kills the process with the highest badness (oom_badness of
     * mm/oom_kill.c, Linux 6.18, the same since 5.9). For example, a process uses 1,000 pages and has an oom_score_adj
     * of 500, on a node with 2,000,000 pages. Its badness is 1,000 + 500 × 2,000 = 1,001,000.
     *
     * @param usedBytes memory, swap and page tables
     * @param oomScoreAdj -1000 to 1000
     * @param totalPages memory and swap of the node
     * @return badness in pages; {@link Value#ABSENT} if the process is never killed or a value is unknown
     */
    static long badness(long usedBytes, long oomScoreAdj, long totalPages, long pageSize) {
        if (totalPages <= 0
                || usedBytes == Value.ABSENT
                || oomScoreAdj == Value.ABSENT
                || oomScoreAdj == NEVER_KILLED_ADJ) {
            return Value.ABSENT;
        }
        return usedBytes / pageSize + oomScoreAdj * (totalPages / 1_000); // divides first, as the kernel does
    }
}
