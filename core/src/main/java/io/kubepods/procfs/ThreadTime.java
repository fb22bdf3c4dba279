package io.kubepods.procfs;

import io.kubepods.cgroup.InterfaceFile;
import io.kubepods.cgroup.Value;
import io.kubepods.kernel.KernelDirectory;
import io.kubepods.kernel.KernelFile;
import io.kubepods.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The name and CPU time of one thread: fields 2, 14 and 15 of /proc/PID/task/TID/stat (Documentation/filesystems/proc.rst, table 1-4).
 *
 * <pre>
 * 4712 (GC Thread#0) S 4690 4711 4711 0 -1 4194368 3021 0 0 0 5210 33 0 0 20 0 25 0 …
 * </pre>
 */
public final class ThreadTime {
    private static final KernelFile.Name STAT = new KernelFile.Name("stat");

    /** USER_HZ, on all architectures that Kubernetes runs on. */
    private static final double TICKS_PER_SECOND = 100;

    private final KernelFile file;
    private String name = "";
    private long ticks = Value.ABSENT;

    /** Any thread's id names its process too. */
    public ThreadTime(Path procfs, int id) {
        file = new KernelFile(new KernelDirectory(procfs.resolve(id + "/task/" + id)), STAT, KernelFile.Use.RARELY);
    }

    /** The name at the first read; "" before. */
    public String name() {
        return name;
    }

    /** Returns the CPU seconds since the last read: 0 at the first one, and NaN if the thread has ended. */
    public double read(ValueReader reader, long now) {
        int length = reader.readText(file, 0, now);
        byte[] text = reader.text();
        int nameStart = InterfaceFile.endOfWord(text, 0, Math.max(0, length)) + 2;
        int nameEnd = length - 1;
        while (nameEnd >= nameStart && text[nameEnd] != ')') {
            nameEnd--;
        }
        if (nameEnd < nameStart) {
            return Double.NaN;
        }
        long total = 0;
        int at = nameEnd + 2;
        for (int field = 3; field <= 15; field++) {
            int end = InterfaceFile.endOfWord(text, at, length);
            long value = field < 14 ? 0 : end < length ? Value.parse(text, at, end) : Value.ABSENT;
            if (!Value.isNumber(value)) {
                return Double.NaN;
            }
            total += value;
            at = end + 1;
        }
        if (ticks == Value.ABSENT) {
            name = new String(text, nameStart, nameEnd - nameStart, StandardCharsets.ISO_8859_1);
            ticks = total;
        }
        long used = Math.max(0, total - ticks);
        ticks = total;
        return used / TICKS_PER_SECOND;
    }
}
