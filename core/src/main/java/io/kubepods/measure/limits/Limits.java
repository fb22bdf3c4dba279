package io.kubepods.measure.limits;

import org.jspecify.annotations.Nullable;

/**
 * How close a container is to its other limits, now or just before its end. Null means unknown. The state file stores these records, so a new
 * component must be nullable.
 *
 * @param openFiles of the process that is closest to its limit
 * @param uncheckedFiles why the open files of some processes are unknown
 * @param threadLimit its own pids.max
 * @param shmemBytes its files in tmpfs and its shared memory; only before an end
 * @param unwrittenBytes its page cache that was dirty or under writeback; only before an end
 * @param zombies only near a limit of threads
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

    /** @param limit the soft RLIMIT_NOFILE */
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
     * @param isOwn true if this container asked for them. Otherwise it may have been any container below that limit.
     * @param secondsAgo of the last one; null if it was before the agent started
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
