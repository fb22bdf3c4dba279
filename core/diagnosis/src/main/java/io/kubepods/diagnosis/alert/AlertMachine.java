package io.kubepods.diagnosis.alert;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What {@link OpenAlerts} needs of both state machines. */
sealed interface AlertMachine permits LastingAlert, TerminationAlert {
    AlertKey key();

    boolean isOpen();

    /** True if it is not open, but has met its trigger. */
    boolean isDue();

    /** The severity of its latest harm. */
    int severity();

    /** Call only if it {@link #isDue}. */
    void open();

    /** True if the other alert, which is open or due, makes this one needless. */
    boolean isExplainedBy(AlertMachine other);

    /** Call instead of {@link #open} if another alert explains it. */
    void suppress();

    /** Call only if it {@link #isOpen}. */
    OpenAlert series();

    /** Returns null if there is nothing to show. */
    @Nullable
    AlertStatus status();

    /** Moves its times after a step of the wall clock. */
    void moveBy(Duration step);

    SavedAlert save();
}
