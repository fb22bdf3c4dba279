package io.kubepods.oom.log;

import io.kubepods.linux.cgroup.Value;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Memory usage of the cgroup whose limit was hit, at the time of the OOM, from the kernel log (mm/memcontrol.c, {@code
 * mem_cgroup_print_oom_meminfo}, Linux 6.12). In bytes; {@link Value#ABSENT} for a value that was not printed.
 *
 * <pre>
 * memory: usage 32768kB, limit 32768kB, failcnt 85
 * anon 33079296\x0afile 0\x0akernel 229376\x0a…
 * </pre>
 *
 * <p>Up to Linux 6.2 memory.stat is one record, cut off after about 1,000 bytes; later each key has its own record.
 *
 * @param usage the total
 * @param limit memory.max
 * @param anon from memory.stat, like file, shmem and kernel
 * @param file includes shmem
 * @param kernel since Linux 5.18
 * @param dirty null if it was not printed, like writeback and sockets
 */
public record OomMemory(
        long usage,
        long limit,
        long anon,
        long file,
        long shmem,
        long kernel,
        @Nullable Long dirty,
        @Nullable Long writeback,
        @Nullable Long sockets) {
    private static final Pattern USAGE = Pattern.compile(
            "memory: usage " + EscapedText.KILOBYTES + ", limit (?:" + EscapedText.KILOBYTES + "|\\d+kB), failcnt ");
    private static final String LINE_END = "\\x0a";
    private static final Pattern STAT =
            Pattern.compile("(?<=^|\\\\x0a)(anon|file|shmem|kernel|sock|file_dirty|file_writeback) (\\d{1,18})\\\\x0a");

    /** Returns the bytes of page cache without shmem; 0 if they are unknown. */
    public long cache() {
        return file < 0 ? 0 : Math.max(0, file - Math.max(0, shmem));
    }

    /** The part of the cache that waits for the disk. A page can be both dirty and under writeback, and writeback includes swap. */
    public long unwritten() {
        return Math.min(cache(), (dirty == null ? 0 : dirty) + (writeback == null ? 0 : writeback));
    }

    /** Adds the sizes in one line of a report to {@code values}, in bytes and by their names. Ignores other lines. */
    static void parse(String line, Map<String, Long> values) {
        Matcher usage = USAGE.matcher(line);
        if (usage.lookingAt()) {
            values.clear();
            values.put("usage", 1_024 * Long.parseLong(usage.group(1)));
            if (usage.group(2) != null) {
                values.put("limit", 1_024 * Long.parseLong(usage.group(2)));
            }
        } else if (!values.isEmpty()) {
            // The text after the last line end may be cut off.
            Matcher stat = STAT.matcher(line.contains(LINE_END) ? line : line + LINE_END);
            while (stat.find()) {
                values.putIfAbsent(stat.group(1), Long.parseLong(stat.group(2)));
            }
        }
    }

    /** Returns the values that {@link #parse} has collected; null if there are none. */
    static @Nullable OomMemory of(Map<String, Long> values) {
        return values.isEmpty()
                ? null
                : new OomMemory(
                        values.getOrDefault("usage", Value.ABSENT),
                        values.getOrDefault("limit", Value.ABSENT),
                        values.getOrDefault("anon", Value.ABSENT),
                        values.getOrDefault("file", Value.ABSENT),
                        values.getOrDefault("shmem", Value.ABSENT),
                        values.getOrDefault("kernel", Value.ABSENT),
                        values.get("file_dirty"),
                        values.get("file_writeback"),
                        values.get("sock"));
    }
}
