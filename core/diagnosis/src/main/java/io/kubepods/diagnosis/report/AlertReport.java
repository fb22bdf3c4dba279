package io.kubepods.diagnosis.report;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An open alert, or the reason why a warning has none.
 *
 * @param alert the label {@code alert} of {@code kubepods_alert}; null for a problem that never alerts
 * @param name the name of the alerting rule, such as KubepodsOom
 * @param state {@link #OPEN}, {@link #PENDING} or {@link #NONE}
 * @param pod null for an alert of the node. The namespace is then that of the workload that causes it, if any
 * @param limit as in the alert's labels, like {@code setting} and {@code culprit}
 * @param recommended today's value for the setting
 * @param last when the problem or termination last happened
 */
public record AlertReport(
        @Nullable String alert,
        @Nullable String name,
        String state,
        @Nullable String namespace,
        @Nullable String pod,
        @Nullable String container,
        @Nullable String problem,
        @Nullable String limit,
        @Nullable String setting,
        @Nullable String recommended,
        @Nullable String culprit,
        @Nullable Instant last,
        String sentence)
        implements PodName {
    public static final String OPEN = "open";

    /** The state of an alert that opens if its problem continues. */
    public static final String PENDING = "pending";

    public static final String NONE = "none";

    public boolean isOpen() {
        return OPEN.equals(state);
    }
}
