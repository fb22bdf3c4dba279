package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;

/** The name and CPU time of one thread, from /proc/PID/task/TID/stat. */
public final class ThreadTime {
    private final KernelFile file;
    private final ExecLock execLock;
    private String name = "";
    private long lastClockTicks = Value.ABSENT;

    /** Takes a thread's id. It serves as the PID in the path too, because any thread's id names its process. */
    public ThreadTime(Path procfs, int id) {
        KernelDirectory directory = new KernelDirectory(procfs.resolve(id + "/task/" + id));
        file = new KernelFile(directory, ProcessStat.FILE, KernelFile.Use.RARELY);
        execLock = new ExecLock(directory, id);
    }

    /** The name at the first read; "" before. */
    public String name() {
        return name;
    }

    /** Returns the CPU seconds since the last read: 0 at the first one, and NaN if the thread has ended or starts another program. */
    public double read(ValueReader reader, long now) {
        if (execLock.mayBeHeld(reader, now)) {
            return Double.NaN;
        }
        int length = reader.readText(file, 0, now);
        byte[] text = reader.text();
        long userTicks = ProcessStat.number(text, length, ProcessStat.USER_TIME);
        long systemTicks = ProcessStat.number(text, length, ProcessStat.SYSTEM_TIME);
        if (!Value.isNumber(userTicks) || !Value.isNumber(systemTicks)) {
            return Double.NaN;
        }
        long totalTicks = userTicks + systemTicks;
        if (lastClockTicks == Value.ABSENT) {
            name = ProcessStat.name(text, length);
            lastClockTicks = totalTicks;
        }
        long usedTicks = Math.max(0, totalTicks - lastClockTicks);
        lastClockTicks = totalTicks;
        return usedTicks / ProcessStat.TICKS_PER_SECOND;
    }
}
