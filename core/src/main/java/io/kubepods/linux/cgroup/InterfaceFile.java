package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values that were last read from one file of a cgroup, and whether they still hold. {@link CgroupReader} fills
 * them, and gives each read of any file a rising number. These numbers tell which of two values is newer.
 */
public abstract sealed class InterfaceFile implements ValueReader.Values
        permits FlatKeyed, SingleValue, CpuMax, Pressure, IoStat {
    private static final long NO_COUNT = -1;

    private enum State {
        /** The file must be read: it never was, or it was written, missing, empty or malformed. */
        UNKNOWN,
        /** The last read failed although the file exists. */
        FAILED,
        /** The values were read or confirmed, and no write was seen since. */
        KNOWN,
        /** The values are too old, so the file must be read. Its new counters are still compared with them. */
        EXPIRED
    }

    private State state = State.UNKNOWN;

    /** Keeps the descriptor open between reads. Null until the first read, and for files that never stay open. */
    private @Nullable KernelFile file;

    /** The number of the last read that gave or confirmed these values. */
    private long knownAtRead;

    /** The number of the last read that changed {@link #count()}. */
    private long changedAtRead;

    /**
     * Parses the text of a read, and records the read's number. Returns false if it is malformed.
     *
     * @param tracksRises true to record whether the counters have risen
     */
    final boolean update(byte[] text, int length, long readNumber, boolean tracksRises) {
        long countBefore = tracksRises && isKnown() ? count() : NO_COUNT;
        boolean isWellFormed = parse(text, length);
        state = isWellFormed && length > 0 ? State.KNOWN : State.UNKNOWN;
        knownAtRead = readNumber;
        if (tracksRises && isWellFormed && count() != countBefore) {
            changedAtRead = readNumber;
        }
        return isWellFormed;
    }

    /** Records that the values are still right, without a new text. */
    final void confirm(long readNumber) {
        state = State.KNOWN;
        knownAtRead = readNumber;
    }

    /** Records that the kernel does not offer the file. Keeps the values. */
    final void markMissing() {
        state = State.UNKNOWN;
    }

    final void markFailed() {
        state = State.FAILED;
    }

    /** Records that the file was written or replaced. */
    final void invalidate() {
        if (isKnown()) {
            state = State.UNKNOWN;
        }
    }

    final void expire() {
        if (isKnown()) {
            state = State.EXPIRED;
        }
    }

    /** Returns true if the last read gave valid values and no write was seen since, even if they have expired. */
    final boolean isKnown() {
        return state == State.KNOWN || state == State.EXPIRED;
    }

    /** True if the values are known and have not expired. */
    final boolean isFresh() {
        return state == State.KNOWN;
    }

    final boolean hasFailed() {
        return state == State.FAILED;
    }

    /** True if these counters are unknown, or have risen after {@code part} was read. */
    final boolean mayHaveRisenSince(InterfaceFile part) {
        return !isKnown() || changedAtRead > part.knownAtRead;
    }

    /** True if these counters, which include those of {@code part}, were read later than {@code part} and have not risen. */
    final boolean isUnchangedSince(InterfaceFile part) {
        return isKnown() && knownAtRead > part.knownAtRead && changedAtRead < part.knownAtRead;
    }

    /** Returns the object through which the file is read, and creates it on first use. */
    final KernelFile file(KernelDirectory directory, CgroupFile which) {
        if (file == null) {
            file = new KernelFile(directory, which.kernelName, which.use);
        }
        return file;
    }

    final void close(PosixFiles posix) {
        if (file != null) {
            posix.close(file);
        }
    }

    /** The sum of all counters. Counters never fall, so if the sum is unchanged, each of them is. */
    long count() {
        return 0;
    }

    /** The number of unknown keys in the last text; 0 if the format has no keys. */
    public int unknownKeys() {
        return 0;
    }

    /** The end of the line that begins at {@code from}: its newline, or {@code length}. */
    public static int endOfLine(byte[] text, int from, int length) {
        return indexOf('\n', text, from, length);
    }

    /** The end of the word that begins at {@code from}: the next blank, or {@code to}. */
    public static int endOfWord(byte[] text, int from, int to) {
        return indexOf(' ', text, from, to);
    }

    /** The first index of a character, or {@code to}. */
    public static int indexOf(char wanted, byte[] text, int from, int to) {
        int at = from;
        while (at < to && text[at] != wanted) {
            at++;
        }
        return at;
    }

    public static boolean startsWith(byte[] text, int from, int to, byte[] prefix) {
        int end = from + prefix.length;
        return end <= to && Arrays.equals(text, from, end, prefix, 0, prefix.length);
    }

    /** Returns the index of a word in {@code names}, or -1. The search begins at the expected index and wraps. */
    public static int find(byte[][] names, int expected, byte[] text, int from, int to) {
        int count = names.length;
        for (int i = 0, at = expected; i < count; i++, at++) {
            if (at >= count) {
                at -= count;
            }
            byte[] name = names[at];
            if (name.length == to - from && Arrays.equals(name, 0, name.length, text, from, to)) {
                return at;
            }
        }
        return -1;
    }

    /** The first index that is neither a blank nor a tab, or {@code to}. */
    public static int skipBlanks(byte[] text, int from, int to) {
        int at = from;
        while (at < to && (text[at] == ' ' || text[at] == '\t')) {
            at++;
        }
        return at;
    }
}
