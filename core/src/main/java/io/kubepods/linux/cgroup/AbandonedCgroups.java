package io.kubepods.linux.cgroup;

import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.NewSubdirectories.NewSubdirectory;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Finds <i>abandoned</i> cgroups, which have no process but were not deleted. The tree treats them as deleted.
 *
 * <p>The kubelet may leave thousands of terminated pods behind. These are always left out. A runtime may leave a
 * container behind for each restart. These are left out only if their pod has too many children or the heap is full, so
 * that running containers come first.
 */
final class AbandonedCgroups {
    /** A pod must look abandoned for this long, because the API may show a new pod after its cgroup was created. */
    private static final long GRACE_NANOS = 10_000_000_000L;

    private final KernelDirectories directories;
    private final PodFacts pods;

    /** The pods in the tree that look abandoned, and since when. */
    private final IdentityHashMap<Cgroup, Long> abandonedSince = new IdentityHashMap<>();

    AbandonedCgroups(KernelDirectories directories, PodFacts pods) {
        this.directories = directories;
        this.pods = pods;
    }

    /** Returns true for a pod that has looked abandoned for ten seconds. The first such look starts that time. */
    boolean checkPod(Cgroup cgroup, long now) {
        if (cgroup.role() != Role.POD) {
            return false;
        }
        if (!cgroup.isEmpty() || !isAbandonedPod(cgroup.name(), cgroup.directory())) {
            forget(cgroup);
            return false;
        }
        Long since = abandonedSince.putIfAbsent(cgroup, now);
        return since != null && now - since >= GRACE_NANOS;
    }

    void forget(Cgroup cgroup) {
        abandonedSince.remove(cgroup);
    }

    /**
     * Removes the abandoned pods from a listing, and returns the sorted ids of all abandoned children. It checks all
     * pods in a slice's first listing. Later searches check only the pods that were abandoned before.
     */
    long[] takePodsFrom(NewSubdirectories listing, Cgroup parent, Walk walk) {
        boolean isFirstListing = !parent.wasListed();
        boolean mustCheck = isFirstListing || (walk.includes(Walk.SEARCH) && parent.hasAbandonedChildren());
        if (!parent.role().isSlice() || !mustCheck) {
            return parent.leftOut().abandonedIds();
        }
        return listing.take(child -> {
            CgroupName name = parent.name().child(child.name());
            return name.role() == Role.POD
                    && (isFirstListing || wasAbandoned(parent, child))
                    && isAbandonedPod(name, parent.directory().passing(child.name()));
        });
    }

    private boolean isAbandonedPod(CgroupName name, KernelDirectory directory) {
        return pods.hasEnded(name) && pods.isEmpty(directory);
    }

    /** Marks the empty children of a pod as abandoned. Stops reading when the running ones alone are too many. */
    void findInPod(Cgroup pod) {
        int[] running = {0};
        recordAbandoned(pod, child -> {
            boolean isAbandoned =
                    wasAbandoned(pod, child) || (running[0] < NewSubdirectories.MAX_CHILDREN && isEmpty(pod, child));
            running[0] += isAbandoned ? 0 : 1;
            return isAbandoned;
        });
    }

    /** Marks all empty containers below a cgroup as abandoned. */
    void findContainersBelow(Cgroup cgroup) {
        boolean hasContainers = cgroup.leftOut().beyondHeap() > 0
                || cgroup.children().stream().anyMatch(child -> child.role() == Role.CONTAINER);
        if (hasContainers) {
            recordAbandoned(cgroup, child -> wasAbandoned(cgroup, child) || isEmptyContainer(cgroup, child));
        }
        cgroup.children().forEach(this::findContainersBelow);
    }

    /** Removes the mark from each abandoned child that has a process again, so that the next walk adds it. */
    void recheck(Cgroup parent) {
        recordAbandoned(parent, child -> wasAbandoned(parent, child) && isEmpty(parent, child));
    }

    /** Lists a cgroup, and records the matching children as abandoned, except one that may be starting. */
    private void recordAbandoned(Cgroup parent, Predicate<NewSubdirectory> isAbandoned) {
        LongStream.Builder abandonedIds = LongStream.builder();
        int result = directories.list(parent.directory(), (inode, names, from, to) -> {
            String name = new String(names, from, to - from, StandardCharsets.UTF_8);
            if (isAbandoned.test(new NewSubdirectory(name, inode))) {
                abandonedIds.add(inode);
            }
        });
        if (result >= 0) {
            long[] ids = abandonedIds.build().sorted().toArray();
            boolean isNewestStarting = ids.length > 0 && mayBeStarting(parent, ids[ids.length - 1]);
            parent.leftOut().containersAbandoned(isNewestStarting ? Arrays.copyOf(ids, ids.length - 1) : ids);
            parent.markStale();
        }
    }

    /** Returns true if the child with this id has just appeared. Such a cgroup gets its first process in a moment. */
    private static boolean mayBeStarting(Cgroup parent, long id) {
        return parent.wasListed()
                && !parent.hasLeftOutChildren()
                && !parent.leftOut().isAbandoned(id)
                && parent.children().stream().noneMatch(child -> child.id() == id);
    }

    private static boolean wasAbandoned(Cgroup parent, NewSubdirectory child) {
        return parent.leftOut().isAbandoned(child.inode());
    }

    private boolean isEmptyContainer(Cgroup parent, NewSubdirectory child) {
        return parent.name().child(child.name()).role() == Role.CONTAINER && isEmpty(parent, child);
    }

    private boolean isEmpty(Cgroup parent, NewSubdirectory child) {
        return pods.isEmpty(parent.directory().passing(child.name()));
    }
}
