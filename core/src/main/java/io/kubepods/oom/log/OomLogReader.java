package io.kubepods.oom.log;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelLog;
import io.kubepods.oom.log.OomKill.Role;
import io.kubepods.oom.log.OomKill.Scope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads OOM kills from the kernel log. The kernel prints one report at a time, under a lock, but other lines may come between:
 *
 * <pre>
 * java invoked oom-killer: …                       starts a report; at most ten reports in five seconds
 * memory: usage …, limit …                         of the cgroup whose limit was hit, and the start of its memory.stat
 * oom-kill:…                                       the process's cgroup, and the limit; suppressed together with the first line
 * Memory cgroup out of memory: Killed process …    never suppressed
 * Tasks in … are going to be killed …              memory.oom.group; never suppressed
 * Memory cgroup out of memory: Killed process …    one for each process of the group
 * </pre>
 *
 * <p>A kill is passed on when the next of these lines, or the end of the log, has been read. Only then is it known whether the
 * whole group was killed. The line about the group also names the victim's cgroup if the summary was suppressed.
 *
 * <p>Used by the thread that holds the sampler's lock.
 */
public final class OomLogReader {
    /** The position before the log's first record. A reader that starts here processes all records. */
    public static final long FROM_THE_BEGINNING = -1;

    /** As many as a log of 1 MiB has. A report has about 100 records; that of a node's OOM has one per process. */
    static final int MAX_RECORDS_PER_READ = 10_000;

    private static final String FILE = "kmsg";

    /** The most records between the start of a report and its kill. A later kill belongs to another report. */
    private static final long MAX_REPORT_RECORDS = 10_000;

    /**
     * The longest pause between two kills of a group. They are killed in one loop, 40 to 240 µs apart on a slow machine. Printing to a
     * slow serial console takes about 20 ms for each line.
     */
    private static final long MAX_GROUP_PAUSE_USEC = 500_000;

    private static final long NONE = -1;

    /** The first line of a report (mm/oom_kill.c, dump_header). It names the process that requested memory, which may survive. */
    private static final Pattern INVOKED = Pattern.compile(EscapedText.COMMAND + " invoked oom-killer: ");

    private static final Pattern NO_PROCESS =
            Pattern.compile("(Memory cgroup out|Out) of memory and no killable processes");

    /** A cheap first filter. Memory lines, fragments and the start of a split {@link #GROUP} may lack this text. */
    private static final String KILL_TEXT = "ill";

    private static final String GROUP_START = "Tasks in /";

    /** Always printed between the victim's line and the other kills (mm/memcontrol.c, mem_cgroup_print_oom_group). */
    private static final Pattern GROUP =
            Pattern.compile("Tasks in (/.*) are going to be killed due to memory.oom.group set");

    private final KernelLog log;
    private final long startAfter;
    private final Consumer<OomKill> listener;
    private Consumer<TalosKill> talosListener = _ -> {};
    private final ErrorCounts readErrors;
    private final ErrorCounts malformed;
    private final byte[] buffer = new byte[KernelLog.LONGEST_RECORD];
    private final KmsgRecord record = new KmsgRecord();
    private long recordsRead;

    private long nextSequence = NONE;
    private long lostRecords;
    private long timestampUsec;

    /** The sequence number of the current report's first record; NONE between two reports. */
    private long reportSequence = NONE;

    /** Memory usage of the cgroup whose limit was hit, by name; see {@link OomMemory}. */
    private final Map<String, Long> memory = new HashMap<>();

    private final SplitLine splitLine = new SplitLine();
    private boolean hasSummary;
    private @Nullable SummaryLine summary;
    /** What ran out of memory; null before the report's first kill. */
    private @Nullable Scope scope;

    private final Set<Integer> killedPids = new HashSet<>();
    private @Nullable String groupPath; // the cgroup that this report kills as a whole
    private long lastKillUsec;
    /** The last kill, until it is passed on to the listener. */
    private @Nullable OomKill heldKill;

    /**
     * Creates a reader that passes on only the kills after the sequence number {@code startAfter}, of the same boot.
     * Earlier records are parsed too, because a report may have started there.
     */
    public OomLogReader(
            KernelLog log, long startAfter, Consumer<OomKill> listener, ErrorCounts readErrors, ErrorCounts malformed) {
        this.log = log;
        this.startAfter = startAfter;
        this.listener = listener;
        this.readErrors = readErrors;
        this.malformed = malformed;
    }

    /**
     * Reads new records, at most 10,000. The errno of a read means:
     *
     * <ul>
     *   <li>EAGAIN: the end of the log.
     *   <li>EPIPE: records were overwritten before they were read. The next read continues with the oldest one. Its sequence number tells
     *       how many were lost.
     *   <li>EINVAL: the record is longer than the kernel's own buffer. It is skipped, and counts as lost.
     *   <li>Any other errno is counted as a read error. The next call tries again.
     * </ul>
     *
     * @param now {@link System#nanoTime()}
     * @return false if there may be more records
     */
    public boolean read(long now) {
        for (int i = 0; i < MAX_RECORDS_PER_READ; i++) {
            int length = log.next(buffer);
            if (length >= 0) {
                recordsRead++;
                if (record.parse(buffer, length)) {
                    accept(record);
                } else {
                    malformed.count(FILE, "malformed", FILE, now);
                }
            } else if (length != -Errno.EPIPE && length != -Errno.EINVAL) {
                if (length != -Errno.EAGAIN) {
                    readErrors.count(FILE, Errno.name(-length), FILE, now);
                }
                passOn();
                return true;
            }
        }
        return false;
    }

    /** Sets the listener for kills by Talos. It gets all of them, also those that an earlier reader has seen. */
    public void onTalosKill(Consumer<TalosKill> newListener) {
        talosListener = newListener;
    }

    /** Returns the number of records read, whether written by the kernel or not. */
    long records() {
        return recordsRead;
    }

    /** Returns the number of records that were overwritten or skipped, by the gaps in the sequence numbers. */
    public long lost() {
        return lostRecords;
    }

    /** Returns the timestamp of the last record that was read. */
    public long timestampUsec() {
        return timestampUsec;
    }

    /** Returns the sequence number of the last processed record. A reader in the same boot can continue after it. */
    public long position() {
        if (heldKill != null) {
            return Math.max(startAfter, heldKill.sequence() - 1);
        }
        return nextSequence == NONE ? startAfter : Math.max(startAfter, nextSequence - 1);
    }

    /** Processes the next record. A gap in the sequence numbers counts as lost records, and ends the report. */
    void accept(KmsgRecord next) {
        long sequence = next.sequence();
        if (nextSequence != NONE && sequence < nextSequence) {
            return; // already read: the log was reopened
        }
        if (nextSequence == NONE) {
            nextSequence = startAfter == FROM_THE_BEGINNING ? sequence : Math.min(sequence, startAfter + 1);
        }
        if (sequence > nextSequence) {
            lostRecords += sequence - nextSequence;
            endReport();
        }
        nextSequence = sequence + 1;
        timestampUsec = next.timestampUsec();
        if (next.isFromKernel()) {
            parse(next);
            return;
        }
        TalosKill kill = TalosKill.parse(next);
        if (kill != null) {
            talosListener.accept(kill);
        }
    }

    /** Updates the current report with one record that the kernel has written. */
    private void parse(KmsgRecord next) {
        if (next.isFragment()) {
            // The kernel prints a kill's line in one call. A fragment that looks like one is part of a cgroup's name.
            if (splitLine.append(next)) {
                parseSplitLine(next);
            }
            return;
        }
        boolean mayBeMemoryLine = reportAwaitsKill(next.sequence());
        if (!mayBeMemoryLine && !next.contains(KILL_TEXT) && !next.contains(GROUP_START)) {
            return;
        }
        String text = next.text();
        OomKill kill = OomKill.parse(next, text);
        if (kill != null) {
            addKill(kill);
        } else if (INVOKED.matcher(text).lookingAt()) {
            endReport();
            startReport(next.sequence());
        } else if (NO_PROCESS.matcher(text).lookingAt()) {
            endReport();
        } else if (text.startsWith(SummaryLine.BEGIN)) {
            startSummary(next);
        } else if (text.startsWith(GROUP_START)) {
            splitLine.start(next);
            parseSplitLine(next);
        } else if (mayBeMemoryLine) {
            OomMemory.parse(text, memory);
        }
    }

    /** Handles the start of the {@link SummaryLine}. Starts a new report unless the current one still lacks it. */
    private void startSummary(KmsgRecord next) {
        passOn();
        if (hasSummary || !reportAwaitsKill(next.sequence())) {
            startReport(next.sequence());
        }
        hasSummary = true;
        splitLine.start(next);
        parseSplitLine(next);
    }

    /** Parses the line if it is complete. Otherwise more fragments follow. */
    private void parseSplitLine(KmsgRecord last) {
        Matcher killedGroup = GROUP.matcher(splitLine.text());
        SummaryLine completeSummary = SummaryLine.parse(splitLine.text());
        if (killedGroup.matches()) {
            splitLine.clear();
            startGroupKill(EscapedText.unescaped(killedGroup.group(1)), last);
        } else if (completeSummary != null) {
            splitLine.clear();
            summary = completeSummary;
        }
    }

    /** Handles a "Killed process" line. Passes on the previous kill, and holds this one with its report's facts. */
    private void addKill(OomKill kill) {
        passOn();
        boolean isInGroup = groupPath != null
                && (scope == null || scope == kill.scope())
                && kill.timestampUsec() - lastKillUsec <= MAX_GROUP_PAUSE_USEC;
        boolean fitsSummary = summary == null
                || (summary.pid() == kill.pid() && (summary.oomMemcg() == null) == (kill.scope() == Scope.NODE));
        if (!isInGroup && (!fitsSummary || !reportAwaitsKill(kill.sequence()))) {
            startReport(kill.sequence());
        }
        Role role = Role.VICTIM;
        String taskMemcg = summary == null ? null : summary.taskMemcg();
        if (isInGroup) {
            role = killedPids.contains(kill.pid()) ? Role.AGAIN : Role.MEMBER;
            taskMemcg = groupPath;
        }
        String oomMemcg = summary == null ? null : summary.oomMemcg();
        heldKill = kill.with(reportSequence, role, oomMemcg, taskMemcg, OomMemory.of(memory));
        scope = kill.scope();
        killedPids.add(kill.pid());
        lastKillUsec = kill.timestampUsec();
        splitLine.clear();
    }

    /** Returns true if the current report has no kill yet and is not too long. */
    private boolean reportAwaitsKill(long sequence) {
        boolean hasNoKill = killedPids.isEmpty() && groupPath == null;
        return reportSequence != NONE && hasNoKill && sequence - reportSequence <= MAX_REPORT_RECORDS;
    }

    /**
     * Handles the "Tasks in" line. It follows the victim's line, or its summary if the victim exited by itself. Usually
     * the current report goes on. Otherwise {@link #startReport} clears all its fields, but keeps {@link #heldKill}.
     */
    private void startGroupKill(String path, KmsgRecord last) {
        OomKill victim = heldKill;
        if (victim != null && victim.role() == Role.MEMBER) {
            // The victim was mistaken for a member of the previous group, because its own report was suppressed.
            startReport(victim.sequence());
            scope = victim.scope();
            killedPids.add(victim.pid());
        } else if (groupPath != null || reportSequence == NONE || (killedPids.isEmpty() && !hasSummary)) {
            passOn();
            startReport(last.sequence()); // the victim's line was lost, or is already passed on
        }
        // The held kill is this group's victim if it was taken for a member, or if its cgroup was not known.
        if (victim != null && (victim.role() == Role.MEMBER || victim.taskMemcg() == null)) {
            heldKill = victim.with(reportSequence, Role.VICTIM, /* oomMemcg= */ null, path, OomMemory.of(memory));
        }
        groupPath = path;
        lastKillUsec = last.timestampUsec();
    }

    void passOn() {
        OomKill last = heldKill;
        heldKill = null;
        if (last != null && last.sequence() > startAfter) {
            listener.accept(last);
        }
    }

    private void endReport() {
        passOn();
        startReport(NONE);
    }

    private void startReport(long sequence) {
        reportSequence = sequence;
        splitLine.clear();
        memory.clear();
        hasSummary = false;
        summary = null;
        scope = null;
        killedPids.clear();
        groupPath = null;
    }
}
