package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.Inotify;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private boolean hasMoved;
    private boolean hasPidsEvent;
    private final List<Cgroup> written = new ArrayList<>();

    /** Call before the first refresh. */
    public void use(Inotify available) {
        watches = available;
    }

    public int size() {
        return watched.size();
    }

    /** Passes the cgroups in which a limit may have been written since the last call. Some may have been deleted since. */
    public void drainWritten(Consumer<Cgroup> each) {
        for (int i = 0; i < written.size(); i++) {
            written.get(i).isWritten = false;
            each.accept(written.get(i));
        }
        written.clear();
    }

    /** Returns true if pids.events of any cgroup has changed since the last call. */
    public boolean takePidsEvent() {
        boolean had = hasPidsEvent;
        hasPidsEvent = false;
        return had;
    }

    private void addWritten(Cgroup cgroup) {
        if (!cgroup.isWritten) {
            cgroup.isWritten = true;
            written.add(cgroup);
        }
    }

    void watch(Cgroup cgroup) {
        if (watches != null) {
            int number = watches.watch(cgroup.directory);
            if (number > 0) {
                cgroup.watch = number;
                watched.put(number, cgroup);
            }
        }
    }

    void forget(Cgroup cgroup) {
        if (watches != null && cgroup.watch != Cgroup.UNWATCHED) {
            watches.forget(cgroup.watch);
            watched.remove(cgroup.watch);
            cgroup.watch = Cgroup.UNWATCHED;
        }
    }

    /** Processes the changes since the last call. Returns true if cgroups may have been created or deleted. */
    boolean refresh() {
        hasMoved = false;
        if (watches != null && !watches.read(this)) {
            hasMoved = true;
            for (Cgroup cgroup : watched.values()) {
                cgroup.isListed = false;
                cgroup.sample().invalidateAll();
                addWritten(cgroup);
            }
        }
        return hasMoved;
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
            cgroup.isListed = false;
            hasMoved = true;
        } else if (isRefusal) {
            cgroup.hasPidsEvent = true;
            hasPidsEvent = true;
        } else if (isControl) {
            for (Cgroup child : cgroup.children) {
                child.sample().invalidateAll();
                addWritten(child);
            }
        } else {
            cgroup.sample().invalidateLimits();
            addWritten(cgroup);
        }
    }
}
