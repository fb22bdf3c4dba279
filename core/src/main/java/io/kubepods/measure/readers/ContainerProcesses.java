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
    private final Set<ContainerState> unread = Collections.newSetFromMap(new IdentityHashMap<>());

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

    /** Call after the container's cgroup was read. */
    Found read(ContainerState container, long now) {
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        InitProcess known = container.init();
        boolean mustSearch = known == null || known.isSearchDue(now);
        if (!mustSearch && container.isSandbox() && threads == 1) {
            return Found.ONLY_PAUSE;
        }
        unread.add(container); // before the search, which may find the container deleted and remove it
        if (known != null && !processes.read(known, now)) {
            close(container);
            known = null;
        }
        InitProcess init = mustSearch || known == null ? search(container, known, now) : known;
        container.setInit(init);

        if (!container.isNamed()) {
            readAll(container, now); // the name of its first process may show that it is a sandbox
        }
        return Found.OTHER;
    }

    /** Reads the processes that {@link #read} has left, and computes the order of OOM kills. */
    void rank(List<ContainerState> containers, long now) {
        for (ContainerState container : containers) {
            if (unread.contains(container)) {
                readAll(container, now);
            }
        }
        Rankings.rankForOom(containers, processes.areHidden());
    }

    private void readAll(ContainerState container, long now) {
        InitProcess init = container.init();
        long threads = container.cgroup().sample().single(CgroupFile.PIDS_CURRENT);
        long totalPages = memory.totalPages(PosixFiles.pageSize());
        if (init == null) {
            container.setProcesses(Value.ABSENT, Value.ABSENT);
        } else {
            long highest = badness.readHighest(init, container.processes(), threads, totalPages, now);
            container.setProcesses(badness.processCount(), highest);
        }
        unread.remove(container);
    }

    private @Nullable InitProcess search(ContainerState container, @Nullable InitProcess known, long now) {
        if (known != null && processes.isAlone(known, container.processes(), now)) {
            return known;
        }
        if (container.inner() == null || container.init() != null) {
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

    void remove(ContainerState container) {
        close(container);
        unread.remove(container);
    }

    void close(ContainerState container) {
        if (container.init() != null) {
            container.init().close(posix);
        }
    }
}
