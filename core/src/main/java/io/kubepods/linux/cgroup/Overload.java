package io.kubepods.linux.cgroup;

import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.NewSubdirectories.NewSubdirectory;
import java.util.List;
import java.util.Objects;

/**
 * Decides which cgroups the {@link CgroupTree} leaves out on an overloaded node. A cgroup that is left out is not read, but its parent's values
 * include it. There are three reasons:
 *
 * <ul>
 *   <li>It is {@linkplain AbandonedCgroups abandoned}: the kubelet or the runtime has not deleted it after its last process ended.
 *   <li>Its pod has too many children. The oldest {@link NewSubdirectories#MAX_CHILDREN} are kept.
 *   <li>It is a container, and the {@linkplain HeapCapacity heap is full}. The namespaces then {@linkplain RoomExchange share the room}.
 * </ul>
 */
final class Overload {
    private final CgroupTree tree;
    private final HeapCapacity capacity;
    private final PodFacts pods;
    private final AbandonedCgroups abandoned;
    private int podsWithTooManyChildren;

    Overload(CgroupTree tree, HeapCapacity capacity, PodFacts pods, AbandonedCgroups abandoned) {
        this.tree = tree;
        this.capacity = capacity;
        this.pods = pods;
        this.abandoned = abandoned;
    }

    /** Adds the new subdirectories of a listing to the tree, and records which of them are left out. */
    void addChildrenThatFit(Cgroup parent, NewSubdirectories listing, Walk walk) {
        long[] abandonedIds = abandoned.takePodsFrom(listing, parent, walk);
        int beyondHeap = 0;
        List<NewSubdirectory> found = listing.all();
        for (int i = 0; i < found.size(); i++) {
            Role role = parent.name().child(found.get(i).name()).role();
            if (role == Role.CONTAINER && capacity.isFull()) {
                beyondHeap++;
            } else if (role != Role.NESTED) { // a process in the container may create ten thousand
                tree.add(parent, found.get(i));
            }
        }
        // Recorded last, because each added child has looked up whether it was left out before.
        countLeftOut(parent, -1);
        parent.leftOut().listed(abandonedIds, beyondHeap, hasTooManyChildren(parent, listing));
        countLeftOut(parent, 1);
    }

    private static boolean hasTooManyChildren(Cgroup cgroup, NewSubdirectories listing) {
        return cgroup.role() == Role.POD && listing.hasTooMany();
    }

    /** Leaves out the abandoned children of a pod that has too many. Returns true if the pod must be listed again. */
    boolean makeRoomInPod(Cgroup cgroup, NewSubdirectories listing, Walk walk) {
        boolean isDue =
                hasTooManyChildren(cgroup, listing) && (!cgroup.leftOut().hasTooMany() || walk == Walk.RECHECK);
        if (isDue) {
            abandoned.findInPod(cgroup);
            removeAbandoned(cgroup);
        }
        return isDue;
    }

    /**
     * Makes room for the containers that a walk has left out. Abandoned containers go first, and then those of the largest namespace.
     *
     * @param leftOutBefore {@link #containersLeftOut} before the walk
     */
    void makeRoomInHeap(int leftOutBefore, Walk walk, long now) {
        if (containersLeftOut() == 0) {
            return;
        }
        if (leftOutBefore == 0 || walk == Walk.RECHECK) {
            abandoned.findContainersBelow(tree.root());
            removeAbandoned(tree.root());
            tree.walkFromRoot(walk == Walk.CHANGES ? Walk.OUTSIDE_TOO : Walk.SEARCH, now);
        }
        boolean isDue = walk != Walk.CHANGES || containersLeftOut() > leftOutBefore;
        if (isDue && containersLeftOut() > 0 && capacity.isFull()) {
            shareBetweenNamespaces(now);
        }
    }

    private void shareBetweenNamespaces(long now) {
        RoomExchange exchange = RoomExchange.of(tree.root(), pods::namespaceOf);
        for (Cgroup container : exchange.leaving()) {
            Cgroup parent = Objects.requireNonNull(container.parent());
            parent.markStale();
            tree.remove(container);
            parent.leftOut().containerMadeRoom();
            capacity.countLeftOut(1);
        }
        for (Cgroup parent : exchange.entering()) {
            if (parent.leftOut().beyondHeap() > 0) { // 0 if an earlier listing found it deleted
                capacity.admitOnlyOne(() -> tree.list(parent, Walk.CHANGES, now));
            }
        }
    }

    private void removeAbandoned(Cgroup cgroup) {
        for (int i = cgroup.childCount() - 1; i >= 0; i--) {
            Cgroup child = cgroup.childAt(i);
            if (cgroup.leftOut().isAbandoned(child.id())) {
                tree.remove(child);
            } else {
                removeAbandoned(child);
            }
        }
    }

    /** Removes a child from the tree if it is an abandoned pod. Returns true then. */
    boolean leaveOutIfAbandoned(Cgroup parent, Cgroup child, Walk walk, long now) {
        boolean isAbandoned = walk.includes(Walk.OUTSIDE_TOO) && abandoned.checkPod(child, now);
        if (isAbandoned) {
            parent.leftOut().podAbandoned(child.id());
            tree.remove(child);
        }
        return isAbandoned;
    }

    /** In a recheck, lets the next listing add the abandoned containers that have a process again. */
    void recheckAbandoned(Cgroup parent, Walk walk) {
        if (walk == Walk.RECHECK
                && parent.hasAbandonedChildren()
                && !parent.role().isSlice()) {
            abandoned.recheck(parent);
        }
    }

    void added(Cgroup cgroup) {
        capacity.count(cgroup, 1);
    }

    void removed(Cgroup cgroup) {
        capacity.count(cgroup, -1);
        countLeftOut(cgroup, -1);
        cgroup.leftOut().parentRemoved();
        abandoned.forget(cgroup);
    }

    /** @param sign 1 to add the cgroup's children to the node's totals, -1 to subtract them */
    private void countLeftOut(Cgroup parent, int sign) {
        capacity.countLeftOut(sign * parent.leftOut().beyondHeap());
        podsWithTooManyChildren += parent.leftOut().hasTooMany() ? sign : 0;
    }

    /** The number of containers that do not fit into the heap. */
    int containersLeftOut() {
        return capacity.leftOut();
    }

    int podsWithTooManyChildren() {
        return podsWithTooManyChildren;
    }

    void logShortage(long now) {
        capacity.logShortage(now);
    }
}
