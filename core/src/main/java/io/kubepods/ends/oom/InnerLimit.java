package io.kubepods.ends.oom;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cgroup inside a container whose limit has caused an OOM, for when the kernel log does not name it: its memory.events.local has
 * counted all new OOM events.
 */
final class InnerLimit {
    /** OOM events at each cgroup's own limit by the last search, by cgroup id. */
    private Map<Long, Long> counted = Map.of();

    private boolean hasSearched;
    private Found latest = Found.NOTHING;
    private Found previous = Found.NOTHING;

    /** @param path of the cgroup with this limit, below the container's; "" if none was found */
    record Found(long bytes, String path) {
        static final Found NOTHING = new Found(Value.ABSENT, "");
    }

    /** Call in each tick, before {@link #search}. */
    void startTick() {
        previous = latest;
    }

    /** The limit that was found before this tick, because kills are recorded one tick after they were read. */
    Found found() {
        return previous;
    }

    /**
     * Call if OOM events were counted inside the container, and not at its own limit.
     *
     * @param cgroups those inside the container that have OOM events; null if they are unknown
     * @param newOoms the events in this tick
     * @param earlierOoms all events in the container before
     */
    void search(ContainerState container, @Nullable List<Cgroup> cgroups, long newOoms, long earlierOoms) {
        latest = Found.NOTHING;
        Map<Long, Long> counts = new HashMap<>();
        for (Cgroup cgroup : cgroups == null ? List.<Cgroup>of() : cgroups) {
            long ooms = cgroup.sample().memoryEventsLocal(MemoryEvents.OOM);
            counts.put(cgroup.id(), ooms);
            // Before the first search, all earlier events may have been in this cgroup.
            long before = counted.getOrDefault(cgroup.id(), hasSearched ? 0 : earlierOoms);
            if (ooms - before >= newOoms) {
                String path = cgroup.path().substring(container.cgroup().path().length() + 1);
                latest = new Found(cgroup.sample().single(CgroupFile.MEMORY_MAX), path);
            }
        }
        counted = counts;
        hasSearched = cgroups != null;
    }
}
