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

    /** Changes when a pids limit refuses a new thread. As a prefix, it also matches pids.events.local. */
    private static final byte[] PIDS_EVENTS = "pids.events".getBytes(StandardCharsets.US_ASCII);

    /** The limits that are read, and two files that change cpu.weight. */
    private static final byte[][] SETTINGS = Stream.concat(
                    Stream.of(CgroupFile.values())
                            .filter(file -> file.rereadWhen == CgroupFile.RereadWhen.WRITTEN)
                            .map(CgroupFile::fileName),
                    Stream.of("cpu.idle", "cpu.weight.nice"))
            .map(name -> name.getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    private final Map<Integer, Cgroup> cgroupsByWatch = new HashMap<>();
    private @Nullable Inotify inotify;
    private boolean hasTreeChanged;
    private boolean hasPidsEvent;
    private final Set<Cgroup> writtenCgroups = new LinkedHashSet<>();

    /** Sets the inotify instance, without which no cgroup is watched. Call before the first refresh. */
    public void use(Inotify available) {
        inotify = available;
    }

    public int size() {
        return cgroupsByWatch.size();
    }

    /** Passes each cgroup in which a limit may have been written since the last call. Some may be deleted by now. */
    public void drainWritten(Consumer<Cgroup> action) {
        if (!writtenCgroups.isEmpty()) { // an iterator would allocate
            writtenCgroups.forEach(action);
            writtenCgroups.clear();
        }
    }

    /** Returns true if pids.events of any cgroup has changed since the last call. */
    public boolean takePidsEvent() {
        boolean hadEvent = hasPidsEvent;
        hasPidsEvent = false;
        return hadEvent;
    }

    void watch(Cgroup cgroup) {
        if (inotify != null) {
            int number = inotify.watch(cgroup.directory());
            if (number > 0) {
                cgroup.watchStarted(number);
                cgroupsByWatch.put(number, cgroup);
            }
        }
    }

    void forget(Cgroup cgroup) {
        if (inotify != null && cgroup.isWatched()) {
            int number = cgroup.endWatch();
            inotify.forget(number);
            cgroupsByWatch.remove(number);
        }
    }

    /** Processes the changes since the last call. Returns true if cgroups may have been created or deleted. */
    boolean refresh() {
        hasTreeChanged = false;
        boolean hasLostEvents = inotify != null && !inotify.read(this);
        if (hasLostEvents) {
            hasTreeChanged = true;
            for (Cgroup cgroup : cgroupsByWatch.values()) {
                cgroup.markStale();
                cgroup.sample().invalidateAll();
                writtenCgroups.add(cgroup);
            }
        }
        return hasTreeChanged;
    }

    /** Marks a cgroup's listing or values as outdated, or notes its pids event, depending on what has changed. */
    @Override
    public void changed(int number, boolean isDirectory, byte[] names, int from, int to) {
        boolean isSubtreeControl = !isDirectory && InterfaceFile.startsWith(names, from, to, SUBTREE_CONTROL);
        boolean isPidsEvents = !isDirectory && InterfaceFile.startsWith(names, from, to, PIDS_EVENTS);
        boolean isOtherFile = !isDirectory && !isSubtreeControl && !isPidsEvents;
        if (isOtherFile && InterfaceFile.find(SETTINGS, 0, names, from, to) < 0) {
            return; // cgroup.procs, or memory.events, which changes 100 times a second while a limit is hit
        }
        Cgroup cgroup = cgroupsByWatch.get(number);
        if (cgroup == null) {
            return; // deleted
        }
        if (isDirectory) {
            cgroup.markStale();
            hasTreeChanged = true;
        } else if (isPidsEvents) {
            cgroup.pidsEventReported();
            hasPidsEvent = true;
        } else if (isSubtreeControl) {
            for (Cgroup child : cgroup.children()) {
                child.sample().invalidateAll();
                writtenCgroups.add(child);
            }
        } else {
            cgroup.sample().invalidateLimits();
            writtenCgroups.add(cgroup);
        }
    }
}
