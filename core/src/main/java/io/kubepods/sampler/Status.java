package io.kubepods.sampler;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.kernel.ErrorCounts;
import java.util.Map;

/**
 * The agent's own state, for its metrics.
 *
 * @param unknownCgroups directories below kubepods whose names are not recognised
 * @param cappedPods pods with more child cgroups than the agent reads
 * @param cappedContainers containers with more processes or cgroups than the agent reads
 * @param containersLeftOut containers that have no series because the heap is full
 * @param lostLogRecords records of the kernel log that were overwritten before they were read; negative if the log is not read
 */
public record Status(
        int cgroups,
        int kubepodsTrees,
        int unknownCgroups,
        int unnamedContainers,
        int cappedPods,
        int cappedContainers,
        int containersLeftOut,
        int podsQosMismatched,
        int openFiles,
        int openFilesLimit,
        int openDirectories,
        int watchedDirectories,
        boolean hiddenByCgroupNamespace,
        boolean hiddenByPidNamespace,
        boolean hasPressure,
        Map<CgroupFile, CgroupReader.Totals> files,
        ErrorCounts readErrors,
        ErrorCounts malformedFiles,
        long lostLogRecords) {}
