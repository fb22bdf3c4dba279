package io.kubepods.model.kubelet;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How an instance of a container ended, according to the pod's status ({@code terminated}).
 *
 * @param code 128 plus the signal's number if a signal ended it. A program can also exit with such a code by itself.
 * @param reason from the container runtime: Completed, Error, OOMKilled, StartError, …; "" if there is none
 * @param finishedAt rounded down to a second; null if unknown
 * @param ruleAction of the container's restart rule for this code: Restart or {@link #RESTART_ALL}; null if none matches
 */
public record ContainerExit(
        int code,
        String reason,
        @Nullable Instant finishedAt,
        @Nullable String ruleAction) {
    public static final int SIGKILL = 128 + 9;
    public static final int SIGTERM = 128 + 15;

    public static final String RESTART_ALL = "RestartAllContainers";
    /** The kubelet's reason for a container that it has removed to restart all. It makes the code up. */
    public static final String RESET = "RestartingAllContainers";

    public ContainerExit(int code, String reason, @Nullable Instant finishedAt) {
        this(code, reason, finishedAt, null);
    }

    /** True for the usual codes of a container that was told to stop. */
    public boolean mayBeRequested() {
        return code == 0 || code == SIGKILL || code == SIGTERM;
    }

    /** True if the runtime could not start the command. */
    public boolean isStartError() {
        return reason.equals("StartError") || reason.equals("ContainerCannotRun");
    }

    /** The runtime says so if any process of the container was OOM-killed, even long before the container ended. */
    public boolean isOomKilled() {
        return reason.equals("OOMKilled");
    }

    /** True if the kubelet or the runtime lost the container and made the code up, as after a restart of the node. */
    public boolean isLost() {
        return reason.equals("ContainerStatusUnknown") || reason.equals("Unknown");
    }

    /** After a boot, containerd and Docker give 255 to the containers that were running, with the time at which they notice. */
    public boolean mayBeOfBoot() {
        return code == 255 || isLost();
    }
}
