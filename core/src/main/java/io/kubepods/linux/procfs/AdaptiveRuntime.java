package io.kubepods.linux.procfs;

import org.jspecify.annotations.Nullable;

/** A runtime or program that reads the cgroup's limits when it starts, and uses CPU and memory accordingly. */
public enum AdaptiveRuntime {
    JVM,
    NODE,
    DOTNET,
    DATABASE,
    /** A program that receives or forwards telemetry. */
    COLLECTOR,
    /** Any program that gets its memory limit in an environment variable. */
    ENVIRONMENT,
    /** Any runtime is possible, because the agent cannot see the processes. */
    HIDDEN;

    /**
     * Recognises the runtime by the name of a process or thread; null for others. Threads keep their names under any launcher. The kernel cuts
     * a name after 15 characters.
     */
    static @Nullable AdaptiveRuntime of(String name) {
        // The programs in the images of VictoriaMetrics have this suffix.
        String program = name.endsWith("-prod") ? name.substring(0, name.length() - "-prod".length()) : name;
        return switch (program) {
            case "java", "VM Thread", "JIT Sampler" -> JVM;
            case "node", "nodejs", "node-MainThread", "V8Worker", "node-V8Worker" -> NODE;
            case "dotnet", ".NET Finalizer" -> DOTNET;
            case "mongod", "clickhouse", "clickhouse-serv", "clckhouse-watch" -> DATABASE;
            // lib/memory of VictoriaMetrics gives 60 % of the limit to caches. Queries must fit into a share of it.
            case "victoria-metric", "victoria-logs", "victoria-logs-p", "victoria-traces" -> DATABASE;
            case "vmstorage", "vmselect" -> DATABASE;
            case "vminsert", "vmagent", "vlagent" -> COLLECTOR;
            // pkg/util/cgroups of CockroachDB, pkg/util/memory of TiDB, SysQuota of TiKV
            case "cockroach", "tidb-server", "tikv-server" -> DATABASE;
            // resource.cc of Seastar, dfly_main.cc of Dragonfly, cmd/handler-api.go of MinIO
            case "scylla", "redpanda", "dragonfly", "minio" -> DATABASE;
            default -> ofPrefixOrSuffix(name);
        };
    }

    /**
     * Returns true if a process with this name belongs to this runtime. For Node.js that includes MainThread, its name
     * in version 24. Other programs use that name too, so {@link #of} does not accept it.
     */
    boolean isProcess(String name) {
        return of(name) == this || (this == NODE && name.equals("MainThread"));
    }

    private static @Nullable AdaptiveRuntime ofPrefixOrSuffix(String name) {
        if (name.startsWith("otelcol")) { // its memory_limiter refuses data above a share of the limit
            return COLLECTOR;
        }
        // With #!/usr/bin/node, the process has the script's name. A script without such an ending is missed.
        return name.endsWith(".js") || name.endsWith(".mjs") || name.endsWith(".cjs") ? NODE : null;
    }
}
