package io.kubepods.linux.procfs;

import static io.kubepods.linux.procfs.InitProcessReader.MAX_COMPARED;
import static io.kubepods.linux.procfs.InitProcessReader.STATUS;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.SingleValue;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;

/** Finds the highest <i>badness</i> among a container's processes. That is the score by which the OOM killer chooses its victim. */
public final class BadnessReader {
    private final long pageSize = PosixFiles.pageSize();
    private final ValueReader reader;
    private final ProcessLister lister;
    private final ProcessIds pids;
    private final Path procfs;
    private final ProcessMemory memory = new ProcessMemory();
    private final SingleValue adjustment = new SingleValue();

    private int cappedContainers;
    private long processCount = Value.ABSENT;

    public BadnessReader(ValueReader reader, KernelDirectories directories, Path procfs) {
        this.reader = reader;
        this.procfs = procfs;
        lister = new ProcessLister(reader, directories);
        pids = lister.pids();
    }

    /** Resets {@link #cappedContainers}. Call before the containers are read for a sample. */
    public void beginSample() {
        cappedContainers = 0;
    }

    /** The number of containers with more processes or cgroups than were read, since {@link #beginSample}. */
    public int cappedContainers() {
        return cappedContainers;
    }

    /** The number of processes that {@link #readHighest} has found; {@link Value#ABSENT} if it could not read all. */
    public long processCount() {
        return processCount;
    }

    /**
     * Computes the highest OOM badness among a container's first 64 processes. Also updates the name of {@code init}.
     *
     * @param init the first process, as it was just read
     * @param cgroup the cgroup that contains the processes
     * @param threads the number of threads in the container; if the first process has as many, it is the only one
     * @param totalPages the node's memory and swap in pages
     * @return the badness in pages; {@link Value#ABSENT} if it is unknown, or no process can be killed
     */
    public long readHighest(InitProcess init, Cgroup cgroup, long threads, long totalPages, long now) {
        processCount = Value.ABSENT;
        int length = reader.read(init.statusFile, memory, now);
        if (length <= 0) {
            return Value.ABSENT;
        }
        init.updateCommand(reader.text(), length);
        long highest = ProcessMemory.badness(memory.usedBytes(), init.oomScoreAdj(), totalPages, pageSize);
        if (threads >= 0 && threads == memory.threads()) {
            processCount = 1;
            return highest;
        }
        if (lister.list(cgroup, now)) {
            processCount = lister.isTruncated() ? Value.ABSENT : pids.size();
            boolean isCapped = lister.isTruncated() || pids.size() > MAX_COMPARED;
            cappedContainers += isCapped ? 1 : 0;
            for (int i = 0; i < Math.min(pids.size(), MAX_COMPARED); i++) {
                if (pids.get(i) != init.pid()) {
                    highest = Math.max(highest, readBadness(pids.get(i), totalPages, now));
                }
            }
        }
        return highest;
    }

    /** Returns the badness of one process; {@link Value#ABSENT} if it has exited or cannot be killed. */
    private long readBadness(int pid, long totalPages, long now) {
        KernelDirectory directory = new KernelDirectory(procfs.resolve(Integer.toString(pid)));
        if (reader.read(new KernelFile(directory, STATUS, KernelFile.Use.RARELY), memory, now) <= 0) {
            return Value.ABSENT;
        }
        reader.read(new KernelFile(directory, InitProcess.OOM_SCORE_ADJ, KernelFile.Use.RARELY), adjustment, now);
        return ProcessMemory.badness(memory.usedBytes(), adjustment.get(), totalPages, pageSize);
    }
}
