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
    private static final int MAX_READ_PER_TICK = 256;

    private static final CgroupFile[] EVENTS = {CgroupFile.MEMORY_EVENTS};
    private static final CgroupFile[] OWN_LIMIT = {CgroupFile.MEMORY_EVENTS_LOCAL, CgroupFile.MEMORY_MAX};

    private final KernelDirectories directories;
    private final CgroupReader reader;
    private long tickTime;
    private int readInTick;

    public NestedCgroups(KernelDirectories directories, CgroupReader reader) {
        this.directories = directories;
        this.reader = reader;
    }

    /**
     * Returns the descendants that have ever had an OOM at their own limit. Their samples have memory.events.local and
     * memory.max. Returns null if there are too many cgroups to read in this tick.
     *
     * @param parent the cgroup that contains the container's processes
     * @param now the tick's time, which must be the same in all calls of one tick
     */
    public @Nullable List<Cgroup> withOoms(Cgroup parent, long now) {
        if (now != tickTime) {
            readInTick = 0;
        }
        tickTime = now;
        List<Cgroup> found = new ArrayList<>();
        search(parent, now, found);
        return readInTick < MAX_READ_PER_TICK ? found : null;
    }

    /** Adds the descendants with an OOM at their own limit to {@code found}. Skips subtrees without any OOM. */
    private void search(Cgroup parent, long now, List<Cgroup> found) {
        NewSubdirectories listing = new NewSubdirectories(directories);
        listing.readWithAbandoned(parent); // after an error there are none
        for (NewSubdirectory subdirectory : listing.all()) {
            if (readInTick >= MAX_READ_PER_TICK) {
                return;
            }
            readInTick++;
            Cgroup child = parent.child(subdirectory.name(), subdirectory.inode());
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
