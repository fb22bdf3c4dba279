package io.kubepods.termination;

import io.kubepods.measure.host.OomHandlers;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.oom.incident.OomHistory;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides whether a {@link Killer}, such as systemd-oomd, has terminated a container. */
record Killers(NodeModel model, OomHandlers handlers, Observations observations, WallClock clock) {
    /** The longest time from a kill to its exit. A node that is short of memory is slow to complete and note it. */
    private static final Duration KILL_TO_EXIT = Duration.ofSeconds(30);

    /** The tolerance for the time of an exit. The status has whole seconds. */
    private static final Duration INEXACT = Duration.ofSeconds(2);

    /** The tolerance for an exit that the status never shows. It has the time of the last tick that saw the cgroup. */
    private static final Duration LONGEST_TICK = Duration.ofSeconds(10);

    /** Returns what has terminated the container; null if nothing points to a killer. */
    @Nullable
    Killer find(Examiner.Exit exit, TerminationCause cause, Instant time, OomHistory ooms) {
        ContainerExit status = exit.status();
        boolean mayBeSigkill = status.code() == ContainerExit.SIGKILL || status.isLost();
        Killer oomHandler = mayBeSigkill ? findTalosOrOomd(exit, time, ooms) : null;
        if (oomHandler != null) {
            return oomHandler;
        }
        boolean hasGotSignal = status.mayBeRequested() && status.code() != 0;
        if (hasGotSignal && handlers.mayEarlyoomHaveKilled(clock.nanos(time))) {
            return new Killer(Killer.EARLYOOM, /* isProven= */ false);
        }
        boolean looksRequested = cause != TerminationCause.ERROR && cause != TerminationCause.UNKNOWN;
        return looksRequested && observations.wasOutsidePod(exit.pod().uid(), exit.id())
                ? new Killer(Killer.CGROUP_DRIVERS, /* isProven= */ false)
                : null;
    }

    private @Nullable Killer findTalosOrOomd(Examiner.Exit exit, Instant time, OomHistory ooms) {
        String uid = exit.pod().uid();
        Instant startedAt = exit.container().startedAt();
        Instant earliest = time.minus(KILL_TO_EXIT);
        Instant from = startedAt != null && startedAt.isAfter(earliest) ? startedAt : earliest;
        boolean isLost = exit.status().isLost();
        if (ooms.hasTalosKilled(uid, from, time.plus(isLost ? LONGEST_TICK : INEXACT))) {
            return new Killer(Killer.TALOS, /* isProven= */ true);
        }
        observations.cgroupsOf(uid, exit.id()).forEach(handlers::readMark);
        if (handlers.hasOomdKilled(exit.id())) {
            return new Killer(Killer.SYSTEMD_OOMD, /* isProven= */ true);
        }
        // Without the kernel log, the only hint at Talos is that the sandbox was lost too.
        if (!isLost && isTalos() && !ooms.hasLog() && clock.wasRunning(time) && hasLostSandbox(exit, time)) {
            return new Killer(Killer.TALOS, /* isProven= */ false);
        }
        return null;
    }

    private boolean isTalos() {
        return model.node().kernel().endsWith("-talos");
    }

    private static boolean hasLostSandbox(Examiner.Exit exit, Instant time) {
        Lifecycle.Sandbox sandbox = exit.pod().lifecycle().sandbox();
        return sandbox != null
                && !sandbox.since().isBefore(time)
                && !exit.pod().info().hasEnded();
    }
}
