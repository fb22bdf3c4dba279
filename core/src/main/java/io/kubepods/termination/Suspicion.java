package io.kubepods.termination;

import org.jspecify.annotations.Nullable;

/** A likely reason for a termination that the facts do not prove. Only Events say that a probe has failed, and the agent may not read them. */
public enum Suspicion {
    PROBE_WHILE_THROTTLED,
    PROBE_WHILE_CROWDED_OUT,
    PROBE,
    /** Neither the status nor the cgroup shows who sent a signal, or whether there was one. */
    SIGNAL_OR_OWN_EXIT,
    VICTIM_GREW,
    VICTIM_AND_OTHERS_GREW,
    OTHERS_GREW;

    /** Returns null if there is none. */
    public static @Nullable Suspicion of(Termination end) {
        Shortage shortage = end.shortage();
        if (shortage != null && !shortage.suspects().isEmpty()) {
            if (shortage.suspects().get(0).equals(shortage.victim())) {
                return shortage.hasClearSuspect() ? VICTIM_GREW : VICTIM_AND_OTHERS_GREW;
            }
            return shortage.victim() == null ? null : OTHERS_GREW;
        }
        return switch (end.cause()) {
            case KILLED, EXITED, ERROR, UNKNOWN ->
                end.containers().isEmpty() ? null : of(end.containers().get(0), end.cause());
            default -> null;
        };
    }

    /** After a failed probe the kubelet sends SIGTERM, which a program can answer with any exit code. */
    private static @Nullable Suspicion of(EndedContainer container, TerminationCause cause) {
        if (container.probes().isEmpty()) {
            return cause == TerminationCause.KILLED ? SIGNAL_OR_OWN_EXIT : null;
        }
        if (container.wasThrottled()) {
            return PROBE_WHILE_THROTTLED;
        }
        return container.wasCrowdedOut()
                ? PROBE_WHILE_CROWDED_OUT
                : cause == TerminationCause.ERROR || cause == TerminationCause.UNKNOWN ? null : PROBE;
    }
}
