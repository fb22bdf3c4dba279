package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectories;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a listing with the known children of a cgroup, and keeps the subdirectories that are new.
 *
 * <p>A process in a pod can create ten thousand cgroups. If a pod or container has too many, only the oldest are kept, because the pod's
 * containers were created first. An older cgroup has a lower inode.
 */
final class NewSubdirectories implements KernelDirectories.Subdirectory {
    /** The highest number of cgroups that are read directly below a pod or container. Pods have a handful of containers. */
    static final int MAX_CHILDREN = 256;

    /** Replaces invalid UTF-8 when a name is decoded. A directory cannot be opened by such a name. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    record NewSubdirectory(String name, long inode) {}

    private final KernelDirectories directories;

    // The result of the last listing.
    private final List<NewSubdirectory> found = new ArrayList<>();
    private final BitSet existingChildren = new BitSet();
    private boolean hasTooMany;

    /** The cgroup that is being listed. */
    private @Nullable Cgroup parent;

    private boolean includesAbandoned;

    /** The index of the known child that is expected next. The order rarely changes. */
    private int expectedIndex;

    /** How many new subdirectories may be kept. */
    private int maxFound;

    /** The index of the youngest subdirectory in {@link #found}, once that list is full. */
    private int youngestIndex;

    NewSubdirectories(KernelDirectories directories) {
        this.directories = directories;
    }

    /**
     * Lists a cgroup, and returns 0 or a negative errno. Skips the children that are marked as abandoned, except when a
     * search lists a slice.
     */
    int read(Cgroup cgroup, Walk walk) {
        return read(cgroup, walk.includes(Walk.SEARCH) && cgroup.role().isSlice());
    }

    int readWithAbandoned(Cgroup cgroup) {
        return read(cgroup, /* withAbandoned= */ true);
    }

    private int read(Cgroup cgroup, boolean withAbandoned) {
        found.clear();
        existingChildren.clear();
        hasTooMany = false;
        maxFound = switch (cgroup.role()) {
            case POD, CONTAINER, INNER, NESTED -> MAX_CHILDREN - cgroup.childCount();
            default -> Integer.MAX_VALUE;
        };
        includesAbandoned = withAbandoned;
        expectedIndex = 0;
        parent = cgroup;
        int result = directories.list(cgroup.directory(), this);
        parent = null;
        return result;
    }

    /** The new subdirectories. */
    List<NewSubdirectory> all() {
        return found;
    }

    /** True if the cgroup's child with this index still exists. */
    boolean hasChild(int index) {
        return existingChildren.get(index);
    }

    /** True if subdirectories were left out, because there are more than {@link #MAX_CHILDREN}. */
    boolean hasTooMany() {
        return hasTooMany;
    }

    /** Removes the matching subdirectories, and returns their sorted inodes. */
    long[] take(Predicate<NewSubdirectory> matches) {
        LongStream.Builder inodes = LongStream.builder();
        found.removeIf(each -> {
            boolean isTaken = matches.test(each);
            if (isTaken) {
                inodes.add(each.inode);
            }
            return isTaken;
        });
        return inodes.build().sorted().toArray();
    }

    /** Takes one entry of the listing. Marks a known child as existing, or else keeps the entry as new. */
    @Override
    public void found(long inode, byte[] names, int from, int to) {
        Cgroup cgroup = Objects.requireNonNull(parent);
        int count = cgroup.childCount();
        for (int i = 0; i < count; i++) {
            int at = expectedIndex + i < count ? expectedIndex + i : expectedIndex + i - count;
            if (cgroup.childAt(at).isNamed(names, from, to, inode)) {
                existingChildren.set(at);
                expectedIndex = at + 1 < count ? at + 1 : 0;
                return;
            }
        }
        if (includesAbandoned || !cgroup.leftOut().isAbandoned(inode)) {
            add(inode, names, from, to);
        }
    }

    /** Keeps a new subdirectory. If the list is full, an older subdirectory replaces the youngest one. */
    private void add(long inode, byte[] names, int from, int to) {
        if (found.size() >= maxFound) {
            hasTooMany = true;
            if (maxFound <= 0 || inode > found.get(youngestIndex).inode) {
                return;
            }
        }
        String name = new String(names, from, to - from, StandardCharsets.UTF_8);
        if (name.indexOf(REPLACEMENT_CHARACTER) >= 0) {
            return;
        }
        if (found.size() >= maxFound) {
            found.remove(youngestIndex);
        }
        found.add(new NewSubdirectory(name, inode));
        if (found.size() >= maxFound) {
            findYoungest();
        }
    }

    private void findYoungest() {
        youngestIndex = 0;
        for (int i = 1; i < found.size(); i++) {
            if (found.get(i).inode > found.get(youngestIndex).inode) {
                youngestIndex = i;
            }
        }
    }
}
