package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupTree;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.procfs.BadnessReader;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.linux.procfs.InitProcessReader;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeMemory;
import io.kubepods.measure.node.Rankings;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the first process of each container up to date, and the values that come from all its processes. */
final class ContainerProcesses {
    enum Found {
        /** A sandbox with only its pause process, for which nothing was read. */
        ONLY_PAUSE,
        OTHER
    }

    private final PosixFiles posix;
    private final CgroupTree tree;
    private final InitProcessReader processes;
    private final BadnessReader badness;
    private final NodeMemory memory;

    /** Containers of which only the first process was read. */
    private final Set<ContainerState> partlyRead = Collections.newSetFromMap(new IdentityHashMap<>());

    ContainerProcesses(
            PosixFiles posix, CgroupTree tree, InitProcessReader processes, BadnessReader badness, NodeMemory memory) {
        this.badness = badness;
        this.memory = memory;
        this.posix = posix;
        this.tree = tree;
        this.processes = processes;
    }

    void beginSample() {
        processes.beginSample();
        badness.beginSample();
    }

    /** Finds and reads the container's first process. Call after the container's cgroup was read. */
    Found read(ContainerState container, long now) {
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        InitProcess knownInit = container.init();
        boolean mustSearch = knownInit == null || knownInit.isSearchDue(now);
        if (!mustSearch && container.isSandbox() && threads == 1) {
            return Found.ONLY_PAUSE;
        }
        partlyRead.add(container); // before the search, which may find the container deleted and remove it
        if (knownInit != null && !processes.read(knownInit, now)) {
            close(container);
            knownInit = null;
        }
        InitProcess init = mustSearch || knownInit == null ? findInit(container, knownInit, now) : knownInit;
        container.setInit(init);

        if (!container.isNamed()) {
            readAllProcesses(container, now); // the name of its first process may show that it is a sandbox
        }
        return Found.OTHER;
    }

    /** Reads the processes that {@link #read} has skipped, and computes the order of OOM kills. */
    void rank(List<ContainerState> containers, long now) {
        for (ContainerState container : containers) {
            if (partlyRead.contains(container)) {
                readAllProcesses(container, now);
            }
        }
        Rankings.rankForOom(containers, processes.areHidden());
    }

    private void readAllProcesses(ContainerState container, long now) {
        InitProcess init = container.init();
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        long totalPages = memory.totalPages(PosixFiles.pageSize());
        if (init == null) {
            container.setProcesses(Value.ABSENT, Value.ABSENT);
        } else {
            long highestBadness = badness.readHighest(init, container.processes(), threads, totalPages, now);
            container.setProcesses(badness.processCount(), highestBadness);
        }
        partlyRead.remove(container);
    }

    /** Searches for the first process. Returns {@code knownInit} if that is still the first; null if there is none. */
    private @Nullable InitProcess findInit(ContainerState container, @Nullable InitProcess knownInit, long now) {
        if (knownInit != null && processes.isAlone(knownInit, container.processes(), now)) {
            return knownInit;
        }
        if (container.inner() == null || container.init() != null) {
            tree.refreshContainer(container.cgroup(), now); // finds the inner cgroup of crun
        }
        InitProcess found = processes.find(container.processes(), now);
        if (found != null && knownInit != null && found.isSame(knownInit)) {
            return knownInit;
        }
        close(container);
        if (found != null && !processes.read(found, now)) {
            found.close(posix);
            return null;
        }
        return found;
    }

    void remove(ContainerState container) {
        close(container);
        partlyRead.remove(container);
    }

    /** Closes the open files of the container's first process. */
    void close(ContainerState container) {
        if (container.init() != null) {
            container.init().close(posix);
        }
    }
}
