package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * All existing cgroups from the root to the containers, kept up to date by listing directories. Listing an unchanged directory again
 * allocates nothing.
 */
public final class CgroupTree {
    /** The search outside the kubepods trees ends at this depth, which is deeper than any known layout. */
    private static final int DEEPEST = 16;

    /** Watched cgroups are listed in every sixth search, in case a change was missed. */
    private static final int SEARCHES_BETWEEN_RECHECKS = 6;

    /** A new container is listed this often to find crun's inner cgroup, which is created shortly after the scope. */
    static final int LISTINGS_FOR_INNER = 5;

    private static final long ABANDONED_AFTER_NANOS = 10_000_000_000L;

    /** Receives new and deleted cgroups. Descendants are reported as deleted before their parent. */
    public interface Listener {
        void appeared(Cgroup cgroup);

        void vanished(Cgroup cgroup);

        /**
         * True if a pod's cgroup has no process, and the API does not know the pod or says that it has ended. The kubelet may leave thousands
         * of them behind. They are treated as deleted.
         */
        default boolean isAbandoned(CgroupName pod, KernelDirectory directory) {
            return false;
        }

        /** The namespace of the pod that a cgroup belongs to; "" if it is not known. */
        default String namespaceOf(CgroupName cgroup) {
            return "";
        }
    }

    private final KernelDirectories directories;
    private final ErrorCounts errors;
    private final Listener listener;
    private final Cgroup root;
    private final CgroupWatches watches = new CgroupWatches();
    private final HeapCapacity capacity;
    private final DeadCgroups dead;
    private final NewSubdirectories listing = new NewSubdirectories();
    /** True if something in the kubepods trees must be listed in the next refresh. */
    private boolean mustListAgain = true;

    /** True while all cgroups are searched. */
    private boolean isSearch;

    /** True while watched cgroups are listed too. */
    private boolean rechecks;
    /** True if a cgroup was removed to get another role. */
    private boolean mustSearch;

    private int searches;
    private int kubepodsTrees;
    private int unknown;
    private int size;
    private int cappedPods;
    private boolean lacked;

    public CgroupTree(
            KernelDirectories directories, Path root, ErrorCounts errors, HeapCapacity capacity, Listener listener) {
        this.directories = directories;
        this.capacity = capacity;
        dead = new DeadCgroups(directories);
        this.errors = errors;
        this.listener = listener;
        this.root = Cgroup.root(KernelDirectory.bound(root));
    }

    public Cgroup root() {
        return root;
    }

    /** The inotify watches, which make it unnecessary to list unchanged pods. */
    public CgroupWatches watches() {
        return watches;
    }

    /** @param isEmpty true for a cgroup without processes. Call before the first refresh */
    public void findDeadCgroupsWith(Predicate<KernelDirectory> isEmpty) {
        dead.isEmpty = isEmpty;
    }

    public int kubepodsTrees() {
        return kubepodsTrees;
    }

    /** The number of directories below kubepods whose names are not recognised. */
    public int unknown() {
        return unknown;
    }

    /** The number of known cgroups, outside and inside the kubepods trees. */
    public int size() {
        return size;
    }

    /** The number of pods with more child cgroups than are read. */
    public int cappedPods() {
        return cappedPods;
    }

    /** True if the last refresh was incomplete because of too few descriptors or too little memory. */
    public boolean isPart() {
        return lacked;
    }

    /**
     * Lists the kubepods trees down to the pods, except cgroups known to be unchanged.
     *
     * @param everywhere true to search all other cgroups for new trees and misplaced containers
     * @param now {@link System#nanoTime()}
     */
    public void refresh(boolean everywhere, long now) {
        boolean hasChanged = watches.refresh();
        if (everywhere || hasChanged || mustListAgain) {
            mustListAgain = false;
            lacked = false;
            isSearch = everywhere;
            rechecks = everywhere && ++searches % SEARCHES_BETWEEN_RECHECKS == 0;
            int leftOut = capacity.leftOut();
            refresh(root, everywhere, 0, now);
            if (mustSearch) {
                mustSearch = false;
                refresh(root, true, 0, now);
            }
            if (capacity.leftOut() > 0 && (leftOut == 0 || rechecks)) {
                dead.leaveOutContainers(root);
                removeDead(root);
                rechecks = false;
                refresh(root, true, 0, now);
            }
            if (capacity.leftOut() > 0 && capacity.isFull() && (everywhere || capacity.leftOut() > leftOut)) {
                shareRoom(now);
            }
        }
        capacity.logShortage(now);
    }

    private void shareRoom(long now) {
        RoomExchange exchange = RoomExchange.of(root, listener::namespaceOf);
        for (Cgroup container : exchange.leaving()) {
            Cgroup parent = Objects.requireNonNull(container.parent());
            parent.children.remove(container);
            parent.isListed = false;
            remove(container);
            capacity.leftOut(parent, parent.leftOut + 1);
        }
        for (Cgroup parent : exchange.entering()) {
            if (parent.leftOut > 0) { // 0 if an earlier listing found it deleted
                capacity.admitOnlyOne(() -> list(parent, now));
            }
        }
    }

    /** Lists one container again to find crun's inner cgroup. */
    public void refreshContainer(Cgroup container, long now) {
        list(container, now);
    }

    private void refresh(Cgroup cgroup, boolean everywhere, int depth, long now) {
        if (rechecks && cgroup.hasAbandonedChildren() && !cgroup.role().isSlice()) {
            dead.recheck(cgroup);
        }
        boolean mayHaveRoom = everywhere && (cgroup.leftOut > 0 || cgroup.abandoned.length > 0);
        boolean mustList =
                cgroup.role() == CgroupName.Role.OUTSIDE ? everywhere : rechecks || mayHaveRoom || !cgroup.isListed;
        boolean isThere = !mustList || list(cgroup, now);
        mustListAgain |= cgroup.role() != CgroupName.Role.OUTSIDE && !cgroup.isListed;
        if (!isThere) {
            return;
        }
        for (int i = cgroup.children.size() - 1; i >= 0; i--) {
            Cgroup child = cgroup.children.get(i);
            if (child.role() == CgroupName.Role.CONTAINER) {
                if (child.listed < LISTINGS_FOR_INNER) {
                    list(child, now);
                    mustListAgain = true;
                }
            } else if (everywhere && isAbandoned(child, now)) {
                cgroup.abandon(child);
                cgroup.children.remove(i);
                remove(child);
            } else if (child.role().isListed && depth < DEEPEST) {
                refresh(child, everywhere, depth + 1, now);
            }
        }
    }

    /** True if the pod has been abandoned for a while. The API may show a new pod after its cgroup was created. */
    private boolean isAbandoned(Cgroup pod, long now) {
        boolean seems =
                pod.role() == CgroupName.Role.POD && pod.isEmpty() && listener.isAbandoned(pod.name(), pod.directory);
        if (seems && !pod.seemsAbandoned) {
            pod.abandonedSince = now;
        }
        pod.seemsAbandoned = seems;
        return seems && now - pod.abandonedSince >= ABANDONED_AFTER_NANOS;
    }

    /** Removes abandoned pods from the new subdirectories. Only those that are older than the agent, or were abandoned, are checked. */
    private long[] takeAbandoned(Cgroup cgroup) {
        if (!cgroup.role().isSlice() || (cgroup.known && (!isSearch || cgroup.abandoned.length == 0))) {
            return cgroup.abandoned;
        }
        LongStream.Builder ids = LongStream.builder();
        listing.found.removeIf(each -> {
            CgroupName name = cgroup.name().child(each.name());
            boolean isAbandoned = name.role() == CgroupName.Role.POD
                    && (!cgroup.known || cgroup.isAbandoned(each.inode()))
                    && listener.isAbandoned(name, cgroup.directory.passing(each.name()));
            if (isAbandoned) {
                ids.add(each.inode());
            }
            return isAbandoned;
        });
        return ids.build().sorted().toArray();
    }

    /** Updates the children of one cgroup. Returns false if it was deleted or cannot be listed. */
    private boolean list(Cgroup cgroup, long now) {
        cgroup.listed++;
        int result = readDirectory(cgroup);
        if (cgroup.role() == CgroupName.Role.POD && listing.leftSomeOut && (!cgroup.isCapped || rechecks)) {
            dead.leaveOutAll(cgroup);
            removeDead(cgroup);
            result = readDirectory(cgroup);
        }
        cgroup.isListed = cgroup.isWatched();
        boolean isDeleted = result == -Errno.ENOENT || result == -Errno.ENODEV || result == -Errno.ENOTDIR;
        if (isDeleted || hasChangedRole(cgroup)) {
            Cgroup parent = cgroup.parent();
            if (parent != null) {
                mustSearch |= !isDeleted;
                parent.isListed &= isDeleted;
                parent.children.remove(cgroup);
                remove(cgroup);
                return false;
            }
        }
        if (result < 0) {
            cgroup.isListed = false;
            lacked |= result == -Errno.EMFILE || result == -Errno.ENFILE || result == -Errno.ENOMEM;
            errors.count("directory", Errno.name(-result), cgroup.directory, now);
            return false; // keeps the known children, because none was seen to be deleted
        }
        for (int i = cgroup.children.size() - 1; i >= 0; i--) {
            Cgroup child = cgroup.children.get(i);
            if (!child.seen) {
                cgroup.children.remove(i);
                remove(child);
            }
        }
        long[] abandoned = takeAbandoned(cgroup);
        int leftOut = 0;
        for (int i = 0; i < listing.found.size(); i++) {
            NewSubdirectories.NewSubdirectory found = listing.found.get(i);
            CgroupName.Role role = cgroup.name().child(found.name()).role();
            if (role == CgroupName.Role.CONTAINER && capacity.isFull()) {
                leftOut++;
            } else if (role != CgroupName.Role.NESTED) { // a process in the container may create ten thousand
                add(cgroup, found);
            }
        }
        boolean isCapped = cgroup.role() == CgroupName.Role.POD && listing.leftSomeOut;
        cap(cgroup, isCapped);
        capacity.leftOut(cgroup, leftOut);
        boolean hasRoom = isCapped && cgroup.children.size() < NewSubdirectories.MOST_BELOW;
        cgroup.isListed &= leftOut == 0 && !hasRoom; // next time there may be capacity for those that were left out
        cgroup.abandoned = abandoned;
        cgroup.known = true;
        return true;
    }

    private int readDirectory(Cgroup cgroup) {
        listing.begin(cgroup, isSearch && cgroup.role().isSlice());
        return directories.list(cgroup.directory, listing);
    }

    private void removeDead(Cgroup cgroup) {
        for (int i = cgroup.children.size() - 1; i >= 0; i--) {
            Cgroup child = cgroup.children.get(i);
            if (cgroup.isAbandoned(child.id())) {
                remove(cgroup.children.remove(i));
            } else {
                removeDead(child);
            }
        }
    }

    /**
     * A directory called kubepods is no tree if it has children, but no QoS slice or pod. With {@code --cgroup-root=/kubepods}, the kubelet's
     * tree is {@code /kubepods/kubepods}.
     */
    private CgroupName nameOf(Cgroup parent, String directory) {
        CgroupName name = parent.name().child(directory);
        if (name.role() != CgroupName.Role.KUBEPODS) {
            return name;
        }
        Set<CgroupName.Role> below = EnumSet.noneOf(CgroupName.Role.class);
        directories.list(
                parent.directory.passing(directory),
                (inode, names, from, to) ->
                        below.add(name.child(new String(names, from, to - from, StandardCharsets.UTF_8))
                                .role()));
        boolean isTree = below.isEmpty() || below.contains(CgroupName.Role.QOS) || below.contains(CgroupName.Role.POD);
        return isTree ? name : CgroupName.OUTSIDE;
    }

    /** True if its new children give it another {@linkplain #nameOf role}. Then it is removed, and added again. */
    private boolean hasChangedRole(Cgroup cgroup) {
        Cgroup parent = cgroup.parent();
        boolean mayChange = cgroup.role() == CgroupName.Role.OUTSIDE
                || (cgroup.role() == CgroupName.Role.KUBEPODS && cgroup.children.isEmpty());
        if (parent == null || !mayChange || listing.found.isEmpty()) {
            return false;
        }
        String path = cgroup.path();
        return nameOf(parent, path.substring(path.lastIndexOf('/') + 1)).role() != cgroup.role();
    }

    private void add(Cgroup parent, NewSubdirectories.NewSubdirectory found) {
        Cgroup child = parent.child(found.name(), nameOf(parent, found.name()), found.inode());
        parent.children.add(child);
        if (child.role().isWatched()) {
            watches.watch(child);
        }
        count(child, 1);
        listener.appeared(child);
    }

    private void remove(Cgroup cgroup) {
        for (int i = cgroup.children.size() - 1; i >= 0; i--) {
            remove(cgroup.children.get(i));
        }
        cgroup.children.clear();
        watches.forget(cgroup);
        capacity.leftOut(cgroup, 0);
        count(cgroup, -1);
        cap(cgroup, false);
        listener.vanished(cgroup);
    }

    private void cap(Cgroup pod, boolean isCapped) {
        if (pod.isCapped != isCapped) {
            pod.isCapped = isCapped;
            cappedPods += isCapped ? 1 : -1;
        }
    }

    private void count(Cgroup cgroup, int by) {
        size += by;
        switch (cgroup.role()) {
            case KUBEPODS -> kubepodsTrees += by;
            case UNKNOWN -> unknown += by;
            case POD, CONTAINER -> capacity.count(by);
            default -> {}
        }
    }
}
