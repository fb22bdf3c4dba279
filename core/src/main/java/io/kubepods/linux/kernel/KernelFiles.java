package io.kubepods.linux.kernel;

/**
 * Reads pseudo-files. All files of the kernel are read through this interface, so tests can make a single file fail.
 */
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
     * Asks a tmpfs of a container how full it is.
     *
     * @param root /proc/PID/root, which needs the right to trace the process
     * @param path a short one below it
     * @return the used bytes, or the negative errno
     */
    default long tmpfsUsage(KernelDirectory root, String path, int major, int minor) {
        return TmpfsUsage.of(root, path, major, minor);
    }
}
