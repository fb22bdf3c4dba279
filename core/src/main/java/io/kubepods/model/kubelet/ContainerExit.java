package io.kubepods.model.kubelet;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How one run of a container terminated, according to the pod's status ({@code terminated}).
 *
 * @param code 128 plus the signal's number if a signal ended it. A program can also exit with such a code by itself.
 * @param reason from the container runtime: Completed, Error, OOMKilled, StartError, …; "" if there is none
 * @param finishedAt rounded down to a second; null if unknown
 * @param ruleAction the action of the restart rule for this code: Restart or {@link #RESTART_ALL}; null without a rule
 */
public record ContainerExit(
        int code,
        String reason,
        @Nullable Instant finishedAt,
        @Nullable String ruleAction) {
    public static final int SIGKILL = 128 + 9;
    public static final int SIGTERM = 128 + 15;

    public static final String RESTART_ALL = "RestartAllContainers";
    /** The reason for a container that the kubelet has removed to restart all. Its exit code is made up. */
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

    /** Returns true if the runtime reports an OOM kill. It does so for any process, even one killed long before. */
    public boolean isOomKilled() {
        return reason.equals("OOMKilled");
    }

    /** True if the kubelet or the runtime lost the container and made the code up, as after a restart of the node. */
    public boolean isLost() {
        return reason.equals("ContainerStatusUnknown") || reason.equals("Unknown");
    }

    /**
     * Returns true if a reboot may have terminated the container. After a boot, containerd and Docker give 255 to the
     * containers that were running, with the time at which they notice.
     */
    public boolean mayBeOfBoot() {
        return code == 255 || isLost();
    }
}
