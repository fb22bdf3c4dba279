package io.kubepods.termination;

import io.kubepods.history.Growth;
import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about the end of one instance of a container. Null means unknown.
 *
 * @param ended false after an OOM kill, until the status shows that the container has not survived it
 * @param watched true if the agent was running then, and so would have seen an OOM kill
 * @param throttledRatio the share of the periods of its last 30 seconds
 * @param contentionRatio the share of its last minute in which it waited for CPUs that others used
 */
public record EndedContainer(
        String container,
        String containerId,
        @Nullable Instant startedAt,
        boolean ended,
        @Nullable ContainerExit exit,
        boolean watched,
        @Nullable Double throttledRatio,
        @Nullable Double contentionRatio,
        @Nullable Growth memory,
        List<Lifecycle.Probe> probes) {

    public boolean wasThrottled() {
        return throttledRatio != null && throttledRatio >= 0.5;
    }
}
