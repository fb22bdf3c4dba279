package io.kubepods.linux.kernel;

import com.sun.jna.Native;

/**
 * The functions of the C library that are used to read files, by JNA direct mapping. A path or a name is a {@code byte[]} that ends with 0. All other
 * arguments are primitives, and a native address is a {@code long}. So a call allocates nothing on the heap.
 * A failed call returns -1; {@link Native#getLastError()} then returns the errno.
 *
 * <p>{@code getdents64} is in glibc since 2.30, {@code statx} since 2.28; everything else is as old as Linux.
 */
final class Libc {
    static final int AT_FDCWD = -100;
    static final int O_RDONLY = 0;
    static final int O_CLOEXEC = 0x80000;
    /** Prevents the reader from blocking if the path is a FIFO. */
    static final int O_NONBLOCK = 0x800;

    static final int SEEK_SET = 0;
    static final int STATX_INO = 0x100;
    static final int STATX_SIZE = 0x200;
    static final int RLIMIT_NOFILE = 7;

    static {
        Native.register(Libc.class, "c");
    }

    private Libc() {}

    static native int openat(int directory, byte[] path, int flags);

    static native long read(int descriptor, long buffer, long count);

    static native long pread(int descriptor, long buffer, long count, long offset);

    static native int close(int descriptor);

    static native long lseek(int descriptor, long offset, int whence);

    static native long getdents64(int descriptor, long buffer, long count);

    static native int statx(int directory, byte[] path, int flags, int mask, long buffer);

    static native long fgetxattr(int descriptor, byte[] name, long buffer, long count);

    static native int fstatfs(int descriptor, long buffer);

    /** For openat2, which glibc lacks. */
    static native long syscall(long number, long directory, byte[] path, long how, long size);

    static native int getrlimit(int resource, long buffer);

    static native int inotify_init1(int flags);

    static native int inotify_add_watch(int descriptor, byte[] path, int mask);

    static native int inotify_rm_watch(int descriptor, int number);

    static native int getpagesize();
}
