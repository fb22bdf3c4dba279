package io.kubepods.procfs;

import org.jspecify.annotations.Nullable;

/** A language runtime that reads the cgroup's limits when it starts, and uses CPU and memory accordingly. */
public enum AdaptiveRuntime {
    JVM,
    NODE,
    DOTNET,
    /** It may be any of them, because the agent cannot see the processes. */
    HIDDEN;

    /** Recognises the runtime by the name of a process or thread; null for others. Threads keep their names under any launcher. */
    static @Nullable AdaptiveRuntime of(String name) {
        return switch (name) {
            case "java", "VM Thread", "JIT Sampler" -> JVM;
            case "node", "nodejs", "node-MainThread", "V8Worker", "node-V8Worker" -> NODE;
            case "dotnet", ".NET Finalizer" -> DOTNET;
            default -> null;
        };
    }
}
