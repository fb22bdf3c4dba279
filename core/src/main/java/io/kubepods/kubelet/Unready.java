package io.kubepods.kubelet;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A container that keeps its pod from being ready.
 *
 * @param container "" if all containers are ready, but a readiness gate is not
 * @param waiting the kubelet's reason, such as ImagePullBackOff; null if the container runs
 * @param dueAt until then, it is only starting
 */
public record Unready(String container, @Nullable String waiting, Instant since, Instant dueAt) {
    public boolean isOverdue(Instant now) {
        return !now.isBefore(dueAt);
    }
}
