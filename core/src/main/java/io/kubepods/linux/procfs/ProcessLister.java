package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Lists the processes of a cgroup, from cgroup.procs. Each call overwrites the result of the previous one. */
final class ProcessLister {
    /** A search ends after this many processes. In practice, the first process of a container is early in the list. */
    static final int MAX_SEARCHED = 1_024;

    /** The highest number of cgroups that are searched below a container without a process of its own. */
    private static final int MAX_CGROUPS = 128;

    private static final KernelFile.Name CGROUP_PROCS = new KernelFile.Name("cgroup.procs");

    private final ValueReader reader;
    private final KernelDirectories directories;
    private final ProcessIds pids = new ProcessIds();
    private boolean isTruncated;

    ProcessLister(ValueReader reader, KernelDirectories directories) {
        this.reader = reader;
        this.directories = directories;
    }

    /** Lists the cgroup's own processes. Returns false if they cannot be read. */
    boolean listOwn(Cgroup cgroup, long now) {
        pids.clear();
        isTruncated = false;
        return appendProcesses(cgroup.directory(), now);
    }

    /** Like {@link #listOwn}. If the cgroup has no process, as with systemd in a container, lists those of its descendants. */
    boolean list(Cgroup cgroup, long now) {
        if (!listOwn(cgroup, now)) {
            return false;
        }
        if (pids.size() == 0 && !pids.isOutsideOurNamespace()) {
            List<KernelDirectory> cgroups = withDescendants(cgroup.directory());
            int next = 1; // index 0 is the cgroup itself
            while (next < cgroups.size() && pids.size() < MAX_SEARCHED) {
                appendProcesses(cgroups.get(next++), now); // skips a cgroup that was deleted meanwhile
            }
            isTruncated = next < cgroups.size() || cgroups.size() == MAX_CGROUPS;
        }
        return true;
    }

    ProcessIds pids() {
        return pids;
    }

    /** True if the list lacks processes, because the container has too many cgroups or processes. */
    boolean isTruncated() {
        return isTruncated;
    }

    /** True if the kernel has listed all processes as 0, because this agent has its own pid namespace. */
    boolean areHidden() {
        return pids.size() == 0 && pids.isOutsideOurNamespace();
    }

    /** The directory and its descendants, nearest first, at most {@link #MAX_CGROUPS}. */
    private List<KernelDirectory> withDescendants(KernelDirectory top) {
        List<KernelDirectory> found = new ArrayList<>();
        found.add(top);
        for (int i = 0; i < found.size() && found.size() < MAX_CGROUPS; i++) {
            KernelDirectory parent = found.get(i);
            directories.list(parent, (_, names, from, to) -> {
                if (found.size() < MAX_CGROUPS) {
                    found.add(parent.passing(new String(names, from, to - from, StandardCharsets.UTF_8)));
                }
            });
        }
        return found;
    }

    /** Adds the processes in a directory's cgroup.procs to {@link #pids}. Returns false if it cannot be read. */
    private boolean appendProcesses(KernelDirectory directory, long now) {
        KernelFile file = new KernelFile(directory, CGROUP_PROCS, KernelFile.Use.IN_PIECES);
        long offset = 0;
        int length;
        while ((length = reader.readText(file, offset, now)) > 0) {
            pids.parse(reader.text(), length);
            offset += length;
        }
        boolean wellFormed = pids.end();
        if (length == 0 && !wellFormed) {
            reader.countMalformed(file, now);
        }
        return length == 0;
    }
}
