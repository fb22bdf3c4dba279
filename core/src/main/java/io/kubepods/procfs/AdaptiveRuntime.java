package io.kubepods.procfs;

import org.jspecify.annotations.Nullable;

/** A language runtime that reads the cgroup's limits when it starts, and uses CPU and memory accordingly. */
public enum AdaptiveRuntime {
    JVM,
    NODE;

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
}
