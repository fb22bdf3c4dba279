package io.kubepods.linux.cgroup;

import io.kubepods.linux.cgroup.NewSubdirectories.NewSubdirectory;
import io.kubepods.linux.kernel.KernelDirectories;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds cgroups that a process in a container has created, as Docker and systemd do in a CI runner. {@link CgroupTree} never has them,
 * because there may be thousands. They are searched only after an OOM.
 */
public final class NestedCgroups {
    /** The highest number of cgroups that are read in a tick, for all containers together. That takes a few milliseconds. */
    private static final int MOST_READ = 256;

    private static final CgroupFile[] EVENTS = {CgroupFile.MEMORY_EVENTS};
    private static final CgroupFile[] OWN_LIMIT = {CgroupFile.MEMORY_EVENTS_LOCAL, CgroupFile.MEMORY_MAX};

    private final KernelDirectories directories;
    private final CgroupReader reader;
    private long tick;
    private int read;

    public NestedCgroups(KernelDirectories directories, CgroupReader reader) {
        this.directories = directories;
        this.reader = reader;
    }

    /**
     * Returns the existing cgroups below that have ever had an OOM at their own limit, with memory.events.local and memory.max. Returns null
     * if there are too many cgroups to read.
     *
     * @param above the cgroup that contains the container's processes
     * @param now the same value during a tick
     */
    public @Nullable List<Cgroup> withOoms(Cgroup above, long now) {
        read = now == tick ? read : 0;
        tick = now;
        List<Cgroup> found = new ArrayList<>();
        search(above, now, found);
        return read < MOST_READ ? found : null;
    }

    private void search(Cgroup above, long now, List<Cgroup> found) {
        NewSubdirectories below = new NewSubdirectories(directories);
        below.readWithAbandoned(above); // after an error there are none
        for (NewSubdirectory each : below.all()) {
            if (read >= MOST_READ) {
                return;
            }
            read++;
            Cgroup child = above.child(each.name(), each.inode());
            reader.readAlways(child, EVENTS, now);
            if (child.sample().memoryEvents(MemoryEvents.OOM) > 0) {
                reader.readAlways(child, OWN_LIMIT, now);
                if (child.sample().memoryEventsLocal(MemoryEvents.OOM) > 0) {
                    found.add(child);
                }
                search(child, now, found);
            }
        }
    }
}
