package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectories;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares a listing with the known children of a cgroup, and keeps the subdirectories that are new. If there are too many below a pod or container, only the oldest are kept:
 * a pod's containers are created before a process in them can create ten thousand cgroups beside them.
 */
final class NewSubdirectories implements KernelDirectories.Subdirectory {
    /** The highest number of cgroups that are read directly below a pod or container. Pods have a handful of containers. */
    static final int MOST_BELOW = 256;

    /** Replaces invalid UTF-8 when a name is decoded. A directory cannot be opened by such a name. */
    private static final char NO_TEXT = '\uFFFD';

    final List<NewSubdirectory> found = new ArrayList<>();
    private List<Cgroup> known = List.of();
    /** The index of the known child that is expected next. The order rarely changes. */
    private int next;

    private @Nullable Cgroup withAbandoned;
    private int room;
    private int youngest;
    /** True if there were too many. */
    boolean leftSomeOut;

    record NewSubdirectory(String name, long inode) {}

    /**
     * Call before listing the children of {@code cgroup}.
     *
     * @param isSearch true to include abandoned children
     */
    void begin(Cgroup cgroup, boolean isSearch) {
        found.clear();
        leftSomeOut = false;
        boolean isTenants = switch (cgroup.role()) {
            case POD, CONTAINER, INNER, NESTED -> true;
            default -> false;
        };
        room = isTenants ? MOST_BELOW - cgroup.children.size() : Integer.MAX_VALUE;
        withAbandoned = isSearch || cgroup.abandoned.length == 0 ? null : cgroup;
        known = cgroup.children;
        next = 0;
        for (int i = 0; i < known.size(); i++) {
            known.get(i).seen = false;
        }
    }

    @Override
    public void found(long inode, byte[] names, int from, int to) {
        int count = known.size();
        for (int i = 0; i < count; i++) {
            int at = next + i < count ? next + i : next + i - count;
            Cgroup child = known.get(at);
            if (child.isNamed(names, from, to, inode)) {
                child.seen = true;
                next = at + 1 < count ? at + 1 : 0;
                return;
            }
        }
        if (withAbandoned == null || !withAbandoned.isAbandoned(inode)) {
            add(inode, names, from, to);
        }
    }

    private void add(long inode, byte[] names, int from, int to) {
        if (found.size() >= room) {
            leftSomeOut = true;
            if (room <= 0 || inode > found.get(youngest).inode) {
                return;
            }
        }
        String name = new String(names, from, to - from, StandardCharsets.UTF_8);
        if (name.indexOf(NO_TEXT) >= 0) {
            return;
        }
        if (found.size() >= room) {
            found.remove(youngest);
        }
        found.add(new NewSubdirectory(name, inode));
        if (found.size() >= room) {
            findYoungest();
        }
    }

    private void findYoungest() {
        youngest = 0;
        for (int i = 1; i < found.size(); i++) {
            if (found.get(i).inode > found.get(youngest).inode) {
                youngest = i;
            }
        }
    }
}
