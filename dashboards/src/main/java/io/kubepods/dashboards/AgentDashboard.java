package io.kubepods.dashboards;

import static io.kubepods.dashboards.Query.column;
import static io.kubepods.dashboards.Query.line;

import java.util.List;

/** The state of the agents, and what they cost. */
final class AgentDashboard {
    /** Selects the JVMs of agents. */
    private static final String OF_AGENTS = " and on (cluster, instance, job) kubepods_agent_build_info";

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-agent",
            "kubepods / Agent",
            "The state of the agents: which are missing, which cannot see everything, which are "
                    + "late, and what they cost.",
            "now-3h",
            List.of(Variable.CLUSTER, Variable.NODES),
            List.of(),
            List.of(
                    Panel.stat(
                            "Agents",
                            "short",
                            "Agents that answer scrapes. There should be one for each node.",
                            "count(kubepods_agent_build_info{@})"),
                    Panel.stat(
                                    "Missing",
                                    "short",
                                    "Agents that answered earlier in the selected time range, but do not answer now. If the "
                                            + "label instance is a pod's address, replaced pods count too, for example after an "
                                            + "upgrade. `kubectl get pods -o wide` shows pods that do not run, and Prometheus' target "
                                            + "page shows the error.",
                                    "count(max by (@node) (last_over_time(kubepods_agent_build_info{@}[$__range]))"
                                            + " unless max by (@node) (kubepods_agent_build_info{@}))"
                                            + " or count(kubepods_agent_build_info{@}) * 0")
                            .levels(1, 2),
                    Panel.stat(
                                    "Without names",
                                    "short",
                                    "Agents without a connection to the API server. New pods have no names until it is back. "
                                            + "All other data is complete. The graph of API errors shows the reason. Empty if no API "
                                            + "server is configured.",
                                    "sum(kubepods_agent_pod_watch_up{@} == bool 0)")
                            .levels(1, 5),
                    Panel.stat(
                            "Without the kernel log",
                            "short",
                            "Agents that cannot read /dev/kmsg. They count OOMs and find the cause, but cannot name "
                                    + "the killed process. That needs `privileged: true`.",
                            "sum(kubepods_agent_kmsg_up{@} == bool 0)"),
                    Panel.stat(
                                    "Hidden nodes",
                                    "short",
                                    "Agents that run in a namespace which hides the node. cgroup_namespace: mount the node's "
                                            + "/sys/fs/cgroup. pid_namespace: set hostPID.",
                                    "sum(kubepods_agent_hidden{@})")
                            .levels(1, 2),
                    Panel.stat(
                                    "No kubelet cgroups",
                                    "short",
                                    "Agents that find no kubelet cgroups. If the node has pods, its cgroups are hidden or "
                                            + "have an unknown layout. Please report the output of `find /sys/fs/cgroup -maxdepth 3 "
                                            + "-type d`.",
                                    "sum(kubepods_agent_kubepods_trees{@} == bool 0)")
                            .levels(1, 2),
                    Panel.most(
                            50,
                            Rows.NODES,
                            "Agents",
                            "What each agent sees. Containers that stay without a name belong to a pod that the API "
                                    + "does not know: check the connection to the API server. Unknown directories are a layout "
                                    + "that this version does not know: please report them. An agent at its limit of open "
                                    + "files opens a file for every read: raise the limit.",
                            column("Longest tick", "s", "kubepods_agent_scan_duration_seconds_max{@}"),
                            column("Cgroups", "short", "kubepods_agent_cgroups{@}"),
                            column("Without names", "short", "kubepods_agent_cgroups_unnamed{@}"),
                            column("Unknown", "short", "kubepods_agent_cgroups_unknown{@}"),
                            column("Unknown keys", "short", "sum without (file) (kubepods_agent_unknown_keys{@})"),
                            column("Open files", "short", "kubepods_agent_open_files{@}"),
                            column("Open files limit", "short", "kubepods_agent_open_files_limit{@}"),
                            column("Up for", "s", "process_uptime_seconds{@}" + OF_AGENTS)),
                    Panel.of(
                                    Panel.Kind.TABLE,
                                    "Versions",
                                    "",
                                    "Agents by version and JVM. Several versions for a long time mean that a rollout does "
                                            + "not finish: see `kubectl rollout status`.",
                                    column(
                                            "Agents",
                                            "short",
                                            "count by (cluster, version, java_version) (kubepods_agent_build_info{@})"))
                            .width(12),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Duration of ticks",
                            "s",
                            "Each agent reads the node once a second, which should take a few hundredths of a "
                                    + "second. If it takes almost a second, give the agent more CPU or a longer "
                                    + "--sample.interval.",
                            line(
                                    "{{instance}}",
                                    "rate(kubepods_agent_scan_duration_seconds_sum{@}[$__rate_interval])"
                                            + " / rate(kubepods_agent_scan_duration_seconds_count{@}[$__rate_interval])")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Ticks late, skipped or failed",
                            "none",
                            "Delay of the last tick in seconds, and ticks per second that were skipped or failed. "
                                    + "Skipped seconds are missing from the worst second and from histograms: raise the "
                                    + "agent's CPU limit, or remove it. A failed tick is a bug: please report it with the "
                                    + "agent's log.",
                            line("{{instance}} late", "kubepods_agent_tick_lag_seconds{@}"),
                            line(
                                    "{{instance}} left out",
                                    "rate(kubepods_agent_ticks_skipped_total{@}[$__rate_interval])"),
                            line(
                                    "{{instance}} failed",
                                    "rate(kubepods_agent_tick_failures_total{@}[$__rate_interval])")),
                    Panel.of(
                            Panel.Kind.BARS,
                            "Errors on the node",
                            "short",
                            "Unreadable or malformed kernel files, lost records of the kernel log, and errors with "
                                    + "the pods file or the state file. EACCES and EPERM mean missing permissions. The agent's "
                                    + "log has the path of the first error of each kind.",
                            line(
                                    "{{file}} {{errno}}",
                                    "sum by (file, errno) (increase(kubepods_agent_read_errors_total{@}[$__rate_interval]))"),
                            line(
                                    "{{file}} malformed",
                                    "sum by (file) (increase(kubepods_agent_malformed_files_total{@}[$__rate_interval]))"),
                            line(
                                    "kernel log's records lost",
                                    "sum(increase(kubepods_agent_kmsg_records_lost_total{@}[$__rate_interval]))"),
                            line(
                                    "pods file",
                                    "sum(increase(kubepods_agent_pods_file_errors_total{@}[$__rate_interval]))"),
                            line(
                                    "state file",
                                    "sum(increase(kubepods_agent_state_file_errors_total{@}[$__rate_interval]))")),
                    Panel.of(
                            Panel.Kind.BARS,
                            "Errors with the API server",
                            "short",
                            "Errors of the connection to the API server. unauthorized, forbidden and token: check "
                                    + "the ClusterRole and its binding. connection, silence and short_watch: check the network "
                                    + "and the API server. throttled and server: the API server is overloaded. The agent keeps "
                                    + "known names and tries again.",
                            line(
                                    "{{reason}}",
                                    "sum by (reason) (increase(kubepods_agent_pod_watch_errors_total{@}[$__rate_interval]))")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Time since the last API event",
                            "s",
                            "The API server sends an event about once a minute. If the line keeps rising, the "
                                    + "connection hangs and new pods have no names. The agent reconnects by itself. If that "
                                    + "fails, see the errors.",
                            line("{{instance}}", "time() - kubepods_agent_pod_watch_last_event_timestamp_seconds{@}")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "CPU of the agents",
                            "suffix:cores",
                            "CPU use of each agent. About 0.01 cores for 1,000 containers is normal. More scrapers "
                                    + "or shorter intervals cost more.",
                            line("{{instance}}", "rate(process_cpu_seconds_total{@}[$__rate_interval])" + OF_AGENTS)),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Memory of the agents' JVMs",
                            "bytes",
                            "Heap, other JVM memory, and Netty's buffers. A line that rises for days is a leak: "
                                    + "please report it with the agent's version and the number of containers.",
                            line(
                                    "{{instance}} {{area}}",
                                    "sum by (@node, area) (jvm_memory_used_bytes{@}" + OF_AGENTS + ")"),
                            line("{{instance}} Netty", "netty_allocator_direct_memory_bytes{@}" + OF_AGENTS)),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Garbage collection",
                            "percentunit",
                            "Share of time in which garbage collection paused the JVM. Above 1 % the heap is too "
                                    + "small: raise the agent's memory limit.",
                            line(
                                    "{{instance}}",
                                    "sum by (@node) (rate(jvm_gc_pause_seconds_sum{@}[$__rate_interval])" + OF_AGENTS
                                            + ")"))));

    private AgentDashboard() {}
}
