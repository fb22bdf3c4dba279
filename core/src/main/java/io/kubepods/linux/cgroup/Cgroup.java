package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One existing cgroup: its place in the tree, its identity and the values read last. A cgroup that is deleted and created again gets a
 * new object.
 */
public final class Cgroup {
    private static final long[] NONE = {};
    private static final long UNKNOWN_TIME = Long.MAX_VALUE;

    final KernelDirectory directory;
    final Recheck recheck;
    final List<Cgroup> children = new ArrayList<>();
    private final @Nullable Cgroup parent;
    private final CgroupName name;
    private final long id;
    private final CgroupSample sample = new CgroupSample();
    private final boolean seenFromBirth;
    private final boolean wasAbandoned;
    /** Set while the parent is listed, if the cgroup still exists. */
    boolean seen = true;
    /** How often this cgroup was listed. */
    int listed;
    /** True after the first successful listing. */
    boolean known;
    /** True for a pod with more children than are read. */
    boolean isCapped;
    /** The number of children that were left out in the last listing. */
    int leftOut;

    /** Ids of child cgroups that are not read because their pods are deleted, or to make room ({@link DeadCgroups}); sorted. */
    long[] abandoned = NONE;

    /** The highest id of a child that was left out as dead. If such a child is read again, it is not new. */
    long newestDead = -1;

    /** True if the last search found this pod's cgroup abandoned, which it has been since {@link #abandonedSince}. */
    boolean seemsAbandoned;

    long abandonedSince;

    /** In seconds since 1970; 0 until it was looked up. */
    private long createdAt;

    static final int UNWATCHED = 0;
    /** The number of its inotify watch. */
    int watch = UNWATCHED;
    /** True if it is watched, and no child was created or deleted since it was listed. */
    boolean isListed;

    boolean hasPidsEvent;

    /** True while {@link CgroupWatches} has a write that was not passed on. */
    boolean isWritten;

    private Cgroup(
            KernelDirectory directory, @Nullable Cgroup parent, CgroupName name, long id, boolean seenFromBirth) {
        this.directory = directory;
        this.parent = parent;
        this.name = name;
        this.id = id;
        recheck = new Recheck(id);
        this.seenFromBirth = seenFromBirth;
        wasAbandoned = parent != null && parent.isAbandoned(id);
    }

    public static Cgroup root(KernelDirectory directory) {
        return new Cgroup(directory, null, CgroupName.OUTSIDE, 0, false);
    }

    /** For a cgroup inside a container, which the tree does not hold. So nothing would close its directory. */
    public Cgroup child(String childName, long inode) {
        return child(childName, name.child(childName), inode, false);
    }

    /** There may be thousands of cgroups outside the pods. They are listed rarely, and not kept open. */
    Cgroup child(String childName, CgroupName named, long inode) {
        return child(childName, named, inode, named.role().isWatched());
    }

    private Cgroup child(String childName, CgroupName named, long inode, boolean isKept) {
        KernelDirectory below = isKept ? directory.child(childName) : directory.passing(childName);
        boolean isNew = (known || seenFromBirth) && !hasLeftOutChildren() && !isAbandoned(inode) && inode > newestDead;
        return new Cgroup(below, this, named, inode, isNew);
    }

    boolean isAbandoned(long inode) {
        return Arrays.binarySearch(abandoned, inode) >= 0;
    }

    void abandon(Cgroup child) {
        abandoned = LongStream.concat(LongStream.of(abandoned), LongStream.of(child.id))
                .sorted()
                .toArray();
    }

    /** True if it had no process when it was last read. */
    public boolean isEmpty() {
        return sample.cgroupEvents(CgroupEvents.POPULATED) == 0;
    }

    /** True if some children are not read, because there are too many. */
    public boolean hasLeftOutChildren() {
        return leftOut > 0 || isCapped;
    }

    public boolean hasAbandonedChildren() {
        return abandoned.length > 0;
    }

    public CgroupName name() {
        return name;
    }

    public CgroupName.Role role() {
        return name.role();
    }

    /** The cgroup id, which is the directory's inode. Every new cgroup gets a higher one, until the next boot. */
    public long id() {
        return id;
    }

    /**
     * True if the cgroup was created after this agent first listed its parent, and was never left out. Then all that its counters show
     * has happened since.
     */
    public boolean isSeenFromBirth() {
        return seenFromBirth;
    }

    /** True if it is read again after it was taken for abandoned. */
    public boolean wasAbandoned() {
        return wasAbandoned;
    }

    /** The parent; null for the root. */
    public @Nullable Cgroup parent() {
        return parent;
    }

    public List<Cgroup> children() {
        return Collections.unmodifiableList(children);
    }

    /** The newest child that stands for a sandbox of CRI-O without a process; null if there is none. */
    public @Nullable Cgroup droppedSandbox() {
        Cgroup newest = null;
        for (int i = 0; i < children.size(); i++) {
            Cgroup child = children.get(i);
            if (child.name.equals(CgroupName.DROPPED_SANDBOX) && (newest == null || child.id > newest.id)) {
                newest = child;
            }
        }
        return newest;
    }

    /** True for a container that its runtime has put outside the kubelet's tree, because their cgroup drivers differ. */
    public boolean isOutsidePod() {
        return role() == CgroupName.Role.CONTAINER && parent != null && parent.role() == CgroupName.Role.OUTSIDE;
    }

    public boolean hasChildren() {
        return !children.isEmpty();
    }

    /** For a cgroup outside the kubepods trees: true if such a tree or a container is below it. */
    public boolean hasPodsBelow() {
        for (int i = 0; i < children.size(); i++) {
            Cgroup child = children.get(i);
            if (child.role() != CgroupName.Role.OUTSIDE || child.hasPodsBelow()) {
                return true;
            }
        }
        return false;
    }

    public KernelDirectory directory() {
        return directory;
    }

    /** The path below the root, as the kernel prints it: {@code /kubepods.slice/…}, or {@code /} for the root. */
    public String path() {
        Cgroup root = this;
        while (root.parent != null) {
            root = root.parent;
        }
        return root == this
                ? "/"
                : directory.toString().substring(root.directory.toString().length());
    }

    /**
     * Returns when the cgroup was created, in seconds since 1970; {@link Value#ABSENT} if unknown. The kernel does not record it. As in cAdvisor
     * (GetSpec), this is the older of the times of the directory and of cgroup.events, which the kernel sets when they are first used.
     */
    public long createdAt() {
        if (createdAt == 0) {
            Path path = Path.of(directory.toString());
            createdAt = Math.min(modifiedAt(path), modifiedAt(path.resolve(CgroupFile.CGROUP_EVENTS.fileName())));
        }
        return createdAt == UNKNOWN_TIME ? Value.ABSENT : createdAt;
    }

    private static long modifiedAt(Path file) {
        // 0 if there is no such file: the root has no cgroup.events, and the cgroup may be deleted.
        long millis = file.toFile().lastModified();
        return millis == 0 ? UNKNOWN_TIME : millis / 1_000;
    }

    /** True if inotify reports writes to its files. */
    public boolean isWatched() {
        return watch != UNWATCHED;
    }

    /** True if the last read of memory.events found new events or failed. */
    public boolean hasNewEvents() {
        InterfaceFile events = sample.value(CgroupFile.MEMORY_EVENTS);
        return events.knownAt == InterfaceFile.NEVER || events.knownAt == events.changedAt;
    }

    /** True if inotify has reported a change of pids.events since {@link #clearPidsEvent}. */
    public boolean hasPidsEvent() {
        return hasPidsEvent;
    }

    public void clearPidsEvent() {
        hasPidsEvent = false;
    }

    /** The values of its files that were read last. */
    public CgroupSample sample() {
        return sample;
    }

    /** The lowest CPU limit from this cgroup up to the root, in cores; NaN if there is none or one could not be read. */
    public double leastCpuLimit() {
        double least = Double.NaN;
        for (Cgroup at = this; at != null; at = at.parent) {
            if (at.sample.isUnread(CgroupFile.CPU_MAX)) {
                return Double.NaN;
            }
            double cores = at.sample.cpuMax().cores();
            if (!(least <= cores)) {
                least = Double.isNaN(cores) ? least : cores;
            }
        }
        return least;
    }

    boolean isNamed(byte[] names, int from, int to, long inode) {
        return inode == id && directory.isNamed(names, from, to);
    }

    public void close(PosixFiles files) {
        sample.close(files);
        files.close(directory);
    }

    @Override
    public String toString() {
        return path();
    }
}
