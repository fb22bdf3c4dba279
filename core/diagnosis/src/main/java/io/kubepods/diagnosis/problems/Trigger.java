package io.kubepods.diagnosis.problems;

import io.kubepods.termination.Termination;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * When a kind of problem opens an alert.
 *
 * @param duration how long the problem must have lasted. For terminations, the time between the first and the latest one
 * @param terminations how many terminations there must have been; 0 for a problem that lasts
 * @param counts chooses the terminations that count
 */
public record Trigger(
        Alert alert, int leastSeverity, Duration duration, int terminations, Predicate<Termination> counts) {
    /** Three failures over ten minutes. A shorter loop often ends by itself, as when a program waits for its database. */
    public static final Trigger CRASH_LOOP =
            at(Alert.POD_DOWN, 3).spanning(Duration.ofMinutes(10)).fromSeverity(Problem.CRITICAL);

    public static final Trigger STAYS_DOWN = afterMinutes(Alert.POD_DOWN, 15).fromSeverity(Problem.CRITICAL);

    /** Returns a trigger that opens the alert once the problem has been a warning for this many minutes. */
    public static Trigger afterMinutes(Alert alert, int minutes) {
        return new Trigger(alert, Problem.WARNING, Duration.ofMinutes(minutes), 0, _ -> true);
    }

    /** Returns a trigger that opens the alert at the termination with this number, counted from 1. */
    public static Trigger at(Alert alert, int termination) {
        return new Trigger(alert, Problem.WARNING, Duration.ZERO, termination, _ -> true);
    }

    public Trigger fromSeverity(int severity) {
        return new Trigger(alert, severity, duration, terminations, counts);
    }

    public Trigger spanning(Duration span) {
        return new Trigger(alert, leastSeverity, span, terminations, counts);
    }

    public Trigger onlyIf(Predicate<Termination> condition) {
        return new Trigger(alert, leastSeverity, duration, terminations, condition);
    }

    public boolean countsTerminations() {
        return terminations > 0;
    }
}
