package io.kubepods.measure.audit;

/**
 * The files that enforce a pod's spec. The kubelet and the container runtime write them when a pod or container is created or resized
 * in place, and never check them again.
 */
public enum EnforcedFile {
    CPU_MAX("cpu.max"),
    CPU_WEIGHT("cpu.weight"),
    MEMORY_MAX("memory.max"),
    MEMORY_HIGH("memory.high"),
    MEMORY_LOW("memory.low"),
    MEMORY_MIN("memory.min"),
    MEMORY_SWAP_MAX("memory.swap.max"),
    MEMORY_OOM_GROUP("memory.oom.group"),
    /** The file of the container's first process. */
    OOM_SCORE_ADJ("oom_score_adj");

    private final String fileName;

    EnforcedFile(String fileName) {
        this.fileName = fileName;
    }

    public String fileName() {
        return fileName;
    }

    @Override
    public String toString() {
        return fileName;
    }
}
