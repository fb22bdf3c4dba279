package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;

/** The name and CPU time of one thread, from /proc/PID/task/TID/stat. */
public final class ThreadTime {
    private final KernelFile file;
    private String name = "";
    private long ticks = Value.ABSENT;

    /** Any thread's id names its process too. */
    public ThreadTime(Path procfs, int id) {
        file = new KernelFile(
                new KernelDirectory(procfs.resolve(id + "/task/" + id)), ProcessStat.FILE, KernelFile.Use.RARELY);
    }

    /** The name at the first read; "" before. */
    public String name() {
        return name;
    }

    /** Returns the CPU seconds since the last read: 0 at the first one, and NaN if the thread has ended. */
    public double read(ValueReader reader, long now) {
        int length = reader.readText(file, 0, now);
        byte[] text = reader.text();
        long user = ProcessStat.number(text, length, ProcessStat.USER_TIME);
        long system = ProcessStat.number(text, length, ProcessStat.SYSTEM_TIME);
        if (!Value.isNumber(user) || !Value.isNumber(system)) {
            return Double.NaN;
        }
        long total = user + system;
        if (ticks == Value.ABSENT) {
            name = ProcessStat.name(text, length);
            ticks = total;
        }
        long used = Math.max(0, total - ticks);
        ticks = total;
        return used / ProcessStat.TICKS_PER_SECOND;
    }
}
