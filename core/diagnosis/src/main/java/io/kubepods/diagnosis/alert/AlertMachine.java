package io.kubepods.diagnosis.alert;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The state machine of one alert. {@link OpenAlerts} updates it, and decides whether it opens. */
sealed interface AlertMachine permits LastingAlert, TerminationAlert {
    AlertKey key();

    boolean isOpen();

    /** Returns true if the alert has met its trigger, but is not open yet. */
    boolean isDue();

    /** Returns the severity of the harm that would open the alert; 0 if there is none. */
    int severity();

    /** Opens the alert. Call only if it {@link #isDue}. */
    void open();

    /** True if the other alert, which is open or due, makes this one needless. */
    boolean isExplainedBy(AlertMachine other);

    /** Keeps a due alert closed. Call instead of {@link #open} if another alert explains this one. */
    void suppress();

    /** Returns the labels and values for a scrape. Call only if the alert {@link #isOpen}. */
    OpenAlert series();

    /** Returns the alert for a report; null if it is neither open nor waiting to open. */
    @Nullable
    AlertStatus status();

    /** Moves the alert's times by a jump of the wall clock. */
    void moveBy(Duration step);

    SavedAlert save();
}
