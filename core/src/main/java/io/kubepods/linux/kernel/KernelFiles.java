package io.kubepods.linux.kernel;

/** Reads pseudo-files. Tests replace this interface to make a single file fail. */
@FunctionalInterface
public interface KernelFiles {
    /**
     * Reads from {@code offset} with one {@code pread(2)}. That returns a single-value or flat-keyed file as a whole. {@code cgroup.procs} comes
     * in pieces, until a read returns 0.
     *
     * @return the number of bytes in {@code into}, or the negative errno. If the file does not fit into {@code into}, returns
     *     -{@link Errno#EFBIG}, except for files that are read in pieces.
     */
    int read(KernelFile file, long offset, byte[] into);

    /** True if the directory is open and has this extended attribute. That works even after a cgroup was removed. */
    default boolean hasAttribute(KernelDirectory directory, KernelFile.Name attribute) {
        return directory.isKept() && Libc.fgetxattr(directory.descriptor, attribute.terminated, 0, 0) >= 0;
    }

    /**
     * Returns the used bytes of a container's tmpfs, or the negative errno.
     *
     * @param root /proc/PID/root, which needs the right to trace the process
     * @param path the tmpfs below that root; must be short
     * @param major with {@code minor}, the device number that the tmpfs must have
     */
    default long tmpfsUsage(KernelDirectory root, String path, int major, int minor) {
        return TmpfsUsage.of(root, path, major, minor);
    }
}
