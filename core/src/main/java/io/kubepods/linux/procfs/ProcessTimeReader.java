package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;

/** Adds up the CPU time of a container's present processes, and of the children that they have waited for. */
public final class ProcessTimeReader {
    /** A container with more processes has other work than its probe. */
    private static final int MAX_PROCESSES = 16;

    private final ValueReader reader;
    private final InitProcessReader processes;
    private final Path procfs;

    public ProcessTimeReader(ValueReader reader, KernelDirectories directories, Path procfs) {
        this.reader = reader;
        this.procfs = procfs;
        processes = new InitProcessReader(reader, directories, procfs);
    }

    /** Returns NaN if there are many processes, or one of them is hidden or has just ended. */
    public double seconds(Cgroup cgroup, long now) {
        ProcessIds pids = processes.list(cgroup, now);
        if (pids.size() == 0 || pids.size() > MAX_PROCESSES || pids.isOutsideOurNamespace()) {
            return Double.NaN;
        }
        double ticks = 0;
        for (int i = 0; i < pids.size(); i++) {
            KernelDirectory process = new KernelDirectory(procfs.resolve(Integer.toString(pids.get(i))));
            int length = reader.readText(new KernelFile(process, ProcessStat.FILE, KernelFile.Use.RARELY), 0, now);
            for (int field = ProcessStat.USER_TIME; field <= ProcessStat.CHILDREN_SYSTEM_TIME; field++) {
                long time = ProcessStat.number(reader.text(), length, field);
                ticks += Value.isNumber(time) ? time : Double.NaN;
            }
        }
        return ticks / ProcessStat.TICKS_PER_SECOND;
    }
}
