package io.kubepods.linux.cgroup;

/** The directories that one walk of the {@link CgroupTree} lists. Each kind includes those before it. */
enum Walk {
    /** The cgroups in the kubepods trees whose children may have changed. */
    CHANGES,
    /** Also the cgroups outside these trees, and those with children that are left out. */
    OUTSIDE_TOO,
    /** Also checks whether abandoned pods (without a process, but not deleted) are in use again. */
    SEARCH,
    /** Also the watched cgroups, in case a change was missed. Checks whether abandoned containers have a process again. */
    RECHECK;

    /** Returns true if this walk does all that the other one does. */
    boolean includes(Walk other) {
        return compareTo(other) >= 0;
    }

    Walk atLeast(Walk other) {
        return includes(other) ? this : other;
    }
}
