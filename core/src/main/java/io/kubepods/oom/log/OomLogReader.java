package io.kubepods.oom.log;

import io.kubepods.oom.log.OomKill.Role;
import io.kubepods.oom.log.OomKill.Scope;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelLog;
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
    /** For the constructor: processes all records. */
    public static final long FROM_THE_BEGINNING = -1;

    /** A report has about 100 records; that of a node's OOM has one for each process. A log of 1 MiB has about 10,000. */
    static final int MAX_RECORDS_PER_READ = 10_000;

    private static final String FILE = "kmsg";

    /** A report without a kill in this many records has none. */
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

    /** All lines about a kill contain this, except parts of {@link #GROUP}. */
    private static final String KILL = "ill";

    private static final String GROUP_START = "Tasks in /";

    /** Always printed between the victim's line and the other kills (mm/memcontrol.c, mem_cgroup_print_oom_group). */
    private static final Pattern GROUP =
            Pattern.compile("Tasks in (/.*) are going to be killed due to memory.oom.group set");

    private final KernelLog log;
    private final long after;
    private final Consumer<OomKill> kills;
    private Consumer<TalosKill> talosKills = _ -> {};
    private final ErrorCounts readErrors;
    private final ErrorCounts malformed;
    private final byte[] buffer = new byte[KernelLog.LONGEST_RECORD];
    private final KmsgRecord record = new KmsgRecord();
    private long records;

    private long expected = NONE;
    private long lost;
    private long timestampUsec;

    /** The sequence number of the current report's first record; NONE between two reports. */
    private long report = NONE;

    /** Memory usage of the cgroup whose limit was hit, by name; see {@link OomMemory}. */
    private final Map<String, Long> memory = new HashMap<>();

    private final SplitLine line = new SplitLine();
    private boolean hasSummary;
    private @Nullable SummaryLine summary;
    /** What ran out of memory; null before the report's first kill. */
    private @Nullable Scope scope;

    private final Set<Integer> killed = new HashSet<>();
    private @Nullable String group;
    private long killedAtUsec;
    /** The last kill, which is not yet passed on. */
    private @Nullable OomKill held;

    /**
     * @param after passes on only kills in records after this one, of the same boot. Earlier records are parsed too, because a report
     *     may have started there.
     */
    public OomLogReader(
            KernelLog log, long after, Consumer<OomKill> kills, ErrorCounts readErrors, ErrorCounts malformed) {
        this.log = log;
        this.after = after;
        this.kills = kills;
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
                records++;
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

    /** @param listener gets all such lines, also those that an earlier reader has seen */
    public void onTalosKill(Consumer<TalosKill> listener) {
        talosKills = listener;
    }

    /** Returns the number of records read, whether written by the kernel or not. */
    long records() {
        return records;
    }

    /** Returns the number of records that were overwritten or skipped, by the gaps in the sequence numbers. */
    public long lost() {
        return lost;
    }

    /** Returns the timestamp of the last record that was read. */
    public long timestampUsec() {
        return timestampUsec;
    }

    /** Returns the last processed record, after which another reader can continue in the same boot. */
    public long position() {
        if (held != null) {
            return Math.max(after, held.sequence() - 1);
        }
        return expected == NONE ? after : Math.max(after, expected - 1);
    }

    void accept(KmsgRecord next) {
        long sequence = next.sequence();
        if (expected != NONE && sequence < expected) {
            return; // already read: the log was reopened
        }
        if (expected == NONE) {
            expected = after == FROM_THE_BEGINNING ? sequence : Math.min(sequence, after + 1);
        }
        if (sequence > expected) {
            lost += sequence - expected;
            endReport();
        }
        expected = sequence + 1;
        timestampUsec = next.timestampUsec();
        if (next.isFromKernel()) {
            parse(next);
            return;
        }
        TalosKill kill = TalosKill.parse(next);
        if (kill != null) {
            talosKills.accept(kill);
        }
    }

    private void parse(KmsgRecord next) {
        if (next.isFragment()) {
            // The kernel prints a kill's line in one call. A fragment that looks like one is part of a cgroup's name.
            if (line.append(next)) {
                parseSplitLine(next);
            }
            return;
        }
        boolean mayBeMemory = isOpen(next.sequence());
        if (!mayBeMemory && !next.contains(KILL) && !next.contains(GROUP_START)) {
            return;
        }
        String text = next.text();
        OomKill kill = OomKill.parse(next, text);
        if (kill != null) {
            killed(kill);
        } else if (INVOKED.matcher(text).lookingAt()) {
            endReport();
            startReport(next.sequence());
        } else if (NO_PROCESS.matcher(text).lookingAt()) {
            endReport();
        } else if (text.startsWith(SummaryLine.BEGIN)) {
            startSummary(next);
        } else if (text.startsWith(GROUP_START)) {
            line.start(next);
            parseSplitLine(next);
        } else if (mayBeMemory) {
            OomMemory.parse(text, memory);
        }
    }

    private void startSummary(KmsgRecord next) {
        passOn();
        if (hasSummary || !isOpen(next.sequence())) {
            startReport(next.sequence());
        }
        hasSummary = true;
        line.start(next);
        parseSplitLine(next);
    }

    /** Parses the line if it is complete. Otherwise more fragments follow. */
    private void parseSplitLine(KmsgRecord last) {
        Matcher killedGroup = GROUP.matcher(line.text());
        SummaryLine complete = SummaryLine.parse(line.text());
        if (killedGroup.matches()) {
            line.clear();
            groupKilled(EscapedText.unescaped(killedGroup.group(1)), last);
        } else if (complete != null) {
            line.clear();
            summary = complete;
        }
    }

    private void killed(OomKill kill) {
        passOn();
        boolean isInGroup = group != null
                && (scope == null || scope == kill.scope())
                && kill.timestampUsec() - killedAtUsec <= MAX_GROUP_PAUSE_USEC;
        boolean isOfSummary = summary == null
                || (summary.pid() == kill.pid() && (summary.oomMemcg() == null) == (kill.scope() == Scope.NODE));
        if (!isInGroup && (!isOfSummary || !isOpen(kill.sequence()))) {
            startReport(kill.sequence());
        }
        Role role = !isInGroup ? Role.VICTIM : killed.contains(kill.pid()) ? Role.AGAIN : Role.MEMBER;
        String cgroup = isInGroup ? group : summary == null ? null : summary.taskMemcg();
        held = kill.with(report, role, summary == null ? null : summary.oomMemcg(), cgroup, OomMemory.of(memory));
        scope = kill.scope();
        killed.add(kill.pid());
        killedAtUsec = kill.timestampUsec();
        line.clear();
    }

    /** Returns true if the current report has no kill yet and is not too long. */
    private boolean isOpen(long sequence) {
        return report != NONE && killed.isEmpty() && group == null && sequence - report <= MAX_REPORT_RECORDS;
    }

    /** The line before was the victim's. If the victim exited by itself, there is only its summary. */
    private void groupKilled(String path, KmsgRecord last) {
        OomKill victim = held;
        if (victim != null && victim.role() == Role.MEMBER) {
            // It did not belong to the previous group: its own report was suppressed.
            startReport(victim.sequence());
            scope = victim.scope();
            killed.add(victim.pid());
        } else if (group != null || report == NONE || (killed.isEmpty() && !hasSummary)) {
            passOn();
            startReport(last.sequence()); // the victim's line was lost, or is already passed on
        }
        if (victim != null && (victim.role() == Role.MEMBER || victim.taskMemcg() == null)) {
            held = victim.with(report, Role.VICTIM, null, path, OomMemory.of(memory));
        }
        group = path;
        killedAtUsec = last.timestampUsec();
    }

    void passOn() {
        OomKill last = held;
        held = null;
        if (last != null && last.sequence() > after) {
            kills.accept(last);
        }
    }

    private void endReport() {
        passOn();
        startReport(NONE);
    }

    private void startReport(long sequence) {
        report = sequence;
        line.clear();
        memory.clear();
        hasSummary = false;
        summary = null;
        scope = null;
        killed.clear();
        group = null;
    }
}
