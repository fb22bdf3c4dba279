package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.linux.cgroup.Value;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A killed process, from its line in the kernel log and the report before it. Sizes are in bytes; {@link Value#ABSENT} stands for a
 * number that the kernel did not print.
 *
 * <p>The kernel prints each kill, but at most ten reports in five seconds. A kill without a report has no paths, unless the whole
 * cgroup was killed (memory.oom.group).
 *
 * @param sequence the record's sequence number, unique until the next boot
 * @param report the sequence number of the report's first record. It identifies the OOM.
 * @param timestampUsec since boot, by the log's own clock
 * @param pid in the initial pid namespace
 * @param command the process's name: any text up to 15 bytes, chosen by the process
 * @param oomMemcg path of the cgroup whose limit was hit; null if the node ran out of memory, or if it is not known
 * @param taskMemcg path of the process's cgroup. For a process killed with its group: the group's cgroup, which is the same or above.
 *     Null if it is not known.
 * @param memory memory usage of {@code oomMemcg}; null if it is not known
 */
public record OomKill(
        long sequence,
        long report,
        long timestampUsec,
        Role role,
        Scope scope,
        int pid,
        String command,
        long uid,
        long oomScoreAdj,
        long anonRss,
        long fileRss,
        long shmemRss,
        @Nullable String oomMemcg,
        @Nullable String taskMemcg,
        @Nullable OomMemory memory) {
    /** Matches the line of a killed process. With vm.oom_kill_allocating_task, the line names that setting. */
    private static final Pattern LINE =
            Pattern.compile("(Memory cgroup out|Out) of memory(?: \\(oom_kill_allocating_task\\))?"
                    + ": Killed process (" + EscapedText.PID + ") \\((.*)\\) total-vm:(.*)");

    /** Why the process was killed. */
    public enum Role {
        /** The kernel chose this process. */
        VICTIM,
        /**
         * Killed together with the victim, because of memory.oom.group. This follows from the order of lines. If the kernel
         * suppresses reports, a victim without a group may look like a member of the group killed just before; its pid tells them apart.
         */
        MEMBER,
        /** The same process again: a group kill usually prints its victim twice. */
        AGAIN
    }

    /** What ran out of memory. */
    public enum Scope {
        /** A cgroup reached its memory.max, or that of a parent. */
        CGROUP,
        /** The node, or a part of it: CONSTRAINT_CPUSET, CONSTRAINT_MEMORY_POLICY. */
        NODE
    }

    /**
     * Parses the line that names the killed process (mm/oom_kill.c, {@code __oom_kill_process}). A process chooses its own name. It is between
     * the first parenthesis and the last one that fits.
     *
     * <pre>
     * Memory cgroup out of memory: Killed process 157 (java) total-vm:33860kB, anon-rss:32384kB, file-rss:0kB, shmem-rss:384kB, UID:0 pgtables:104kB oom_score_adj:0
     * </pre>
     *
     * @return a victim without a report; null for another line
     */
    static @Nullable OomKill parse(KmsgRecord record, String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            return null;
        }
        String numbers = line.group(4);
        return new OomKill(
                record.sequence(),
                record.sequence(),
                record.timestampUsec(),
                Role.VICTIM,
                line.group(1).equals("Out") ? Scope.NODE : Scope.CGROUP,
                Integer.parseInt(line.group(2)),
                EscapedText.unescaped(line.group(3)),
                parseNumber(numbers, " UID:([^ ,]*)"),
                parseNumber(numbers, " oom_score_adj:([^ ,]*)"),
                parseBytes(numbers, " anon-rss:"),
                parseBytes(numbers, " file-rss:"),
                parseBytes(numbers, " shmem-rss:"),
                /* oomMemcg= */ null,
                /* taskMemcg= */ null,
                /* memory= */ null);
    }

    private static long parseBytes(String numbers, String key) {
        long kilobytes = parseNumber(numbers, key + EscapedText.KILOBYTES);
        return kilobytes == Value.ABSENT ? Value.ABSENT : kilobytes * 1_024;
    }

    private static long parseNumber(String numbers, String regex) {
        Matcher number = Pattern.compile(regex).matcher(numbers);
        byte[] digits = number.find() ? number.group(1).getBytes(ISO_8859_1) : new byte[0];
        return Value.parse(digits, 0, digits.length);
    }

    /** Returns a copy with the facts from the other lines of the kill's report. */
    OomKill with(
            long report, Role role, @Nullable String oomMemcg, @Nullable String taskMemcg, @Nullable OomMemory memory) {
        return new OomKill(
                sequence,
                report,
                timestampUsec,
                role,
                scope,
                pid,
                command,
                uid,
                oomScoreAdj,
                anonRss,
                fileRss,
                shmemRss,
                oomMemcg,
                taskMemcg,
                memory);
    }

    /** Returns a copy whose sequence numbers are 0, which no kill has. The next boot's log reuses the numbers. */
    public OomKill withoutPosition() {
        return new OomKill(
                /* sequence= */ 0,
                /* report= */ 0,
                timestampUsec,
                role,
                scope,
                pid,
                command,
                uid,
                oomScoreAdj,
                anonRss,
                fileRss,
                shmemRss,
                oomMemcg,
                taskMemcg,
                memory);
    }
}
