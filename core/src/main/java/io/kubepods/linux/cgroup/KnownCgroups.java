package io.kubepods.linux.cgroup;

import io.kubepods.linux.cgroup.NewSubdirectories.NewSubdirectory;
import java.util.Objects;

/** Adds cgroups to the {@link CgroupTree} and removes them. It keeps their watches and counts up to date, and tells the listener. */
final class KnownCgroups {
    private final CgroupWatches watches;
    private final HeapCapacity capacity;
    private final AbandonedCgroups abandoned;
    private final CgroupListener listener;

    private int size;
    private int kubepodsTrees;
    private int unknown;
    private int podsWithTooManyChildren;

    KnownCgroups(CgroupWatches watches, HeapCapacity capacity, AbandonedCgroups abandoned, CgroupListener listener) {
        this.watches = watches;
        this.capacity = capacity;
        this.abandoned = abandoned;
        this.listener = listener;
    }

    void add(Cgroup parent, NewSubdirectory found, CgroupName name) {
        Cgroup child = parent.addChild(found.name(), name, found.inode());
        if (child.role().isWatched()) {
            watches.watch(child);
        }
        count(child, 1);
        listener.appeared(child);
    }

    /** Removes a cgroup and its descendants. */
    void remove(Cgroup cgroup) {
        Objects.requireNonNull(cgroup.parent()).removeChild(cgroup);
        release(cgroup);
    }

    private void release(Cgroup cgroup) {
        for (int i = cgroup.childCount() - 1; i >= 0; i--) {
            release(cgroup.childAt(i));
        }
        cgroup.removeChildren();
        watches.forget(cgroup);
        count(cgroup, -1);
        countLeftOut(cgroup, -1);
        cgroup.leftOut().parentRemoved();
        abandoned.forget(cgroup);
        listener.vanished(cgroup);
    }

    private void count(Cgroup cgroup, int by) {
        size += by;
        capacity.count(cgroup, by);
        switch (cgroup.role()) {
            case KUBEPODS -> kubepodsTrees += by;
            case UNKNOWN -> unknown += by;
            default -> {}
        }
    }

    /** @param sign 1 to add the children that a cgroup leaves out to the node's totals, -1 to subtract them */
    void countLeftOut(Cgroup parent, int sign) {
        capacity.countLeftOut(sign * parent.leftOut().beyondHeap());
        podsWithTooManyChildren += parent.leftOut().hasTooMany() ? sign : 0;
    }

    int size() {
        return size;
    }

    int kubepodsTrees() {
        return kubepodsTrees;
    }

    int unknown() {
        return unknown;
    }

    int podsWithTooManyChildren() {
        return podsWithTooManyChildren;
    }
}
