package io.kubepods.diagnosis.problems;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reason to send a message to a person. The names are values of the label {@code alert}, and are stored in the state file. */
public enum Alert {
    OOM,
    OOM_LOOP,
    NODE_OOM_VICTIM,
    EVICTED,
    POD_DOWN,
    RESTARTS_WHILE_THROTTLED,
    THROTTLED,
    CPU_CONTENTION,
    RECLAIMING,
    MEMORY_GROWS,
    MEMORY_NEAR_LIMIT,
    /** For the problems of a pod that have no alert of their own. */
    PROBLEM,
    NODE_OOM,
    NODE_NEAR_EVICTION,
    NODE_CPU_CONTENTION,
    NODE_MEMORY_STALL,
    OOM_IN_UNKNOWN_POD,
    AGENT_IMPAIRED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the alert's rule, which people see in their messages: KubepodsOomLoop. */
    public String ruleName() {
        return "Kubepods"
                + switch (this) {
                    case EVICTED -> "PodEvicted";
                    case THROTTLED -> "ThrottledTooLong";
                    default ->
                        Stream.of(name().split("_"))
                                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining());
                };
    }

    /** Returns true if the problems of several waiting pods open one common alert, which names their cause. */
    public boolean joinsVictims() {
        return this == NODE_CPU_CONTENTION || this == NODE_MEMORY_STALL;
    }

    /** Returns true if this alert warns of harm that has not happened yet. */
    public boolean isRisk() {
        return this == MEMORY_NEAR_LIMIT || this == MEMORY_GROWS;
    }

    /** Returns true if only the pod's status shows whether the harm behind this alert goes on. */
    public boolean needsStatus() {
        return this == POD_DOWN || this == RESTARTS_WHILE_THROTTLED;
    }

    /** True if this alert says more than the other one, which then does not open for the same pod. */
    public boolean explains(Alert other) {
        return switch (this) {
            case OOM_LOOP -> other == OOM || other == POD_DOWN || OOM.explains(other);
            case OOM -> other == MEMORY_GROWS || other == MEMORY_NEAR_LIMIT;
            case MEMORY_GROWS, RECLAIMING -> other == MEMORY_NEAR_LIMIT;
            case POD_DOWN -> other == RESTARTS_WHILE_THROTTLED || other == THROTTLED;
            case RESTARTS_WHILE_THROTTLED -> other == THROTTLED;
            default -> false;
        };
    }
}
