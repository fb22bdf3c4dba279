package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.Inotify;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out in which cgroups something was created, deleted or written, so that the others need not be listed and their limits not
 * read. A cgroup that cannot be watched (see {@code fs.inotify.max_user_watches}) is read every time.
 */
public final class CgroupWatches implements Inotify.Change {
    /** Written when a parent's controllers are switched on or off, which creates or removes files of its children. */
    private static final byte[] SUBTREE_CONTROL = "cgroup.subtree_control".getBytes(StandardCharsets.US_ASCII);

    /** Also the beginning of pids.events.local. */
    private static final byte[] PIDS_EVENTS = "pids.events".getBytes(StandardCharsets.US_ASCII);

    /** The limits that are read, and two files that change cpu.weight. */
    private static final byte[][] SETTINGS = Stream.concat(
                    Stream.of(CgroupFile.values())
                            .filter(file -> file.rereadWhen == CgroupFile.RereadWhen.WRITTEN)
                            .map(CgroupFile::fileName),
                    Stream.of("cpu.idle", "cpu.weight.nice"))
            .map(name -> name.getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    private final Map<Integer, Cgroup> watched = new HashMap<>();
    private @Nullable Inotify watches;
    private boolean hasTreeChanged;
    private boolean hasPidsEvent;
    private final Set<Cgroup> written = new LinkedHashSet<>();

    /** Call before the first refresh. */
    public void use(Inotify available) {
        watches = available;
    }

    public int size() {
        return watched.size();
    }

    /** Passes the cgroups in which a limit may have been written since the last call. Some may have been deleted since. */
    public void drainWritten(Consumer<Cgroup> each) {
        if (!written.isEmpty()) { // an iterator would allocate
            written.forEach(each);
            written.clear();
        }
    }

    /** Returns true if pids.events of any cgroup has changed since the last call. */
    public boolean takePidsEvent() {
        boolean had = hasPidsEvent;
        hasPidsEvent = false;
        return had;
    }

    void watch(Cgroup cgroup) {
        if (watches != null) {
            int number = watches.watch(cgroup.directory());
            if (number > 0) {
                cgroup.watchStarted(number);
                watched.put(number, cgroup);
            }
        }
    }

    void forget(Cgroup cgroup) {
        if (watches != null && cgroup.isWatched()) {
            int number = cgroup.endWatch();
            watches.forget(number);
            watched.remove(number);
        }
    }

    /** Processes the changes since the last call. Returns true if cgroups may have been created or deleted. */
    boolean refresh() {
        hasTreeChanged = false;
        boolean hasLostEvents = watches != null && !watches.read(this);
        if (hasLostEvents) {
            hasTreeChanged = true;
            for (Cgroup cgroup : watched.values()) {
                cgroup.markStale();
                cgroup.sample().invalidateAll();
                written.add(cgroup);
            }
        }
        return hasTreeChanged;
    }

    @Override
    public void changed(int number, boolean isDirectory, byte[] names, int from, int to) {
        boolean isControl = !isDirectory && InterfaceFile.startsWith(names, from, to, SUBTREE_CONTROL);
        boolean isRefusal = !isDirectory && InterfaceFile.startsWith(names, from, to, PIDS_EVENTS);
        if (!isDirectory && !isControl && !isRefusal && InterfaceFile.find(SETTINGS, 0, names, from, to) < 0) {
            return; // cgroup.procs, or memory.events, which changes 100 times a second while a limit is hit
        }
        Cgroup cgroup = watched.get(number);
        if (cgroup == null) {
            return; // deleted
        }
        if (isDirectory) {
            cgroup.markStale();
            hasTreeChanged = true;
        } else if (isRefusal) {
            cgroup.pidsEventReported();
            hasPidsEvent = true;
        } else if (isControl) {
            for (Cgroup child : cgroup.children()) {
                child.sample().invalidateAll();
                written.add(child);
            }
        } else {
            cgroup.sample().invalidateLimits();
            written.add(cgroup);
        }
    }
}
