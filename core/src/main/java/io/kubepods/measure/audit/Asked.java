package io.kubepods.measure.audit;

import io.kubepods.model.kubelet.Quantities;

/**
 * The setting that decides the content of a file.
 *
 * @param amount thousandths of a core, or bytes; {@link Quantities#ABSENT} if it is not set
 */
public record Asked(Setting setting, long amount, Owner owner) {
    public enum Setting {
        CPU_REQUEST,
        CPU_LIMIT,
        MEMORY_REQUEST,
        MEMORY_LIMIT,
        ALLOCATABLE_CPU,
        ALLOCATABLE_MEMORY,
        UNRESERVED_MEMORY
    }

    /** Whose setting it is: that of the file's cgroup, of its pod, or the sum of its containers or of its pods. */
    public enum Owner {
        SELF,
        POD,
        CONTAINERS,
        PODS
    }

    Asked(Setting setting, long amount) {
        this(setting, amount, Owner.SELF);
    }

    static Asked missing(Setting setting) {
        return new Asked(setting, Quantities.ABSENT);
    }
}
