package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Finds the process of a container that is closest to its limit of open files.
 *
 * <p>Since Linux 6.2, the size of /proc/PID/fd is their number, and everyone may ask for it (proc_fd_getattr of fs/proc/fd.c). Before, the size
 * is 0, and only the owner and root may list the directory. FDSize in /proc/PID/status is an upper bound that usually makes this unnecessary.
 */
public final class OpenFilesReader {
    /** Processes that are read in each container, and at most. */
    private static final int ALWAYS_READ = 64;

    private static final int MAX_READ = 1_024;

    /** What all containers share in one round: further processes, and entries of listed directories. */
    private static final int FURTHER_PROCESSES = 4_096;

    private static final int LISTED_FILES = 70_000;

    /** Sandboxed helpers, such as sshd's, lower their limit on purpose so that they cannot open anything. */
    private static final int MIN_LIMIT = 10;

    private static final KernelFile.Name FD = new KernelFile.Name("fd");

    private final PosixFiles posix;
    private final ValueReader reader;
    private final Path procfs;
    private final ProcessLister processes;
    private final LabelledNumbers limits = new LabelledNumbers(InitProcessReader.OPEN_FILES, "Max open files # #");
    private final LabelledNumbers tableSize = new LabelledNumbers("FDSize: #");
    private int processesLeft;
    private long listedLeft;
    private @Nullable String unchecked;

    /** @param descriptors its /proc/PID/fd; null if the size of that is not the count */
    public record Fullest(
            String command,
            int pid,
            long count,
            long limit,
            long hardLimit,
            @Nullable KernelFile descriptors) {}

    public OpenFilesReader(PosixFiles posix, ValueReader reader, KernelDirectories directories, Path procfs) {
        this.posix = posix;
        this.reader = reader;
        this.procfs = procfs;
        processes = new ProcessLister(reader, directories);
    }

    /** @param isThorough false in a tick, which reads few processes and lists no directory */
    public void beginRound(boolean isThorough) {
        processesLeft = isThorough ? FURTHER_PROCESSES : 0;
        listedLeft = isThorough ? LISTED_FILES : 0;
    }

    /** Says why the last search has left out processes; null if it has not. */
    public @Nullable String unchecked() {
        return unchecked;
    }

    /** Returns null if no process has a known count. */
    public @Nullable Fullest search(Cgroup cgroup, long now) {
        processes.list(cgroup, now);
        ProcessIds pids = processes.pids();
        int read = Math.min(pids.size(), Math.min(MAX_READ, ALWAYS_READ + processesLeft));
        processesLeft -= Math.max(0, read - ALWAYS_READ);
        unchecked = read < pids.size() ? "only " + read + " of " + pids.size() + " processes were read" : null;
        Fullest best = null;
        boolean isAnyVisible = false;
        for (int i = 0; i < read; i++) {
            KernelDirectory process = directory(pids.get(i));
            int length = readText(process, InitProcessReader.LIMITS, now);
            isAnyVisible |= length >= 0;
            limits.parse(reader.text(), Math.max(0, length));
            Fullest each = limits.get(0) < MIN_LIMIT ? null : count(process, pids.get(i), now);
            if (each != null && (best == null || (double) each.count / each.limit > (double) best.count / best.limit)) {
                best = each;
            }
        }
        if (!isAnyVisible && (pids.isOutsideOurNamespace() || pids.size() > 0)) {
            unchecked = "the agent sees no process of the pod";
        }
        if (best == null) {
            return null;
        }
        int length = readText(directory(best.pid), InitProcessReader.STATUS, now);
        String command = ProcessStatus.parse(reader.text(), Math.max(0, length)).name();
        return new Fullest(command, best.pid, best.count, best.limit, best.hardLimit, best.descriptors);
    }

    private @Nullable Fullest count(KernelDirectory process, int pid, long now) {
        KernelFile descriptors = new KernelFile(process, FD, KernelFile.Use.RARELY);
        long size = posix.size(descriptors);
        if (size < 0 && !ValueReader.isGone(size)) {
            unchecked = "/proc/PID/fd gives " + Errno.name((int) -size);
        }
        long count = size == 0 ? list(process, now) : size;
        return count < 0
                ? null
                : new Fullest("", pid, count, limits.get(0), limits.get(1), size > 0 ? descriptors : null);
    }

    /** Returns a negative number if the process is far from its limit, or its files cannot be counted. */
    private long list(KernelDirectory process, long now) {
        tableSize.parse(reader.text(), Math.max(0, readText(process, InitProcessReader.STATUS, now)));
        long most = Math.min(tableSize.get(0), limits.get(0));
        if (most < 0.9 * limits.get(0)) {
            return Value.ABSENT;
        }
        if (most > listedLeft) {
            unchecked = "too many to count before Linux 6.2";
            return Value.ABSENT;
        }
        long count = posix.countEntries(process.passing(FD.text), listedLeft);
        listedLeft -= Math.max(0, count);
        if (count < 0 && !ValueReader.isGone(count)) {
            unchecked = "before Linux 6.2, the agent needs the level full";
        }
        return count;
    }

    private int readText(KernelDirectory process, KernelFile.Name name, long now) {
        return reader.readText(new KernelFile(process, name, KernelFile.Use.RARELY), 0, now);
    }

    private KernelDirectory directory(int pid) {
        return new KernelDirectory(procfs.resolve(Integer.toString(pid)));
    }
}
