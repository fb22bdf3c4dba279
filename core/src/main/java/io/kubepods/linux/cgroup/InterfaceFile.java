package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values that were last read from one interface file. It belongs to the cgroup's sample, and {@link CgroupReader} fills it. */
public abstract sealed class InterfaceFile implements ValueReader.Values
        permits FlatKeyed, SingleValue, CpuMax, Pressure, IoStat {
    static final long NEVER = 0;
    /** Keeps the descriptor open between reads. Null until the first read, and for files that never stay open. */
    @Nullable
    KernelFile file;

    /** The number of the last read that gave or confirmed these values; {@link #NEVER} if the file must be read again. */
    long knownAt = NEVER;
    /** The number of the last read that changed {@link #count()}. */
    long changedAt = NEVER;
    /** True if the last read failed although the file exists. */
    boolean isUnread;

    /** True if the values have reached their longest age. */
    boolean isExpired;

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
