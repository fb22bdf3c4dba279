package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Numbers in a file whose lines have different formats. A pattern is the beginning of a line: {@code #} stands for a number, of which the
 * last is the value, and a blank for any blanks and tabs. Kilobytes are converted to bytes.
 *
 * <pre>
 * MemTotal: # kB
 * TCP: inuse # orphan # tw #
 * </pre>
 */
final class LabelledNumbers implements ValueReader.Values {
    /** A larger number of kilobytes does not fit into a long as bytes. */
    private static final long LARGEST = Long.MAX_VALUE / 1_024;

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

    /** Returns false if the first pattern has no value. The kernel may leave out the others. */
    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int missing = patterns.length;
        for (int line = 0; line < length && missing > 0; ) {
            int end = InterfaceFile.endOfLine(text, line, length);
            if (end == length) {
                break; // an incomplete line
            }
            for (int i = 0; i < patterns.length; i++) {
                if (text[line] == patterns[i][0] && values[i] == Value.ABSENT) {
                    values[i] = match(patterns[i], text, line, end);
                    if (values[i] != Value.ABSENT) {
                        missing--;
                    }
                }
            }
            line = end + 1;
        }
        return values[0] != Value.ABSENT;
    }

    private static long match(byte[] pattern, byte[] text, int from, int end) {
        long number = Value.ABSENT;
        int at = from;
        for (byte expected : pattern) {
            if (expected == '#') {
                int to = InterfaceFile.endOfWord(text, at, end);
                number = Value.parse(text, at, to);
                if (number < 0 || number > LARGEST) {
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
