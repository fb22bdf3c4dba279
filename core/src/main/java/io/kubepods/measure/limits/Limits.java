package io.kubepods.measure.limits;

import org.jspecify.annotations.Nullable;

/**
 * How close a container is to its limits of open files and threads, now or just before its termination. Null means
 * unknown. The state file stores these records, so a new component must be nullable.
 *
 * @param openFiles the open files of the process that is closest to its limit
 * @param uncheckedFiles why the open files of some processes are unknown
 * @param threadLimit the container's own pids.max
 * @param shmemBytes the container's files in tmpfs and its shared memory; only before a termination
 * @param unwrittenBytes the page cache that was dirty or under writeback; only before a termination
 * @param zombies the number of zombie processes; only near a limit of threads
 */
public record Limits(
        @Nullable OpenFiles openFiles,
        @Nullable String uncheckedFiles,
        @Nullable Long threads,
        @Nullable Long threadLimit,
        @Nullable Refusal refusal,
        @Nullable Long shmemBytes,
        @Nullable Long unwrittenBytes,
        @Nullable Long zombies) {
    public static final Limits UNKNOWN = new Limits(null, null, null, null, null, null, null, null);

    /** The number of files that one process has open, with its soft and its hard RLIMIT_NOFILE. */
    public record OpenFiles(
            String command,
            int pid,
            long count,
            long limit,
            @Nullable Long hardLimit) {}

    /**
     * New threads or processes that the kernel has refused.
     *
     * @param level whose pids.max it was: {@link #CONTAINER}, {@link #POD} or {@link #NODE}
     * @param isOwn true if this container was refused. Otherwise it may have been any container below that limit.
     * @param secondsAgo the age of the last refusal; null if it was before the agent started
     */
    public record Refusal(
            @Nullable String level,
            @Nullable Long limit,
            boolean isOwn,
            @Nullable Long secondsAgo) {
        public static final String CONTAINER = "container";
        public static final String POD = "pod";
        public static final String NODE = "node";
    }
}
