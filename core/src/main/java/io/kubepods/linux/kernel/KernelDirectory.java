package io.kubepods.linux.kernel;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A directory of pseudo-files. While its descriptor is open, files are opened relative to it. That is cheaper than using the whole path,
 * and it never reaches another directory that was created later under the same name.
 *
 * <p>Used by the thread that holds the sampler's lock.
 */
public final class KernelDirectory {
    static final int CLOSED = -1;

    /** The path in UTF-8. It ends with a zero byte, as the C library needs it. */
    final byte[] path;

    /** True if the descriptor is to stay open after the first use. */
    final boolean isBound;

    int descriptor = CLOSED;

    /** A directory whose descriptor does not stay open. For directories that are read rarely. */
    public KernelDirectory(Path path) {
        this(path.toString(), false);
    }

    private KernelDirectory(String path, boolean isBound) {
        this.path = (path + "\0").getBytes(StandardCharsets.UTF_8);
        this.isBound = isBound;
    }

    /**
     * A directory whose descriptor is opened when it is first used, and stays open. So its files never belong to a newer directory at the
     * same path, for example of another process. The caller must close it with {@link PosixFiles#close}.
     */
    public static KernelDirectory bound(Path path) {
        return new KernelDirectory(path.toString(), true);
    }

    /** True if its descriptor is open. */
    public boolean isKept() {
        return descriptor != CLOSED;
    }

    /** Returns the subdirectory with this name. Its descriptor stays open, as for {@link #bound}. */
    public KernelDirectory child(String name) {
        return new KernelDirectory(this + "/" + name, true);
    }

    /** The directory {@code name} in this one, without keeping its descriptor open. */
    public KernelDirectory passing(String name) {
        return new KernelDirectory(this + "/" + name, false);
    }

    /** Returns true if the last part of the path equals the bytes between {@code from} and {@code to}. */
    public boolean isNamed(byte[] names, int from, int to) {
        int end = path.length - 1;
        int begin = end - (to - from);
        return begin > 0 && path[begin - 1] == '/' && Arrays.equals(path, begin, end, names, from, to);
    }

    @Override
    public String toString() {
        return new String(path, 0, path.length - 1, StandardCharsets.UTF_8);
    }
}
