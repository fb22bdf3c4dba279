package io.kubepods.procfs;

import org.jspecify.annotations.Nullable;

/** A language runtime that reads the cgroup's limits when it starts, and uses CPU and memory accordingly. */
public enum AdaptiveRuntime {
    JVM("The JVM sizes its heap, its threads and its garbage collector by the limits, unless options set them"),
    NODE("Node.js sizes its heap by the memory limit, unless --max-old-space-size sets it");

    private final String behaviour;

    AdaptiveRuntime(String behaviour) {
        this.behaviour = behaviour;
    }

    /** Recognises the runtime by the process's name; null for others. Its program is not read, because a container's files may block. */
    public static @Nullable AdaptiveRuntime of(@Nullable InitProcess process) {
        if (process == null) {
            return null;
        }
        return switch (process.command()) {
            case "java" -> JVM;
            case "node" -> NODE;
            default -> null;
        };
    }

    public String sentence() {
        return behaviour + ": its need may change with a new limit, so look again after a day.";
    }
}
