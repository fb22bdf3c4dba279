package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cgroup inside a container whose limit has caused an OOM, in case the kernel log does not name it. It is the
 * cgroup whose memory.events.local has counted all new OOM events. For example, the container has 1 new event, and
 * the count of docker/3f2a rises from 2 to 3. The result is then that cgroup's memory.max, with the path "docker/3f2a".
 */
public final class InnerLimit {
    /** The OOM events at each inner cgroup's own limit at the last search, by cgroup id. */
    private Map<Long, Long> oomsByCgroupId = Map.of();

    private boolean hasSearched;
    private int searchedInTick = -1;
    private Found latest = Found.NOTHING;
    private Found previous = Found.NOTHING;

    /** A limit, and the path of its cgroup below the container's. The path is "" if no limit was found. */
    public record Found(long bytes, String path) {
        static final Found NOTHING = new Found(Value.ABSENT, "");
    }

    InnerLimit() {}

    /** Returns the result of the last search before this tick. Kills are recorded one tick after they were read. */
    Found foundBefore(int tick) {
        return searchedInTick == tick ? previous : latest;
    }

    /**
     * Searches for the limit that was hit, and keeps it for {@link #foundBefore}.
     *
     * @param inside the cgroups inside the container that have OOM events; null if they are unknown
     * @param newOoms the OOM events of this tick that were inside the container, at least 1
     * @param earlierOoms all of the container's OOM events before this tick
     */
    void search(Cgroup container, @Nullable List<Cgroup> inside, long newOoms, long earlierOoms, int tick) {
        searchedInTick = tick;
        previous = latest;
        latest = Found.NOTHING;
        // Before the first search, any cgroup may have had all earlier events.
        long oomsOfUnseenCgroup = hasSearched ? 0 : earlierOoms;
        Map<Long, Long> currentOoms = new HashMap<>();
        for (Cgroup cgroup : inside == null ? List.<Cgroup>of() : inside) {
            long ooms = cgroup.sample().memoryEventsLocal(MemoryEvents.OOM);
            currentOoms.put(cgroup.id(), ooms);
            if (ooms - oomsByCgroupId.getOrDefault(cgroup.id(), oomsOfUnseenCgroup) >= newOoms) {
                String path = cgroup.path().substring(container.path().length() + 1);
                latest = new Found(cgroup.sample().single(CgroupFile.MEMORY_MAX), path);
            }
        }
        oomsByCgroupId = currentOoms;
        hasSearched = inside != null;
    }
}
