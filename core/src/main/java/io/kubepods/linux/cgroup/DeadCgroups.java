package io.kubepods.linux.cgroup;

import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.NewSubdirectories.NewSubdirectory;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Finds the cgroups without processes among a pod's children. A runtime may leave one behind for each restart. They are left out if a pod has
 * too many children or the heap is full, so that running containers come first.
 */
final class DeadCgroups {
    private final KernelDirectories directories;

    Predicate<KernelDirectory> isEmpty = cgroup -> false;

    DeadCgroups(KernelDirectories directories) {
        this.directories = directories;
    }

    /** Call if a pod has too many children. Stops reading when the running ones alone are too many. */
    void leaveOutAll(Cgroup pod) {
        int[] running = {0};
        update(pod, child -> {
            boolean isDead = pod.isAbandoned(child.inode())
                    || (running[0] < NewSubdirectories.MOST_BELOW && isEmpty(pod, child));
            running[0] += isDead ? 0 : 1;
            return isDead;
        });
    }

    /** Call if the heap is full. Includes all descendants. */
    void leaveOutContainers(Cgroup cgroup) {
        if (cgroup.leftOut > 0 || cgroup.children.stream().anyMatch(child -> child.role() == Role.CONTAINER)) {
            update(
                    cgroup,
                    child -> cgroup.isAbandoned(child.inode())
                            || (cgroup.name().child(child.name()).role() == Role.CONTAINER && isEmpty(cgroup, child)));
        }
        cgroup.children.forEach(this::leaveOutContainers);
    }

    /** Takes back the children that have a process again. */
    void recheck(Cgroup parent) {
        update(parent, child -> parent.isAbandoned(child.inode()) && isEmpty(parent, child));
    }

    private boolean isEmpty(Cgroup parent, NewSubdirectory child) {
        return isEmpty.test(parent.directory.passing(child.name()));
    }

    private void update(Cgroup parent, Predicate<NewSubdirectory> isDead) {
        LongStream.Builder dead = LongStream.builder();
        int result = directories.list(parent.directory, (inode, names, from, to) -> {
            if (isDead.test(new NewSubdirectory(new String(names, from, to - from, StandardCharsets.UTF_8), inode))) {
                dead.add(inode);
            }
        });
        if (result >= 0) {
            long[] ids = dead.build().sorted().toArray();
            boolean keepsNewest = ids.length > 0 && mayBeStarting(parent, ids[ids.length - 1]);
            parent.abandoned = keepsNewest ? Arrays.copyOf(ids, ids.length - 1) : ids;
            parent.newestDead = LongStream.of(parent.abandoned).reduce(parent.newestDead, Math::max);
            parent.isListed = false;
        }
    }

    /** A cgroup that has just appeared gets its first process in a moment. */
    private static boolean mayBeStarting(Cgroup parent, long id) {
        return parent.known
                && !parent.hasLeftOutChildren()
                && !parent.isAbandoned(id)
                && parent.children.stream().noneMatch(child -> child.id() == id);
    }
}
