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
    // The processes of one container that are read in any case, and at most.
    private static final int ALWAYS_READ = 64;
    private static final int MAX_READ = 1_024;

    // The budget that all containers share in a thorough round: further processes, and entries of listed directories.
    private static final int FURTHER_PROCESSES = 4_096;
    private static final int LISTED_FILES = 70_000;

    // The positions of the values in the field limits.
    private static final int SOFT = 0;
    private static final int HARD = 1;

    /** Processes with a lower limit are skipped. Sandboxed helpers, such as sshd's, lower theirs to open nothing. */
    private static final int MIN_LIMIT = 10;

    private static final KernelFile.Name FD = new KernelFile.Name("fd");

    private final PosixFiles posix;
    private final ValueReader reader;
    private final Path procfs;
    private final ProcessLister processes;
    private final LabelledNumbers limits = new LabelledNumbers(InitProcessReader.OPEN_FILES, "Max open files # #");
    private final LabelledNumbers tableSize = new LabelledNumbers("FDSize: #");
    private int processesLeft;
    private long entriesLeft;
    private @Nullable String unchecked;

    /**
     * The process that is closest to its limit, with its number of open files and its soft and hard limit.
     *
     * @param descriptors its /proc/PID/fd; null if the size of that directory is not the count
     */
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

    /** Resets the shared budget. A round that is not thorough, as in a tick, reads few processes and lists nothing. */
    public void beginRound(boolean isThorough) {
        processesLeft = isThorough ? FURTHER_PROCESSES : 0;
        entriesLeft = isThorough ? LISTED_FILES : 0;
    }

    /** Says why the last search has left out processes; null if it has not. */
    public @Nullable String unchecked() {
        return unchecked;
    }

    /** Returns the container's process with the highest share of its limit in use; null if no count is known. */
    public @Nullable Fullest search(Cgroup cgroup, long now) {
        processes.list(cgroup, now);
        ProcessIds pids = processes.pids();
        int toRead = Math.min(pids.size(), Math.min(MAX_READ, ALWAYS_READ + processesLeft));
        processesLeft -= Math.max(0, toRead - ALWAYS_READ);
        unchecked = toRead < pids.size() ? "only " + toRead + " of " + pids.size() + " processes were read" : null;
        Fullest fullest = null;
        boolean isAnyVisible = false;
        for (int i = 0; i < toRead; i++) {
            KernelDirectory process = directory(pids.get(i));
            int length = readText(process, InitProcessReader.LIMITS, now);
            isAnyVisible |= length >= 0;
            limits.parse(reader.text(), Math.max(0, length));
            Fullest candidate = limits.get(SOFT) < MIN_LIMIT ? null : countOpenFiles(process, pids.get(i), now);
            if (candidate != null && (fullest == null || usedShare(candidate) > usedShare(fullest))) {
                fullest = candidate;
            }
        }
        if (!isAnyVisible && (pids.isOutsideOurNamespace() || pids.size() > 0)) {
            unchecked = "the agent sees no process of the pod";
        }
        if (fullest == null) {
            return null;
        }
        int length = readText(directory(fullest.pid), InitProcessReader.STATUS, now);
        String command = ProcessStatus.parse(reader.text(), Math.max(0, length)).name();
        return new Fullest(command, fullest.pid, fullest.count, fullest.limit, fullest.hardLimit, fullest.descriptors);
    }

    private static double usedShare(Fullest process) {
        return (double) process.count / process.limit;
    }

    /** Returns a process's count with the limits that were just parsed, but no name; null if it was not counted. */
    private @Nullable Fullest countOpenFiles(KernelDirectory process, int pid, long now) {
        KernelFile descriptors = new KernelFile(process, FD, KernelFile.Use.RARELY);
        long size = posix.size(descriptors);
        if (size < 0 && !ValueReader.isGone(size)) {
            unchecked = "/proc/PID/fd gives " + Errno.name((int) -size);
        }
        long count = size == 0 ? countByListing(process, now) : size;
        return count < 0
                ? null
                : new Fullest("", pid, count, limits.get(SOFT), limits.get(HARD), size > 0 ? descriptors : null);
    }

    /** Counts the entries of /proc/PID/fd. Negative if the process is far from its limit, or if counting fails. */
    private long countByListing(KernelDirectory process, long now) {
        tableSize.parse(reader.text(), Math.max(0, readText(process, InitProcessReader.STATUS, now)));
        long upperBound = Math.min(tableSize.get(0), limits.get(SOFT));
        if (upperBound < 0.9 * limits.get(SOFT)) {
            return Value.ABSENT;
        }
        if (upperBound > entriesLeft) {
            unchecked = "too many to count before Linux 6.2";
            return Value.ABSENT;
        }
        long count = posix.countEntries(process.passing(FD.text), entriesLeft);
        entriesLeft -= Math.max(0, count);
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
