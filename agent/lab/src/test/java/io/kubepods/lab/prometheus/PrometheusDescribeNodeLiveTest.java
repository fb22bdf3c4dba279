package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.prometheus.OpenedDashboard.Series;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares a node's totals, bars and columns with kubectl describe node. The jar gets its pods from a real API server, and the test writes their cgroups.
 *
 * <p>Three cases are left out, because kubectl 1.34 is wrong there: spec.resources, a deferred resize, and a pod that has no cgroup yet.
 */
class PrometheusDescribeNodeLiveTest {
    private static final long NOW = Instant.parse("2026-01-08T04:00:00Z").getEpochSecond();
    private static final double MIB = 1 << 20;

    private static final String CLUSTER = """
        apiVersion: v1
        kind: List
        items:
        - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
        - {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, handler: kata, overhead: {podFixed: {cpu: 250m, memory: 160Mi}}}
        - apiVersion: v1
          kind: Node
          metadata: {name: node-1}
          status: {capacity: {cpu: 4, memory: 8Gi, pods: 110}, allocatable: {cpu: 3500m, memory: 5900Mi, pods: 110}}
        """;

    private static final String RUNNING = "{phase: Running}";

    private static final List<Pod> PODS = List.of(
            new Pod("plain", true, RUNNING, "containers: [" + container("main", 500, 1_000, 1_024, 2_048) + "]"),
            new Pod(
                    "with-sidecar",
                    true,
                    RUNNING,
                    "containers: [%s], initContainers: [%s]"
                            .formatted(
                                    container("main", 300, 600, 768, 1_024),
                                    sidecar(container("proxy", 100, 200, 128, 256)))),
            new Pod(
                    "with-large-init",
                    true,
                    RUNNING,
                    "containers: [%s], initContainers: [%s, %s]"
                            .formatted(
                                    container("main", 100, 200, 256, 512),
                                    sidecar(container("proxy", 50, 100, 64, 128)),
                                    container("migrate", 400, 800, 1_024, 1_280))),
            new Pod(
                    "unlimited-sidecar",
                    false,
                    RUNNING,
                    "containers: [%s], initContainers: [%s]"
                            .formatted(
                                    container("main", 400, 1_000, 1_024, 2_048),
                                    sidecar("{name: proxy, image: none}"))),
            new Pod(
                    "unlimited-init",
                    false,
                    RUNNING,
                    "containers: [%s], initContainers: [%s]"
                            .formatted(container("main", 200, 400, 512, 1_024), "{name: setup, image: none}")),
            new Pod(
                    "with-overhead",
                    true,
                    RUNNING,
                    "runtimeClassName: kata, containers: [" + container("main", 250, 500, 512, 512) + "]"),
            new Pod("best-effort", false, RUNNING, "containers: [{name: main, image: none}]"),
            new Pod("crash-loop", true, """
                    {phase: Running, containerStatuses: [
                      {name: main, image: none, imageID: '', ready: false, restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}}]}""", "containers: [" + container("main", 150, 300, 512, 544) + "]"),
            new Pod(
                    "completed-job",
                    true,
                    "{phase: Succeeded}",
                    "restartPolicy: Never, containers: [" + container("main", 900, 900, 700, 700) + "]"));

    private static final int MEBIBYTES_OF_EACH_POD = 100;

    private static final Pattern AMOUNT = Pattern.compile("(\\S+) \\((\\d+)%\\)");

    private static RunningPrometheus prometheus;
    private static String described;
    private static List<Sample> scrape;
    private static JsonNode report;

    /** @param hasLimits true if each container has limits, so that the kubelet limits the pod's cgroup */
    private record Pod(String name, boolean hasLimits, String status, String spec) {}

    /** A request or limit as kubectl prints it. It rounds the percentage down. */
    private record Amount(double value, double percent) {}

    private static String container(String name, int cpuRequest, int cpuLimit, int memoryRequest, int memoryLimit) {
        return "{name: %s, image: none, resources: {requests: {cpu: %dm, memory: %dMi}, limits: {cpu: %dm, memory: %dMi}}}"
                .formatted(name, cpuRequest, memoryRequest, cpuLimit, memoryLimit);
    }

    private static String sidecar(String container) {
        return "{restartPolicy: Always, " + container.substring(1);
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        try (RunningApiServer api = new RunningApiServer()) {
            api.kubectl(CLUSTER, "create", "-f", "-");
            Map<Pod, String> uids = new HashMap<>();
            for (Pod pod : PODS) {
                String manifest = "---\n{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: node-1, %s}}"
                        .formatted(pod.name, pod.spec);
                uids.put(pod, api.kubectl(manifest, "create", "-f", "-", "-o", "jsonpath={.metadata.uid}"));
                api.kubectl("", "patch", "pod", pod.name, "--subresource=status", "-p", "status: " + pod.status);
            }
            described = api.kubectl("", "describe", "node", "node-1");
            uids.forEach((pod, uid) -> writeCgroup(node, pod, PlainNode.podPath(uid)));
            try (RunningJar agent = startAgent(node, api)) {
                Wait.until("the node and its pods", () -> knowsAll(Exposition.parse(agent.get("/metrics"))));
                scrape = Exposition.parse(agent.get("/metrics"));
                report = JsonMapper.shared().readTree(agent.get("/api/v1/node"));
            }
        }
        prometheus = new RunningPrometheus(directory, "{}", RemoteWrite.FLAG);
        prometheus.await("1", "vector(1)");
        RemoteWrite scrapes = new RemoteWrite(15);
        for (long second : List.of(NOW - 15, NOW)) { // a rate needs two
            scrape.forEach(sample -> scrapes.add(RecordedDemo.labels(sample), second, sample.value()));
        }
        scrapes.send(prometheus.url(), NOW);
    }

    /** The Job has just completed, so the kubelet has not removed its cgroup yet. */
    private static void writeCgroup(PlainNode node, Pod pod, String cgroup) {
        boolean isLimited = pod.hasLimits && !pod.name.equals("completed-job");
        List<Amount> amounts = isLimited ? row(pod.name) : List.of();
        node.cgroup(cgroup);
        node.write(cgroup, "cpu.max", (isLimited ? Math.round(1e5 * amounts.get(1).value) : "max") + " 100000\n");
        node.write(cgroup, "memory.max", (isLimited ? Math.round(amounts.get(3).value) : "max") + "\n");
        node.write(cgroup, "memory.current", (MEBIBYTES_OF_EACH_POD << 20) + "\n");
        node.write(cgroup, "memory.stat", "inactive_file 0\n");
    }

    private static RunningJar startAgent(PlainNode node, RunningApiServer api) throws Exception {
        return RunningJar.start(
                "--path.cgroupfs=" + node.cgroupfs,
                "--path.procfs=" + node.procfs,
                "--path.kmsg=" + node.kmsg,
                "--kube.config=" + api.kubeconfig,
                "--kube.node-name=node-1",
                "--metrics.profile=lean");
    }

    private static boolean knowsAll(List<Sample> samples) {
        return Exposition.of(samples, "kubepods_pod_info").size() == PODS.size()
                && !Exposition.of(samples, "kubepods_node_cpu_capacity_cores").isEmpty();
    }

    @AfterAll
    static void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
    }

    @Test
    void theNodeIsNearlyFullAndOvercommitted() {
        assertEquals(List.of(new Amount(5_728 * MIB, 97), new Amount(9_024 * MIB, 152)), row("memory"), described);
    }

    @Test
    void eachTotal() {
        Map<String, Double> expected = new TreeMap<>();
        for (String resource : List.of("cpu", "memory")) {
            String name = "kubepods_node_" + resource + "_%s_" + (resource.equals("cpu") ? "cores" : "bytes");
            expected.put(name.formatted("capacity"), size("Capacity", resource));
            expected.put(name.formatted("allocatable"), size("Allocatable", resource));
            expected.put(name.formatted("requests"), row(resource).get(0).value);
            expected.put(name.formatted("limits"), row(resource).get(1).value);
        }
        assertEquals(
                expected,
                scrape.stream()
                        .filter(each -> each.name().matches("kubepods_node_.*(capacity|allocatable|request|limit).*"))
                        .collect(Collectors.toMap(Sample::name, Sample::value)));
        assertEquals(
                row("memory").get(0).value, report.at("/memory/requestedBytes").asDouble());
        assertEquals(
                row("memory").get(1).value, report.at("/memory/limitsBytes").asDouble());
    }

    @Test
    void eachBar() throws Exception {
        Map<String, Double> tiles = new HashMap<>(open("node").tiles());
        tiles.remove("In pods"); // OOM kills
        tiles.replaceAll((_, share) -> Math.floor(100 * share));
        assertEquals(
                Map.of(
                        "CPU of pods", 0.0,
                        "CPU requests", row("cpu").getFirst().percent,
                        "Memory of pods",
                                Math.floor(100
                                        * PODS.size()
                                        * MEBIBYTES_OF_EACH_POD
                                        * MIB
                                        / size("Allocatable", "memory")),
                        "Memory requests", row("memory").get(0).percent,
                        "Memory limits", row("memory").get(1).percent),
                tiles);
    }

    @Test
    void eachLineOfTheGraphs() throws Exception {
        for (String resource : List.of("cpu", "memory")) {
            Map<String, Double> lines = by(Series::name, open("node").panel(resource.equals("cpu") ? "CPU" : "Memory"));
            lines.keySet().removeIf(name -> name.equals("used by pods") || name.endsWith(" in default"));
            assertEquals(
                    Map.of("requests", row(resource).getFirst().value, "allocatable", size("Allocatable", resource)),
                    lines);
        }
    }

    @Test
    void eachColumnOfTheClustersNodes() throws Exception {
        Map<String, Double> columns = by(Series::name, open("cluster").foldedPanel("Nodes"));
        columns.remove("Rows"); // a hidden column
        columns.replaceAll((_, share) -> Math.floor(100 * share));
        assertEquals(
                Map.of(
                        "CPU requests",
                        row("cpu").getFirst().percent,
                        "Memory requests",
                        row("memory").getFirst().percent),
                columns);
    }

    /** kubectl also shows the limits of a pod in which one container has none. Nothing limits such a pod, so our tables have no value. Nor do they for a missing request, which kubectl prints as 0. */
    @Test
    void eachColumnOfThePods() throws Exception {
        Map<String, Double> cpu = cells("Pods by CPU");
        Map<String, Double> memory = cells("Eviction order");
        for (Pod pod :
                PODS.stream().filter(each -> described.contains(each.name)).toList()) {
            List<Amount> row = row(pod.name);
            assertEquals(row.get(0).value, cpu.getOrDefault(pod.name + " Request", 0.0) / 1_000, pod.name);
            assertEquals(row.get(2).value, memory.getOrDefault(pod.name + " Request", 0.0) * MIB, pod.name);
            assertEquals(pod.hasLimits ? 1_000 * row.get(1).value : null, cpu.get(pod.name + " Limit"), pod.name);
            assertEquals(pod.hasLimits ? row.get(3).value / MIB : null, memory.get(pod.name + " Limit"), pod.name);
        }
    }

    /** Unlike the columns, these series do not come from the files that the test has written. */
    @Test
    void eachLimitOfASpec() {
        Map.of("kubepods_pod_cpu_spec_limit_cores", 1, "kubepods_pod_memory_spec_limit_bytes", 3)
                .forEach((name, column) -> {
                    Map<String, Double> limits = Exposition.of(scrape, name).stream()
                            .filter(each -> described.contains(each.label("pod")))
                            .collect(Collectors.toMap(each -> each.label("pod"), Sample::value));
                    assertEquals(
                            Set.of("plain", "with-sidecar", "with-large-init", "with-overhead", "crash-loop"),
                            limits.keySet());
                    limits.forEach((pod, limit) -> assertEquals(row(pod).get(column).value, limit, pod));
                });
    }

    private static OpenedDashboard open(String name) throws Exception {
        return new OpenedDashboard(prometheus.url(), "kubepods-" + name, 900, NOW, Map.of("node", "node-1"));
    }

    private static Map<String, Double> cells(String title) throws Exception {
        return by(cell -> cell.label("pod") + " " + cell.name(), open("node").foldedPanel(title));
    }

    private static Map<String, Double> by(Function<Series, String> key, List<Series> series) {
        return new HashMap<>(series.stream().collect(Collectors.toMap(key, Series::last)));
    }

    /** The row of a pod has the request and the limit of CPU, and then those of memory. The row of a resource has the two totals. */
    private static List<Amount> row(String name) {
        String line = find("(?m)^  (?:default +)?" + name + " +(\\S+ \\(.*)$").group(1);
        return AMOUNT.matcher(line)
                .results()
                .map(each -> new Amount(quantity(each.group(1)), Double.parseDouble(each.group(2))))
                .toList();
    }

    private static double size(String section, String resource) {
        return quantity(
                find("(?s)\n" + section + ":.*?" + resource + ": +(\\S+)").group(1));
    }

    private static MatchResult find(String pattern) {
        return Pattern.compile(pattern)
                .matcher(described)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in\n" + described));
    }

    private static double quantity(String text) {
        double number = Double.parseDouble(text.replaceFirst("\\D+$", ""));
        return switch (text.replaceFirst("^\\d+", "")) {
            case "" -> number;
            case "m" -> number / 1_000;
            case "Mi" -> number * MIB;
            case "Gi" -> number * 1_024 * MIB;
            default -> throw new IllegalArgumentException(text);
        };
    }
}
