package io.kubepods.procfs;

import org.jspecify.annotations.Nullable;

/** A runtime or program that reads the cgroup's limits when it starts, and uses CPU and memory accordingly. */
public enum AdaptiveRuntime {
    JVM,
    NODE,
    DOTNET,
    DATABASE,
    /** Any program that gets its memory limit in an environment variable. */
    ENVIRONMENT,
    /** It may be any of them, because the agent cannot see the processes. */
    HIDDEN;

    /** Recognises the runtime by the name of a process or thread; null for others. Threads keep their names under any launcher. */
    static @Nullable AdaptiveRuntime of(String name) {
        return switch (name) {
            case "java", "VM Thread", "JIT Sampler" -> JVM;
            case "node", "nodejs", "node-MainThread", "V8Worker", "node-V8Worker" -> NODE;
            case "dotnet", ".NET Finalizer" -> DOTNET;
            case "mongod", "clickhouse", "clickhouse-serv", "clckhouse-watch" -> DATABASE;
            default ->
                name.endsWith(".js") || name.endsWith(".mjs") || name.endsWith(".cjs") ? NODE : null; // #!/usr/bin/node
        };
    }
}
