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

    /** Returns a gate that still waits if the time is over. An outage of the API server is an error only at the start and at the timeout. */
    Gate await(Target target, Duration timeout) throws IOException, InterruptedException {
        Instant deadline = now().plus(timeout);
        Gate last = Gate.of(collector.collect(target));

        Revision followed = null;
        show(last);
        while (true) {
            sleeper.sleep(INTERVAL.toMillis());
            try {
                Snapshot snapshot = collector.collect(target);
                Revision current = snapshot.rollout().current().orElse(followed);
                if (followed != null && current != null && current.number() > followed.number()) {
                    return new Gate(
                            Gate.State.FAILED, followed + " was replaced by " + current + " before it was healthy");
                }
                followed =
                        snapshot.rollout().isPaused() ? null : current; // its change gets a revision when it is resumed

                Gate gate = Gate.of(snapshot);
                // A verdict counts the second time, because the API server's cache may not have had the last change
                // yet.
                if ((gate.state() != Gate.State.WAITING && gate.state() == last.state()) || now().isAfter(deadline)) {
                    return gate;
                }
                if (!gate.equals(last)) {
                    show(gate);
                }
                last = gate;

            } catch (IOException e) {
                if (now().isAfter(deadline)) {
                    throw e;
                }
                Gate away = new Gate(Gate.State.WAITING, "the API server gives no answer");
                if (!away.equals(last)) {
                    terminal.error("Waiting: " + e.getMessage());
                }
                last = away;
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

    private void show(Gate gate) {
        if (gate.state() == Gate.State.WAITING) {
            terminal.error("Waiting: " + gate.reason() + ".");
        }
    }

    private Instant now() {
        return collector.clock().instant();
    }
}
