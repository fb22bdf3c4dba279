package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.SingleValue;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first process of a container, and reads its oom_score_adj and oom_score.
 *
 * <p>A sample starts with {@link #beginSample}. Each container then needs {@link #find} if its first process is not known, and {@link #read}.
 * The getters report what these calls have noticed.
 *
 * <p>The first process has number 1 in its pid namespace. If the containers of the pod share a namespace, there is no such process. Then
 * it is the first process in cgroup.procs whose parent is outside the container, such as the runtime's shim or conmon.
 * The kernel lists processes in the order in which they joined the cgroup (css_set_move_task, Linux 6.12).
 */
public final class InitProcessReader {
    /** The most processes of a container whose files are compared. */
    static final int MAX_COMPARED = 64;

    static final KernelFile.Name STATUS = new KernelFile.Name("status");

    static final KernelFile.Name LIMITS = new KernelFile.Name("limits");
    /** The soft limit in /proc/PID/limits (fs/proc/base.c). */
    static final String OPEN_FILES = "Max open files #";

    /** The order in which processes are preferred. A container inside the container also has a process number 1, in a deeper namespace. */
    private static final Comparator<Candidate> BEST_FIRST =
            Comparator.comparing((Candidate c) -> !c.status.isInit()).thenComparingInt(c -> c.status.namespaces());

    private record Candidate(int pid, ProcessStatus status) {}

    private final PosixFiles posix;
    private final ValueReader reader;
    private final ProcessLister lister;
    private final Path procfs;
    private final ProcessIds pids;
    private final SingleValue adjustment = new SingleValue();
    private final LabelledNumbers openFilesLimit = new LabelledNumbers(OPEN_FILES);

    // Since beginSample().
    private boolean areHidden;
    private int cappedContainers;

    public InitProcessReader(PosixFiles posix, ValueReader reader, KernelDirectories directories, Path procfs) {
        this.posix = posix;
        this.reader = reader;
        lister = new ProcessLister(reader, directories);
        pids = lister.pids();
        this.procfs = procfs;
    }

    /** Finds the first process of a container; null if the cgroup has no visible process. */
    public @Nullable InitProcess find(Cgroup cgroup, long now) {
        if (!readPids(cgroup, now)) {
            return null;
        }
        Candidate best = null;
        for (int i = 0; i < Math.min(pids.size(), ProcessLister.MAX_SEARCHED); i++) {
            KernelDirectory directory = directory(pids.get(i));
            ProcessStatus status = readStatus(directory, now);
            boolean mayBeFirst = status.isComplete() && (status.isInit() || !pids.contains(status.parentPid()));
            if (mayBeFirst) {
                Candidate candidate = new Candidate(pids.get(i), status);
                if (best == null || BEST_FIRST.compare(candidate, best) < 0) {
                    best = candidate;
                }
            }
        }
        if (best == null) {
            boolean isCapped = lister.isTruncated() || pids.size() > ProcessLister.MAX_SEARCHED;
            cappedContainers += isCapped ? 1 : 0;
            return null;
        }
        KernelDirectory directory = KernelDirectory.bound(procfs.resolve(Integer.toString(best.pid)));
        InitProcess first =
                new InitProcess(directory, best.pid, best.status.name(), InitProcess.inode(posix, directory(best.pid)));
        first.search.done(now); // the next search is due later
        return first;
    }

    /**
     * Reads a process's oom_score, and its oom_score_adj if that may have changed. Returns false if the process has
     * exited, even if another process has its number.
     */
    public boolean read(InitProcess process, long now) {
        long previousScore = process.score.get();
        if (process.isReplaced(posix) || ValueReader.isGone(reader.read(process.scoreFile, process.score, now))) {
            return false;
        }
        // A new adjustment nearly always changes the score. The exceptions are found by a read in each minute.
        boolean isDue = process.adjustmentCheck.isDue(Recheck.MINUTE, now);
        if (!isDue && process.isAdjustmentStable && process.score.get() == previousScore) {
            return true;
        }
        long previousAdj = process.oomScoreAdj();
        int result = reader.read(process.adjustmentFile, process.adjustment, now);
        process.isAdjustmentStable = previousAdj != Value.ABSENT && process.oomScoreAdj() == previousAdj;
        return !ValueReader.isGone(result);
    }

    /** Reads the process's limit of open files, once a minute. Many programs raise it after their start. */
    public void readLimits(InitProcess process, long now) {
        if (process.limitsCheck.isDue(Recheck.MINUTE, now)) {
            KernelFile file = new KernelFile(process.directory, LIMITS, KernelFile.Use.RARELY);
            int length = reader.readText(file, 0, now);
            boolean isKnown = openFilesLimit.parse(reader.text(), Math.max(0, length));
            if (length > 0 && !isKnown) { // empty if the process has just exited
                reader.countMalformed(file, now);
            }
            process.openFilesLimit = openFilesLimit.get(0);
        }
    }

    private KernelDirectory directory(int pid) {
        return new KernelDirectory(procfs.resolve(Integer.toString(pid)));
    }

    /** Returns true if this process is the only one in the cgroup. Then {@link #find} would find it again. */
    public boolean isAlone(InitProcess process, Cgroup cgroup, long now) {
        return lister.listOwn(cgroup, now) && pids.size() == 1 && pids.get(0) == process.pid();
    }

    /** True if one of the cgroup's own processes has this oom_score_adj. */
    public boolean hasProcessWith(long oomScoreAdj, Cgroup cgroup, long now) {
        lister.listOwn(cgroup, now);
        for (int i = 0; i < Math.min(pids.size(), ProcessLister.MAX_SEARCHED); i++) {
            reader.read(
                    new KernelFile(directory(pids.get(i)), InitProcess.OOM_SCORE_ADJ, KernelFile.Use.RARELY),
                    adjustment,
                    now);
            if (adjustment.get() == oomScoreAdj) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first wanted process among a container's first 64, or null. It has no name and no open file. */
    public @Nullable InitProcess findAny(Cgroup cgroup, Predicate<InitProcess> isWanted, long now) {
        readPids(cgroup, now);
        for (int i = 0; i < Math.min(pids.size(), MAX_COMPARED); i++) {
            KernelDirectory directory = directory(pids.get(i));
            InitProcess process = new InitProcess(directory, pids.get(i), "", InitProcess.inode(posix, directory));
            if (isWanted.test(process)) {
                return process;
            }
        }
        return null;
    }

    /** Reads a process's status. It is incomplete if there is no such process or it cannot be read. */
    private ProcessStatus readStatus(KernelDirectory process, long now) {
        int length = reader.readText(new KernelFile(process, STATUS, KernelFile.Use.RARELY), 0, now);
        return ProcessStatus.parse(reader.text(), Math.max(0, length));
    }

    /** True if a cgroup listed all its processes as 0, because this agent has its own pid namespace. */
    public boolean areHidden() {
        return areHidden;
    }

    /** The number of containers in which {@link #find} has given up, since {@link #beginSample}. */
    public int cappedContainers() {
        return cappedContainers;
    }

    /** Resets {@link #areHidden} and {@link #cappedContainers}. Call before all containers are read. */
    public void beginSample() {
        areHidden = false;
        cappedContainers = 0;
    }

    private boolean readPids(Cgroup cgroup, long now) {
        boolean isRead = lister.list(cgroup, now);
        areHidden |= isRead && lister.areHidden();
        return isRead;
    }
}
