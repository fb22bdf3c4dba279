package io.kubepods.oom.log;

import static io.kubepods.oom.log.EscapedText.unescaped;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The line with the victim's cgroup and the limit that was hit (mm/oom_kill.c, {@code dump_oom_summary}).
 *
 * <pre>
 * oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=c,mems_allowed=0-1,oom_memcg=/a,task_memcg=/a/c,task=java,pid=157,uid=0
 * oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=c,mems_allowed=0-1,global_oom,task_memcg=/a/c,task=java,pid=157,uid=0
 * </pre>
 *
 * <p>The cpuset is that of the process that requested memory. Names of processes and cgroups may contain any text, even this line's keywords. Therefore:
 *
 * <ul>
 *   <li>The last pid and the last uid in the line are used. The process's name starts at the first {@code task=} after which it is
 *       at most 15 bytes long.
 *   <li>The cpuset is a single name without a slash, and a path starts with one. So the first keyword followed by a slash is real.
 *   <li>If the two paths can be separated in several ways, the process must be below the limit. No cgroup can have a name that makes
 *       the process appear in another one.
 * </ul>
 *
 * @param oomMemcg the path of the cgroup whose limit was hit; null if the OOM was not at a cgroup's limit
 */
record SummaryLine(@Nullable String oomMemcg, String taskMemcg, int pid) {
    static final String BEGIN = "oom-kill:constraint=";

    /** Matches the whole line. The first group is atomic, so that a later keyword is never tried. */
    private static final Pattern LINE =
            Pattern.compile(BEGIN + "(?>.*?,(oom_memcg|global_oom,task_memcg)=(?=/))(.*?),task=" + EscapedText.COMMAND
                    + ",pid=(" + EscapedText.PID + "),uid=-?\\d+");

    /** Matches two paths: the limit's cgroup, and the process's cgroup, which is equal to it or below it. */
    private static final Pattern PATHS = Pattern.compile("(/.*?),task_memcg=(\\1(?:/.*)?)");

    /** Parses a summary line. Returns null if the text is another line, or is incomplete. */
    static @Nullable SummaryLine parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            return null;
        }
        int pid = Integer.parseInt(line.group(3));
        if (!line.group(1).equals("oom_memcg")) {
            return new SummaryLine(null, unescaped(line.group(2)), pid);
        }
        Matcher paths = PATHS.matcher(line.group(2));
        return paths.matches() ? new SummaryLine(unescaped(paths.group(1)), unescaped(paths.group(2)), pid) : null;
    }
}
