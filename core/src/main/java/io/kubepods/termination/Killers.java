package io.kubepods.termination;

import io.kubepods.oom.OomHistory;
import io.kubepods.measure.host.OomHandlers;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides whether a {@link Killer} has ended a container. */
record Killers(NodeModel model, OomHandlers handlers, Observations observations, WallClock clock) {
    /** A node that is short of memory takes long to end a process and to note the time. */
    private static final Duration KILL_TO_EXIT = Duration.ofSeconds(30);

    /** The status has whole seconds. */
    private static final Duration INEXACT = Duration.ofSeconds(2);

    /** An end that the status never shows has the time of the last tick that saw the cgroup. */
    private static final Duration LONGEST_TICK = Duration.ofSeconds(10);

    /** Returns null if nothing points to one. */
    @Nullable
    Killer find(Examiner.Exit exit, TerminationCause cause, Instant time, OomHistory ooms) {
        String uid = exit.pod().uid();
        Instant startedAt = exit.container().startedAt();
        Instant earliest = time.minus(KILL_TO_EXIT);
        Instant from = startedAt != null && startedAt.isAfter(earliest) ? startedAt : earliest;
        boolean isLost = exit.status().isLost();
        if (exit.status().code() == ContainerExit.SIGKILL || isLost) {
            if (ooms.hasTalosKilled(uid, from, time.plus(isLost ? LONGEST_TICK : INEXACT))) {
                return new Killer(Killer.TALOS, true);
            }
            observations.cgroupsOf(uid, exit.id()).forEach(handlers::readMark);
            if (handlers.hasOomdKilled(exit.id())) {
                return new Killer(Killer.SYSTEMD_OOMD, true);
            }
            if (!isLost && isTalos() && !ooms.hasLog() && clock.wasRunning(time) && hasLostSandbox(exit, time)) {
                return new Killer(Killer.TALOS, false);
            }
        }
        if (exit.status().mayBeRequested()
                && exit.status().code() != 0
                && handlers.mayEarlyoomHaveKilled(clock.nanos(time))) {
            return new Killer(Killer.EARLYOOM, false);
        }
        boolean looksAskedToEnd = cause != TerminationCause.ERROR && cause != TerminationCause.UNKNOWN;
        return looksAskedToEnd && observations.wasOutsidePod(uid, exit.id())
                ? new Killer(Killer.CGROUP_DRIVERS, false)
                : null;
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
