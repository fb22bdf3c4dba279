package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import org.jspecify.annotations.Nullable;

/**
 * The largest part of the memory at an OOM kill, if that was not the killed process. For example, other processes
 * held 900Mi of 1Gi, and the victim 100Mi. No process was larger than the victim, so there were at least 9 others.
 *
 * @param processes a rounded lower bound for the number of other processes that held it; null if it is unknown or
 *     below 2, and for {@link Kind#SHMEM}
 */
public record LargestPart(Kind kind, long bytes, @Nullable Long processes) {
    public enum Kind {
        /** Files in tmpfs, and shared memory. */
        SHMEM,
        /** The container's other processes, which held more than half of the memory. */
        OTHER_PROCESSES
    }

    /** Returns the part, or null. {@code adjustment} is the oom_score_adj with which the container has started. */
    public static @Nullable LargestPart of(Termination termination, int adjustment) {
        OomIncident oom = termination.cause() == TerminationCause.OOM ? termination.oom() : null;
        if (oom == null || !OomParts.isAtOwnLimit(oom) || mayBeInGvisor(oom)) {
            return null;
        }
        OomKill victim = oom.victim();
        OomMemory memory = victim == null ? null : victim.memory();
        long usage = memory == null || memory.usage() <= 0 ? oom.limitBytes() : memory.usage();
        long anon = memory == null ? 0 : Math.max(0, memory.anon());
        long shmem = OomParts.shmemBytes(termination, memory);
        long others = OomParts.otherProcessesBytes(oom);
        if (victim != null && others > usage / 2) {
            long count = leastProcesses(others, victim, adjustment, oom.limitBytes());
            return new LargestPart(Kind.OTHER_PROCESSES, others, count < 2 ? null : count);
        }
        boolean isLargest = shmem > Math.max(Math.max(others, anon - others), usage - anon - shmem);
        return isLargest && !OomParts.isMapped(shmem, victim) ? new LargestPart(Kind.SHMEM, shmem, null) : null;
    }

    /** Returns true if the kill may be in gVisor, where all memory counts as shared. */
    private static boolean mayBeInGvisor(OomIncident oom) {
        // The kills of gVisor are in the pod's sandbox, which is no container.
        OomKill victim = oom.victim();
        return oom.container().isEmpty() || (victim != null && InitProcess.isOfGvisor(victim.command()));
    }

    /** Returns a lower bound for the number of processes with these bytes, rounded to the nearest; 0 if unknown. */
    private static long leastProcesses(long bytes, OomKill victim, int adjustment, long limit) {
        // The kernel kills the largest process, so no other one held more. But each point by which the victim has
        // raised its oom_score_adj counts as a thousandth of the limit (oom_badness of mm/oom_kill.c).
        long raisedPoints = Math.max(adjustment, victim.oomScoreAdj()) - adjustment;
        double largestBytes = victim.anonRss()
                + Math.max(0, victim.fileRss())
                + Math.max(0, victim.shmemRss())
                + raisedPoints * (limit / 1_000.0);
        return largestBytes > 0 ? Math.round(bytes / largestBytes) : 0;
    }
}
