package io.kubepods.model.kubelet;

/** The part of the spec that decides a pod's memory limit. */
public enum PodMemoryLimit {
    POD_LEVEL,
    SUM_OF_CONTAINERS,
    UNKNOWN;

    public static PodMemoryLimit of(PodSpec spec) {
        if (spec.podLevel().limits().hasMemory()) {
            return POD_LEVEL;
        }
        return spec.isKnown() ? SUM_OF_CONTAINERS : UNKNOWN;
    }

    /** Returns the setting's name for users. It is in core because the state file stores it as {@code limitSource}. */
    public String setting() {
        return switch (this) {
            case POD_LEVEL -> "spec.resources.limits.memory";
            case SUM_OF_CONTAINERS -> "the containers' limits.memory, whose sum it is";
            case UNKNOWN -> "the pod's memory limit";
        };
    }
}
