package io.kubepods.model.kubelet;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A container that keeps its pod from being ready.
 *
 * @param container "" if all containers are ready, but a readiness gate is not
 * @param waiting the kubelet's reason, such as ImagePullBackOff; null if the container runs
 * @param dueAt the time by which the container should be ready. Until then, it counts as starting
 */
public record Unready(String container, @Nullable String waiting, Instant since, Instant dueAt) {
    private static final Set<String> AFTER_END = Set.of("CrashLoopBackOff", "RunContainerError", "PostStartHookError");

    /** Returns true if the container waits for a restart. Its last termination then explains more than this record. */
    public boolean waitsAfterEnd() {
        return waiting != null && AFTER_END.contains(waiting);
    }

    public boolean isOverdue(Instant now) {
        return !now.isBefore(dueAt);
    }
}
