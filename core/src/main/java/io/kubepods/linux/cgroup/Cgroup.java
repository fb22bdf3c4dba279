package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One existing cgroup: its place in the tree, its identity and the values read last. A cgroup that is deleted and created again gets a
 * new object.
 */
public final class Cgroup {
    private static final long UNKNOWN_TIME = Long.MAX_VALUE;
    private static final int UNWATCHED = 0;

    /** How well the known children match the directory. */
    private enum Listing {
        /** No listing has succeeded yet. */
        NEVER,
        /** A child may have been created or deleted since the last listing. */
        STALE,
        /** The cgroup is watched, and inotify has reported no such change. */
        CURRENT
    }

    private final KernelDirectory directory;
    private final @Nullable Cgroup parent;
    private final CgroupName name;
    private final long id;
    private final boolean seenFromBirth;
    private final boolean wasAbandoned;
    private final CgroupSample sample = new CgroupSample();
    private final Recheck sampleExpiry;
    private final List<Cgroup> children = new ArrayList<>();
    private final LeftOutChildren leftOut = new LeftOutChildren();

    private Listing listing = Listing.NEVER;
    private int listingCount;

    /** The number of its inotify watch, or {@link #UNWATCHED}. */
    private int watchNumber = UNWATCHED;

    private boolean hasPidsEvent;

    /** The time of creation in seconds since 1970; 0 until it was looked up. */
    private long createdAtSeconds;

    private Cgroup(KernelDirectory directory, @Nullable Cgroup parent, CgroupName name, long id) {
        this.directory = directory;
        this.parent = parent;
        this.name = name;
        this.id = id;
        sampleExpiry = new Recheck(id);
        seenFromBirth = parent != null && parent.isNewChild(id);
        wasAbandoned = parent != null && parent.leftOut.isAbandoned(id);
    }

    /** Returns true if a child that a listing has just found was created while the agent ran. */
    private boolean isNewChild(long childId) {
        return (wasListed() || seenFromBirth) && !leftOut.mayHaveIncluded(childId);
    }

    public static Cgroup root(KernelDirectory directory) {
        return new Cgroup(directory, null, CgroupName.OUTSIDE, 0);
    }

    /** Returns a cgroup that the tree does not hold, such as one inside a container. Its directory is not kept open. */
    public Cgroup child(String childName, long inode) {
        return new Cgroup(directory.passing(childName), this, name.child(childName), inode);
    }

    /** Returns true if the cgroup and its descendants had no process when cgroup.events was last read. */
    public boolean isEmpty() {
        return sample.cgroupEvents(CgroupEvents.POPULATED) == 0;
    }

    /** Returns true if the tree lacks children that may be running, because there are too many or the heap is full. */
    public boolean hasLeftOutChildren() {
        return leftOut.mayBeRunning();
    }

    /** Returns true if the tree lacks children because they are abandoned: without a process, but not deleted. */
    public boolean hasAbandonedChildren() {
        return leftOut.hasAbandoned();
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
     * Returns true if the cgroup was created after the agent first listed its parent, and was never left out of the
     * tree. Its counters then began at 0 while the agent ran.
     */
    public boolean isSeenFromBirth() {
        return seenFromBirth;
    }

    /** Returns true if the cgroup was once left out of the tree as abandoned, and has returned. */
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

    /** Returns the newest child that CRI-O has created for a sandbox without a process; null if there is none. */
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

    /** Returns true if a kubepods tree or a container is below this cgroup. Call for a cgroup outside those trees. */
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
        if (createdAtSeconds == 0) {
            Path path = Path.of(directory.toString());
            Path events = path.resolve(CgroupFile.CGROUP_EVENTS.fileName());
            createdAtSeconds = Math.min(modifiedSeconds(path), modifiedSeconds(events));
        }
        return createdAtSeconds == UNKNOWN_TIME ? Value.ABSENT : createdAtSeconds;
    }

    private static long modifiedSeconds(Path file) {
        // 0 if there is no such file: the root has no cgroup.events, and the cgroup may be deleted.
        long millis = file.toFile().lastModified();
        return millis == 0 ? UNKNOWN_TIME : millis / 1_000;
    }

    /** True if inotify reports writes to its files. */
    public boolean isWatched() {
        return watchNumber != UNWATCHED;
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
            if (Double.isNaN(least) || cores < least) {
                least = cores;
            }
        }
        return least;
    }

    /** Expires the sample every five minutes, so that its files are read again even if a change was missed. */
    void expireSampleIfOld(long now) {
        if (sampleExpiry.isDue(Recheck.FIVE_MINUTES, now)) {
            sample.expire();
        }
    }

    // For CgroupTree. Unlike children(), the next two methods allocate nothing.

    int childCount() {
        return children.size();
    }

    Cgroup childAt(int index) {
        return children.get(index);
    }

    /** Adds a child. Only a watched child keeps its directory open: thousands of others are listed only rarely. */
    Cgroup addChild(String childName, CgroupName parsed, long inode) {
        KernelDirectory below = parsed.role().isWatched() ? directory.child(childName) : directory.passing(childName);
        Cgroup child = new Cgroup(below, this, parsed, inode);
        children.add(child);
        return child;
    }

    void removeChild(Cgroup child) {
        children.remove(child);
    }

    void removeChildren() {
        children.clear();
    }

    LeftOutChildren leftOut() {
        return leftOut;
    }

    void listingStarted() {
        listingCount++;
        markStale();
    }

    /** Marks the listing as current, unless the cgroup is unwatched or a child that was left out may find room. */
    void listingSucceeded() {
        boolean mayHaveRoom =
                leftOut.beyondHeap() > 0 || (leftOut.hasTooMany() && children.size() < NewSubdirectories.MAX_CHILDREN);
        listing = isWatched() && !mayHaveRoom ? Listing.CURRENT : Listing.STALE;
    }

    /** Makes the next walk list this cgroup. */
    void markStale() {
        if (listing == Listing.CURRENT) {
            listing = Listing.STALE;
        }
    }

    boolean wasListed() {
        return listing != Listing.NEVER;
    }

    boolean isListingCurrent() {
        return listing == Listing.CURRENT;
    }

    /** Returns how often the cgroup was listed, including the listings that failed. */
    int listingCount() {
        return listingCount;
    }

    void watchStarted(int number) {
        watchNumber = number;
    }

    /** Records that the cgroup is not watched, and returns the number of its former watch. */
    int endWatch() {
        int number = watchNumber;
        watchNumber = UNWATCHED;
        return number;
    }

    void pidsEventReported() {
        hasPidsEvent = true;
    }

    /** Returns true if a directory entry with this name and inode is this cgroup. */
    boolean isNamed(byte[] names, int from, int to, long inode) {
        return inode == id && directory.isNamed(names, from, to);
    }

    /** Closes the descriptors of the cgroup's files and directory. */
    public void close(PosixFiles files) {
        sample.close(files);
        files.close(directory);
    }

    @Override
    public String toString() {
        return path();
    }
}
