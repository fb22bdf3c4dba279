package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values that were last read from one interface file. It belongs to the cgroup's sample, and {@link CgroupReader} fills it. */
public abstract sealed class InterfaceFile implements ValueReader.Values
        permits FlatKeyed, SingleValue, CpuMax, Pressure, IoStat {
    private static final long NO_COUNT = -1;

    private enum State {
        /** The file must be read: it never was, or it was written, missing, empty or malformed. */
        UNKNOWN,
        /** The last read failed although the file exists. */
        FAILED,
        KNOWN,
        /** The values have reached their longest age. The next read is still compared with them. */
        EXPIRED
    }

    private State state = State.UNKNOWN;

    /** Keeps the descriptor open between reads. Null until the first read, and for files that never stay open. */
    private @Nullable KernelFile file;

    /** The number of the last read that gave or confirmed these values. {@link CgroupReader} numbers the reads of all files. */
    private long knownAt;

    /** The number of the last read that changed {@link #count()}. */
    private long changedAt;

    /**
     * Takes the text of a read. Returns false if it is malformed.
     *
     * @param tracksRises true to record whether the counters have risen
     */
    final boolean update(byte[] text, int length, long readNumber, boolean tracksRises) {
        long before = tracksRises && isKnown() ? count() : NO_COUNT;
        boolean isWellFormed = parse(text, length);
        state = isWellFormed && length > 0 ? State.KNOWN : State.UNKNOWN;
        knownAt = readNumber;
        if (tracksRises && isWellFormed && count() != before) {
            changedAt = readNumber;
        }
        return isWellFormed;
    }

    /** Records that the values are still right, without a new text. */
    final void confirm(long readNumber) {
        state = State.KNOWN;
        knownAt = readNumber;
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
        return !isKnown() || changedAt > part.knownAt;
    }

    /** True if these counters, which include those of {@code part}, were read later than {@code part} and have not risen. */
    final boolean isUnchangedSince(InterfaceFile part) {
        return isKnown() && knownAt > part.knownAt && changedAt < part.knownAt;
    }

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

    /** Finds a word among names, first at the expected index. Returns -1 if it is none of them. */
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
