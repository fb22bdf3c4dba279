package io.kubepods.model.kubelet;

/** The part of the spec that decides a pod's memory limit. */
public enum PodMemoryLimit {
    POD_LEVEL,
    SUM_OF_CONTAINERS,
    UNKNOWN;

    public static PodMemoryLimit of(PodSpec spec) {
        return spec.podLevel().limits().hasMemory() ? POD_LEVEL : spec.isKnown() ? SUM_OF_CONTAINERS : UNKNOWN;
    }

    /** These words are in core because the state file stores them, as an incident's {@code limitSource}. */
    public String setting() {
        return switch (this) {
            case POD_LEVEL -> "spec.resources.limits.memory";
            case SUM_OF_CONTAINERS -> "the containers' limits.memory, whose sum it is";
            case UNKNOWN -> "the pod's memory limit";
        };
    }
}
