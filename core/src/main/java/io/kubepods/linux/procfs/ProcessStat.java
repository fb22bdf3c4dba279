package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelFile;
import java.nio.charset.StandardCharsets;

/**
 * Parses the stat file of a process or thread (Documentation/filesystems/proc.rst, table 1-4). The fields are counted from the last closing
 * parenthesis, because the name may contain some. Ask {@link ExecLock} before you read the file.
 *
 * <pre>
 * 4712 (GC Thread#0) S 4690 4711 4711 0 -1 4194368 3021 0 0 0 5210 33 0 0 20 0 25 0 88123 …
 * </pre>
 */
final class ProcessStat {
    static final KernelFile.Name FILE = new KernelFile.Name("stat");

    /** The number of the field utime. It and stime, the next field, are in clock ticks. */
    static final int USER_TIME = 14;

    static final int SYSTEM_TIME = 15;

    /** USER_HZ, on all architectures that Kubernetes runs on. */
    static final double TICKS_PER_SECOND = 100;

    private static final int FIRST_AFTER_NAME = 3;

    private ProcessStat() {}

    /** Returns the field with this number, 3 or more; {@link Value#ABSENT} if it is missing or may be cut off. */
    static long number(byte[] text, int length, int field) {
        int nameEnd = nameEnd(text, length);
        if (nameEnd < 0) {
            return Value.ABSENT;
        }
        int at = nameEnd + 2;
        for (int skipped = FIRST_AFTER_NAME; skipped < field; skipped++) {
            at = InterfaceFile.endOfWord(text, at, length) + 1;
        }
        int end = InterfaceFile.endOfWord(text, at, length);
        return end < length ? Value.parse(text, at, end) : Value.ABSENT;
    }

    /** Returns the name between the parentheses; "" if the text has none. */
    static String name(byte[] text, int length) {
        int start = InterfaceFile.endOfWord(text, 0, length) + 2;
        int end = nameEnd(text, length);
        return end < start ? "" : new String(text, start, end - start, StandardCharsets.ISO_8859_1);
    }

    private static int nameEnd(byte[] text, int length) {
        int at = length - 1;
        while (at >= 0 && text[at] != ')') {
            at--;
        }
        return at;
    }
}
