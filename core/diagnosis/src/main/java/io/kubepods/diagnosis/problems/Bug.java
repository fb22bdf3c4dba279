package io.kubepods.diagnosis.problems;

import io.kubepods.measure.Failures;

/**
 * What a check or another step of the diagnosis has thrown.
 *
 * @param step the id of a check, or the words for another step
 */
public record Bug(String step, Throwable cause) {
    /** Wraps the exception, or throws it again if it is {@linkplain Failures#throwIfFatal fatal}. */
    public static Bug caught(String step, Throwable cause) {
        Failures.throwIfFatal(cause);
        return new Bug(step, cause);
    }

    /** Returns the entry that a report lists under "Not checked". */
    public String notChecked() {
        return step + " (please report this bug: " + cause.getClass().getSimpleName() + ")";
    }
}
