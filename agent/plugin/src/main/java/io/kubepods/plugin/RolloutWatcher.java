package io.kubepods.plugin;

import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.check.workload.Revision;
import io.kubepods.plugin.fetch.RolloutCollector;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Follows a rollout for {@code explain --wait}, and prints its progress to stderr. */
record RolloutWatcher(RolloutCollector collector, Terminal terminal, Sleeper sleeper) {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    /**
     * Polls until the rollout has passed or failed, and returns that result, the gate. At the timeout, returns the gate
     * as it is, usually WAITING. An outage of the API server is an error only at the start and at the timeout.
     */
    Gate await(Target target, Duration timeout) throws IOException, InterruptedException {
        Instant deadline = now().plus(timeout);
        Gate previous = Gate.of(collector.collect(target));
        Revision followed = null;
        printIfWaiting(previous);
        while (true) {
            sleeper.sleep(INTERVAL.toMillis());
            try {
                Snapshot snapshot = collector.collect(target);
                Revision current = snapshot.rollout().current().orElse(followed);
                if (followed != null && current != null && current.number() > followed.number()) {
                    return new Gate(
                            Gate.State.FAILED, followed + " was replaced by " + current + " before it was healthy");
                }
                // A paused rollout's change gets its revision only when the rollout is resumed.
                followed = snapshot.rollout().isPaused() ? null : current;

                Gate gate = Gate.of(snapshot);
                // A result must be seen twice, because the API server's cache may have lacked the last change.
                boolean isConfirmed = gate.state() != Gate.State.WAITING && gate.state() == previous.state();
                if (isConfirmed || now().isAfter(deadline)) {
                    return gate;
                }
                if (!gate.equals(previous)) {
                    printIfWaiting(gate);
                }
                previous = gate;
            } catch (IOException e) {
                if (now().isAfter(deadline)) {
                    throw e;
                }
                Gate outage = new Gate(Gate.State.WAITING, "the API server gives no answer");
                if (!outage.equals(previous)) {
                    terminal.error("Waiting: " + e.getMessage());
                }
                previous = outage;
            }
        }
    }

    /** Prints the last line, and returns the exit code. */
    int finish(Gate gate) {
        return switch (gate.state()) {
            case PASSED -> finish("Passed", gate, 0);
            case FAILED -> finish("Failed", gate, 3);
            case WAITING -> finish("Timed out", gate, 4);
        };
    }

    private int finish(String outcome, Gate gate, int code) {
        terminal.error(outcome + ": " + gate.reason() + ".");
        return code;
    }

    private void printIfWaiting(Gate gate) {
        if (gate.state() == Gate.State.WAITING) {
            terminal.error("Waiting: " + gate.reason() + ".");
        }
    }

    private Instant now() {
        return collector.clock().instant();
    }
}
