package io.kubepods.diagnosis.problems;

import io.kubepods.measure.Failures;

/**
 * What a check or another step of the diagnosis has thrown.
 *
 * @param step the id of a check, or the words for another step
 */
public record Bug(String step, Throwable cause) {
    /** Throws a {@linkplain Failures#throwIfFatal fatal} cause again. */
    public static Bug caught(String step, Throwable cause) {
        Failures.throwIfFatal(cause);
        return new Bug(step, cause);
    }

    /** The entry under "Not checked". */
    public String notChecked() {
        return step + " (please report this bug: " + cause.getClass().getSimpleName() + ")";
    }
}
