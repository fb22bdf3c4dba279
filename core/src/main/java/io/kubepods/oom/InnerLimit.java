package io.kubepods.oom;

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
 * cgroup whose memory.events.local has counted all new OOM events.
 */
final class InnerLimit {
    /** The OOM events at each inner cgroup's own limit at the last search, by cgroup id. */
    private Map<Long, Long> oomsByCgroupId = Map.of();

    private boolean hasSearched;
    private int searchedAtAgeTicks = -1;
    private Found latest = Found.NOTHING;
    private Found previous = Found.NOTHING;

    /** A limit, and the path of its cgroup below the container's. The path is "" if no limit was found. */
    record Found(long bytes, String path) {
        static final Found NOTHING = new Found(Value.ABSENT, "");
    }

    /** Returns the OOM events of this tick that were below the container, and not at its own limit; 0 if that is unknown. */
    static long newOoms(CgroupOomCounters container) {
        return container.localOoms.hasValue() ? container.ooms.rise() - container.localOoms.rise() : 0;
    }

    /** True if the last OOM events were at the limit of a cgroup inside the container, and not at the container's own. */
    static boolean wasHit(CgroupOomCounters container) {
        // memory.events.local is read later, and may have counted the event one tick before memory.events.
        return container.ooms.hasRisenRecently()
                && container.localOoms.hasValue()
                && container.localOoms.ticksSinceRise() > container.ooms.ticksSinceRise() + 1;
    }

    /** Returns the limit that was found before this tick, because kills are recorded one tick after they were read. */
    Found found(CgroupOomCounters container) {
        return searchedAtAgeTicks == container.ageTicks() ? previous : latest;
    }

    /**
     * Searches for the limit that was hit, and keeps it for {@link #found}. Call if there are {@link #newOoms}.
     *
     * @param cgroups the cgroups inside the container that have OOM events; null if they are unknown
     */
    void search(CgroupOomCounters container, @Nullable List<Cgroup> cgroups) {
        searchedAtAgeTicks = container.ageTicks();
        previous = latest;
        latest = Found.NOTHING;
        Map<Long, Long> currentOoms = new HashMap<>();
        for (Cgroup cgroup : cgroups == null ? List.<Cgroup>of() : cgroups) {
            long ooms = cgroup.sample().memoryEventsLocal(MemoryEvents.OOM);
            currentOoms.put(cgroup.id(), ooms);
            // Before the first search, all earlier events may have been in this cgroup.
            long oomsBefore = oomsByCgroupId.getOrDefault(cgroup.id(), hasSearched ? 0 : container.ooms.previous());
            if (ooms - oomsBefore >= newOoms(container)) {
                String path = cgroup.path().substring(container.cgroup.path().length() + 1);
                latest = new Found(cgroup.sample().single(CgroupFile.MEMORY_MAX), path);
            }
        }
        oomsByCgroupId = currentOoms;
        hasSearched = cgroups != null;
    }
}
