package io.kubepods.diagnosis;

/**
 * What a check or another step of the diagnosis has thrown. Every guard passes it to {@link #caught}, so all survive the same failures.
 *
 * @param step the id of a check, or the words for another step
 */
public record Bug(String step, Throwable cause) {
    /** Throws an {@link OutOfMemoryError} again, because only a restart cures that. A stack overflow or a broken class costs only its step. */
    public static Bug caught(String step, Throwable cause) {
        if (cause instanceof OutOfMemoryError fatal) {
            throw fatal;
        }
        return new Bug(step, cause);
    }

    /** The entry under "Not checked". */
    public String notChecked() {
        return step + " (please report this bug: " + cause.getClass().getSimpleName() + ")";
    }
}
