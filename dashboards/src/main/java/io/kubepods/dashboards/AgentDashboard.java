package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Graph.line;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;
import java.util.stream.Collectors;

/** What is wrong with the agents, and what they cost. */
final class AgentDashboard {
    /** Selects the JVMs of agents. */
    private static final String OF_AGENTS = " and on (cluster, instance, job) kubepods_agent_build_info{@}";

    /** @param condition has a result for each agent with this fault */
    private record Fault(Words words, String condition) {
        Fault(String id, String title, String fix, String condition) {
            this(new Words(id, title, "", fix), condition);
        }
    }

    /** The worst first. */
    private static final List<Fault> FAULTS = List.of(
            new Fault(
                    "down",
                    "Does not answer",
                    "Look at its pod, and at the error on Prometheus' page of targets.",
                    Problems.AGENTS_DOWN),
            new Fault(
                    "cgroups_hidden",
                    "Cannot see the cgroups",
                    "Mount the node's /sys/fs/cgroup.",
                    "kubepods_agent_hidden{@, by=\"cgroup_namespace\"} == 1"),
            new Fault(
                    "no_kubelet",
                    "Finds no kubelet cgroups",
                    "If the node has pods, please report the output of find /sys/fs/cgroup -maxdepth 3 -type d.",
                    "kubepods_agent_kubepods_trees{@} == 0"),
            new Fault(
                    "left_out",
                    "Leaves out containers",
                    "Raise the chart's value heap, and the memory limit with it.",
                    "kubepods_agent_containers_left_out{@} > 0"),
            new Fault(
                    "no_api",
                    "No API server",
                    "New pods have no names. The row of errors shows the reason.",
                    "kubepods_agent_pod_watch_up{@} == 0"),
            new Fault(
                    "failed_ticks",
                    "Reads of the node fail",
                    "This is a bug. Please report it with the agent's log.",
                    "increase(kubepods_agent_tick_failures_total{@}[15m]) > 0"),
            new Fault(
                    "skipped_ticks",
                    "Falls behind",
                    "Raise its CPU limit, or remove it.",
                    "rate(kubepods_agent_ticks_skipped_total{@}[15m]) > 0.01"),
            new Fault(
                    "not_diagnosed",
                    "Exports no problems",
                    "Upgrade it. Until then, its pods are missing from the tables of problems.",
                    Problems.UNDIAGNOSED_NODES),
            new Fault(
                    "unknown_cgroups",
                    "Unknown cgroups",
                    "This version does not know their names. Please report them.",
                    "kubepods_agent_cgroups_unknown{@} > 0"));

    private static final Table ATTENTION = Table.of(
                    "What is wrong with the agents",
                    "Faults that make an agent's data wrong or incomplete. A node without an agent"
                            + " is not listed: compare the number of agents with that of nodes.",
                    Column.CLUSTER,
                    Column.NODE,
                    label("Problem", "problem", 200).mapped(Words.mapping(words(), "", Words::title)),
                    Column.sentence("What to do", "fix")
                            .mapped(Words.mapping(words(), "", Words::fix))
                            .wrapped(),
                    value("Priority", Unit.NUMBER, Problems.copy(faults(), "fix")))
            .sorted(Table.Order.LOWEST_FIRST)
            .size(24, 8)
            .ifEmpty("No agent that answers has a known fault.");

    private static final Stat COUNT = Stat.of(
            "Agents",
            Unit.COUNT,
            "Agents that answer scrapes. There should be one for each node of the cluster.",
            "count(kubepods_agent_build_info{@}) or vector(0)");

    private static final Stat DOWN = Stat.of(
                    "Not answering",
                    Unit.COUNT,
                    "Agents that Prometheus fails to scrape. Their nodes are missing from all dashboards, so look at the logs of their pods.",
                    "count(" + Problems.AGENTS_DOWN + ") or 0 * count(kubepods_agent_build_info{@})")
            .warnFrom(1);

    private static final Graph CPU = ofHighest(
            "CPU of an agent",
            Unit.MILLICORES,
            "It grows with the number of pods, with how fast they come and go, and with the number of scrapes.",
            Counters.rate("process_cpu_seconds_total{@}") + OF_AGENTS);

    private static final Graph MEMORY = ofHighest(
            "JVM memory of an agent",
            Unit.BYTES,
            "The heap and other memory of the JVM. A line that rises for days is a leak: please report it with the agent's"
                    + " version and the number of containers.",
            "sum by (@node) (jvm_memory_used_bytes{@}" + OF_AGENTS + ")");

    private static final Graph TICKS = ofHighest(
            "Time to read the node",
            Unit.SECONDS,
            "Each agent reads the node once a second, which should take a few hundredths of a second. If it takes almost a"
                    + " second, give the agent more CPU or a longer --sample.interval.",
            Counters.rate("kubepods_agent_scan_duration_seconds_sum{@}") + " / "
                    + Counters.rate("kubepods_agent_scan_duration_seconds_count{@}"));

    private static final Graph COLLECTION = ofHighest(
            "Garbage collection",
            Unit.SHARE,
            "Share of time in which garbage collection paused the JVM. Above 1 % the heap is too small: raise the chart's"
                    + " value heap, and the memory limit with it.",
            "sum by (@node) (" + Counters.rate("jvm_gc_pause_seconds_sum{@}") + OF_AGENTS + ")");

    private static final Table AGENTS = Table.highest(
            Rows.NODES,
            "",
            "Agents, slowest first",
            "Without the kernel log, an agent cannot name the process that was OOM-killed: that needs `privileged: true`. To see"
                    + " the pods' processes, it needs hostPID. Containers that stay without a name belong to a pod that the API does not know. An agent at its limit of open"
                    + " files opens a file for every read: raise the limit.",
            value("Longest read", Unit.SECONDS, "kubepods_agent_scan_duration_seconds_max{@}"),
            value("Kernel log", Unit.NUMBER, "kubepods_agent_kmsg_up{@}").yesOrNo(),
            value("Processes", Unit.NUMBER, "1 - kubepods_agent_hidden{@, by=\"pid_namespace\"}")
                    .yesOrNo(),
            value("PSI", Unit.NUMBER, "kubepods_agent_psi_up{@}").yesOrNo(),
            value("Without names", Unit.NUMBER, "kubepods_agent_cgroups_unnamed{@}"),
            value("Open files", Unit.NUMBER, "kubepods_agent_open_files{@}"),
            value("Open files limit", Unit.NUMBER, "kubepods_agent_open_files_limit{@}"),
            value("Running for", Unit.AGE, "process_uptime_seconds{@}" + OF_AGENTS));

    private static final Graph NODE_ERRORS = errors(
            "Errors on the node",
            "Unreadable or malformed kernel files, lost records of the kernel log, and errors with the pods file or the state"
                    + " file. EACCES and EPERM mean missing permissions. The agent's log has the path of the first error of each kind.",
            line("{{file}} {{errno}}", increase("file, errno", "read_errors")),
            line("{{file}} malformed", increase("file", "malformed_files")),
            line("lost from the kernel log", increase("", "kmsg_records_lost")),
            line("pods file", increase("", "pods_file_errors")),
            line("state file", increase("", "state_file_errors")));

    private static final Graph API_ERRORS = errors(
            "Errors with the API server",
            "unauthorized, forbidden and token: check the ClusterRole and its binding. connection, silence and short_watch:"
                    + " check the network and the API server. throttled and server: the API server is overloaded.",
            line("{{reason}}", increase("reason", "pod_watch_errors")));

    private static final Table VERSIONS = Table.of(
                    "Agents by version",
                    "Several versions for a long time mean that a rollout does not finish: see `kubectl rollout status`.",
                    Column.CLUSTER,
                    label("Version", "version", 170),
                    label("Commit", "revision", 110),
                    label("Java", "java_version", 120),
                    value(
                            "Agents",
                            Unit.COUNT,
                            "count by (cluster, version, revision, java_version) (kubepods_agent_build_info{@})"))
            .size(12, 5);

    private static final Table KERNELS = Table.of(
                    "Nodes by kernel",
                    "Before Linux 6.6, stalled time is an estimate. With linear CPU weights, a container with a small request"
                            + " gets a smaller share of its pod's CPU time than with quadratic ones. So use one version everywhere.",
                    Column.CLUSTER,
                    label("Kernel", "kernel", 260),
                    label("Cgroup driver", "cgroup_driver", 130),
                    label("CPU weights", "cpu_weight_conversion", 120),
                    value(
                            "Nodes",
                            Unit.COUNT,
                            "count by (cluster, kernel, cgroup_driver, cpu_weight_conversion) (kubepods_node_info{@})"))
            .size(12, 5);

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-agent",
            "kubepods / Agent",
            "Which agents are down, blind or late, and what they cost.",
            "now-3h",
            List.of(Variable.CLUSTER, Variable.NODES),
            List.of(),
            List.of(ATTENTION, CPU.size(10, 8), MEMORY.size(10, 8), COUNT.size(4, 4), DOWN.size(4, 4)),
            List.of(
                    Row.of("What they see, and how fast", AGENTS, TICKS, COLLECTION),
                    Row.of("Errors", NODE_ERRORS, API_ERRORS),
                    Row.of("Versions", VERSIONS, KERNELS)));

    private AgentDashboard() {}

    private static List<Words> words() {
        return FAULTS.stream().map(Fault::words).toList();
    }

    private static String faults() {
        return FAULTS.stream()
                .map(fault -> Table.withLabel(
                        (FAULTS.indexOf(fault) + 1) + " * group by (@node) (" + fault.condition + ")",
                        "problem",
                        fault.words.id()))
                .collect(Collectors.joining(" or "));
    }

    /** Hundreds of lines, one for each agent, could not be read. */
    private static Graph ofHighest(String title, Unit unit, String description, String ofEach) {
        return Graph.of(
                title,
                unit,
                description + " Select a node to see only its agent.",
                line("highest", "max(" + ofEach + ")"));
    }

    private static Graph errors(String title, String description, Graph.Line... lines) {
        return Graph.of(title, Unit.COUNT, description, lines)
                .as(Graph.Shape.BARS)
                .ifEmpty("No errors in this time range.");
    }

    private static String increase(String labels, String counter) {
        return "sum by (" + labels + ") " + Counters.riseInBar("kubepods_agent_" + counter + "_total{@}") + " > 0";
    }
}
