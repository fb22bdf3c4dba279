package io.kubepods.termination;

import io.kubepods.measure.history.Growth;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about the termination of one instance of a container. Null means unknown.
 *
 * @param ended false after an OOM kill, until the status shows that the container has not survived it
 * @param watched true if the agent was running then, and so would have seen an OOM kill
 * @param throttledRatio the share of throttled CPU periods in its last 30 seconds
 * @param overloaded true if it was overloaded at a CPU limit just before; otherwise null
 * @param contentionRatio the share of its last minute in which it waited for CPUs that others used
 * @param probes the probes whose failure can have terminated it, the likeliest first
 * @param stoppedFor why the kubelet has stopped it: {@link #SANDBOX} or {@link #POST_START_HOOK}; or {@link #NODE_RESTART}
 * @param gracePeriodSeconds the grace period of its pod's deletion, if it was killed because it ran longer
 * @param earlierOomKills the number of OOM kills while no agent ran, if one has terminated it or may have
 * @param killer what else on the node has terminated it; null also if nothing points to a killer
 */
public record TerminatedContainer(
        String container,
        String containerId,
        @Nullable Instant startedAt,
        boolean ended,
        @Nullable ContainerExit exit,
        boolean watched,
        @Nullable Double throttledRatio,
        @Nullable Boolean overloaded,
        @Nullable Double contentionRatio,
        @Nullable Growth memory,
        List<Lifecycle.Probe> probes,
        @Nullable String stoppedFor,
        @Nullable Long gracePeriodSeconds,
        @Nullable Long earlierOomKills,
        @Nullable Killer killer) {
    /** A value of {@code stoppedFor}: the pod's sandbox had terminated or lost its address. */
    public static final String SANDBOX = "sandbox";

    /** A value of {@code stoppedFor}: the container's postStart hook has failed. */
    public static final String POST_START_HOOK = "post_start_hook";

    /** A value of {@code stoppedFor}: the container was still running when its node went down. */
    public static final String NODE_RESTART = "node_restart";

    /** Returns the facts of a termination of which only the pod's status is known. */
    public static TerminatedContainer ofStatus(String id, Pod.Container status, @Nullable String stoppedFor) {
        return builder(status.name(), id)
                .status(status.startedAt(), /* ended= */ true, status.exit())
                .stoppedFor(stoppedFor)
                .build();
    }

    public TerminatedContainer withoutProbes() {
        return new TerminatedContainer(
                container,
                containerId,
                startedAt,
                ended,
                exit,
                watched,
                throttledRatio,
                overloaded,
                contentionRatio,
                memory,
                List.of(),
                stoppedFor,
                gracePeriodSeconds,
                earlierOomKills,
                killer);
    }

    /** Returns true if the container was throttled in at least half of the periods. */
    public boolean wasThrottled() {
        return throttledRatio != null && throttledRatio >= 0.5;
    }

    /** Returns true if the container was overloaded, or throttled in most periods. */
    public boolean lackedCpu() {
        return overloaded != null || wasThrottled();
    }

    static Builder builder(String container, String containerId) {
        return new Builder(container, containerId);
    }

    static final class Builder {
        private final String container;
        private final String containerId;
        private @Nullable Instant startedAt;
        private boolean ended;
        private @Nullable ContainerExit exit;
        private boolean watched;
        private @Nullable Double throttledRatio;
        private @Nullable Boolean overloaded;
        private @Nullable Double contentionRatio;
        private @Nullable Growth memory;
        private List<Lifecycle.Probe> probes = List.of();
        private @Nullable String stoppedFor;
        private @Nullable Long gracePeriodSeconds;
        private @Nullable Long earlierOomKills;
        private @Nullable Killer killer;

        private Builder(String container, String containerId) {
            this.container = container;
            this.containerId = containerId;
        }

        Builder status(@Nullable Instant startedAt, boolean ended, @Nullable ContainerExit exit) {
            this.startedAt = startedAt;
            this.ended = ended;
            this.exit = exit;
            return this;
        }

        Builder watched(boolean value) {
            watched = value;
            return this;
        }

        Builder measured(Measurements.Cpu cpu, @Nullable Growth memory) {
            throttledRatio = cpu.throttled();
            overloaded = cpu.isAtLimit() ? true : null;
            contentionRatio = cpu.contention();
            this.memory = memory;
            return this;
        }

        Builder probes(List<Lifecycle.Probe> value) {
            probes = value;
            return this;
        }

        Builder stoppedFor(@Nullable String value) {
            stoppedFor = value;
            return this;
        }

        Builder gracePeriodSeconds(@Nullable Long value) {
            gracePeriodSeconds = value;
            return this;
        }

        Builder earlierOomKills(@Nullable Long value) {
            earlierOomKills = value;
            return this;
        }

        Builder killer(@Nullable Killer value) {
            killer = value;
            return this;
        }

        TerminatedContainer build() {
            return new TerminatedContainer(
                    container,
                    containerId,
                    startedAt,
                    ended,
                    exit,
                    watched,
                    throttledRatio,
                    overloaded,
                    contentionRatio,
                    memory,
                    probes,
                    stoppedFor,
                    gracePeriodSeconds,
                    earlierOomKills,
                    killer);
        }
    }
}
