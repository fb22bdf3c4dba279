package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Finds numbers in a file whose lines have different formats. Each pattern describes the beginning of a line. In it,
 * {@code #} stands for a number, and a blank for any blanks and tabs. The last number is the pattern's value. Kilobytes
 * are converted to bytes.
 *
 * <pre>
 * MemTotal: # kB               "MemTotal:  2 kB" gives 2048
 * TCP: inuse # orphan # tw #   "TCP: inuse 5 orphan 0 tw 3" gives 3
 * </pre>
 */
final class LabelledNumbers implements ValueReader.Values {
    /** A larger number of kilobytes does not fit into a long as bytes. */
    private static final long MAX_KILOBYTES = Long.MAX_VALUE / 1_024;

    private final byte[][] patterns;
    private final long[] values;

    LabelledNumbers(String... patterns) {
        this.patterns = Stream.of(patterns)
                .map(pattern -> pattern.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        values = new long[patterns.length];
        clear();
    }

    /** The value of the pattern with this position in the constructor; {@link Value#ABSENT} if no line matches. */
    long get(int pattern) {
        return values[pattern];
    }

    @Override
    public void clear() {
        fill(Value.ABSENT);
    }

    void fill(long value) {
        Arrays.fill(values, value);
    }

    /** Finds each pattern's value. Returns false if the first has none; the kernel may leave out the others. */
    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int missingCount = patterns.length;
        for (int line = 0; line < length && missingCount > 0; ) {
            int end = InterfaceFile.endOfLine(text, line, length);
            if (end == length) {
                break; // an incomplete line
            }
            for (int i = 0; i < patterns.length; i++) {
                if (text[line] == patterns[i][0] && values[i] == Value.ABSENT) {
                    values[i] = match(patterns[i], text, line, end);
                    if (values[i] != Value.ABSENT) {
                        missingCount--;
                    }
                }
            }
            line = end + 1;
        }
        return values[0] != Value.ABSENT;
    }

    /** Returns the pattern's value in one line; {@link Value#ABSENT} if the line does not match. */
    private static long match(byte[] pattern, byte[] text, int from, int end) {
        long number = Value.ABSENT;
        int at = from;
        for (byte expected : pattern) {
            if (expected == '#') {
                int to = InterfaceFile.endOfWord(text, at, end);
                number = Value.parse(text, at, to);
                if (number < 0 || number > MAX_KILOBYTES) {
                    return Value.ABSENT;
                }
                at = to;
            } else if (expected == ' ') {
                at = InterfaceFile.skipBlanks(text, at, end);
            } else if (at == end || text[at++] != expected) {
                return Value.ABSENT;
            }
        }
        return pattern[pattern.length - 1] == 'B' ? number * 1_024 : number;
    }
}
