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

    /** Ends the watches and counts of a cgroup and its descendants, and reports them as deleted, deepest first. */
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

    private void count(Cgroup cgroup, int change) {
        size += change;
        capacity.count(cgroup, change);
        switch (cgroup.role()) {
            case KUBEPODS -> kubepodsTrees += change;
            case UNKNOWN -> unknown += change;
            default -> {}
        }
    }

    /** Adds the children that a cgroup leaves out to the node's totals (sign 1), or subtracts them (sign -1). */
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
