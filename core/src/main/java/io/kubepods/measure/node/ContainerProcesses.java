package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupTree;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.linux.procfs.InitProcessReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the first process of each container up to date, and the values that come from all its processes. */
final class ContainerProcesses {
    private final PosixFiles posix;
    private final CgroupTree tree;
    private final InitProcessReader processes;

    ContainerProcesses(PosixFiles posix, CgroupTree tree, InitProcessReader processes) {
        this.posix = posix;
        this.tree = tree;
        this.processes = processes;
    }

    /**
     * Call after the container's cgroup was read.
     *
     * @param totalPages the node's memory and swap
     * @return false if nothing was read, because the container has only a pause process
     */
    boolean read(ContainerState container, long totalPages, long now) {
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        InitProcess known = container.init;
        boolean mustSearch = known == null || known.isSearchDue(now);
        if (!mustSearch && container.isReadAsSandbox && threads == 1) {
            return false;
        }
        if (known != null && container.pod().settling.isFullReadDue()) {
            known.recheckAdjustment();
        }
        if (known != null && !processes.read(known, now)) {
            close(container);
            known = null;
        }
        InitProcess init = mustSearch || known == null ? search(container, known, now) : known;
        container.init = init;
        container.hasUnreadProcesses = true;
        if (!container.isNamed()) {
            readAll(container, totalPages, now); // the name of its first process may show that it is a sandbox
        }
        return true;
    }

    /** False if each sample must count the container as hidden or capped, or it may be a sandbox that runs the whole pod. */
    static boolean maySkip(ContainerState container) {
        if (container.isReadAsSandbox) {
            return container.isOnlyPause();
        }
        boolean isCapped = container.processCount < 0 || container.processCount > InitProcessReader.MAX_COMPARED;
        return container.init != null && container.isNamed() && (container.hasUnreadProcesses || !isCapped);
    }

    /** Reads the processes that {@link #read} has left, and computes the order of OOM kills. */
    void rank(List<ContainerState> containers, long totalPages, long now) {
        for (ContainerState container : containers) {
            if (container.hasUnreadProcesses) {
                readAll(container, totalPages, now);
            }
        }
        Rankings.rankForOom(containers, processes.areHidden());
    }

    private void readAll(ContainerState container, long totalPages, long now) {
        InitProcess init = container.init;
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        container.badness =
                init == null ? Value.ABSENT : processes.worst(init, container.processes(), threads, totalPages, now);
        container.processCount = init == null ? Value.ABSENT : processes.found();
        container.hasUnreadProcesses = false;
    }

    private @Nullable InitProcess search(ContainerState container, @Nullable InitProcess known, long now) {
        if (known != null && processes.isAlone(known, container.processes(), now)) {
            return known;
        }
        if (container.inner() == null || container.init != null) {
            tree.refreshContainer(container.cgroup(), now);
        }
        InitProcess found = processes.find(container.processes(), now);
        if (found != null && known != null && found.isSame(known)) {
            return known;
        }
        close(container);
        if (found != null && !processes.read(found, now)) {
            found.close(posix);
            return null;
        }
        return found;
    }

    void close(ContainerState container) {
        if (container.init != null) {
            container.init.close(posix);
        }
    }
}
