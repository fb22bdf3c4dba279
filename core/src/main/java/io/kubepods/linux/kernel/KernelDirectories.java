package io.kubepods.linux.kernel;

/** Lists directories of pseudo-files. Tests replace this interface. */
@FunctionalInterface
public interface KernelDirectories {
    /**
     * Passes each subdirectory to {@code each}, which may read files but not list directories.
     * The order stays the same as long as nothing is created or removed.
     *
     * @return 0, or the negative errno; -{@link Errno#ENOENT} if the directory was removed, even if its descriptor is still open
     */
    int list(KernelDirectory directory, Subdirectory each);

    @FunctionalInterface
    interface Subdirectory {
        /**
         * Receives one subdirectory, whose name is {@code names} between {@code from} and {@code to}.
         *
         * @param inode the directory's inode; on cgroup2 this is the cgroup's id, unique until the next boot
         * @param names the buffer with the name, valid only during the call
         */
        void found(long inode, byte[] names, int from, int to);
    }
}
