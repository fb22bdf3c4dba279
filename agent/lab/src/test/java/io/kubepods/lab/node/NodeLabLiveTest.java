package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Compares the agent with the kubelet on a real node, and checks that it follows changes of pods. */
@Order(1)
class NodeLabLiveTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The fields of /stats/summary, by the agent's metric name without {@code kubepods_} and the subject. */
    private static final Map<String, String> SUMMARY = Map.ofEntries(
            Map.entry("cpu.usageCoreNanoSeconds", "cpu_usage_seconds_total"),
            Map.entry("memory.usageBytes", "memory_usage_bytes"),
            Map.entry("memory.workingSetBytes", "memory_working_set_bytes"),
            Map.entry("memory.rssBytes", "memory_stat_bytes type=anon"),
            Map.entry("memory.majorPageFaults", "memory_page_faults_total type=major"),
            Map.entry("swap.swapUsageBytes", "swap_usage_bytes"),
            Map.entry("cpu.psi.some.total", "pressure_waiting_seconds_total resource=cpu"),
            Map.entry("cpu.psi.full.total", "pressure_stalled_seconds_total resource=cpu"),
            Map.entry("memory.psi.some.total", "pressure_waiting_seconds_total resource=memory"),
            Map.entry("memory.psi.full.total", "pressure_stalled_seconds_total resource=memory"),
            Map.entry("io.psi.some.total", "pressure_waiting_seconds_total resource=io"),
            Map.entry("io.psi.full.total", "pressure_stalled_seconds_total resource=io"));

    /** {@code -Dlab.node=second} runs all tests on the node of second-node.sh. */
    private static final boolean IS_SECOND = "second".equals(System.getProperty("lab.node"));

    private static NodeLab lab;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("kubelet");
        Files.copy(Repository.path("deploy/manifests/full.yaml"), lab.share.resolve("manifest.yaml"));
        Files.copy(Path.of(System.getProperty("kubepods.jar")), lab.share.resolve("kubepods-exporter.jar"));
        if (IS_SECOND) {
            Files.createFile(lab.share.resolve("second"));
        }
        lab.run("api", Map.of("PODS", ""));
    }

    private static Map<NodeLabSeries, Double> series(String file) throws IOException {
        return NodeLabSeries.parse(lab.text(file));
    }

    /** The agent's metric names, by the kubelet's. */
    private static Map<NodeLabSeries, Double> likeTheKubelets(String file) throws IOException {
        Map<NodeLabSeries, Double> series = new HashMap<>();
        series(file)
                .forEach((each, value) -> series.put(
                        new NodeLabSeries(each.name().replaceFirst("^kubepods_", ""), each.labels()), value));
        return series;
    }

    /** The series of the agent that match the fields of /stats/summary. */
    private static Map<NodeLabSeries, Double> likeTheSummary(String file) throws IOException {
        Map<NodeLabSeries, Double> series = series(file);
        Map<NodeLabSeries, Double> members = new HashMap<>();
        series.forEach((each, value) -> SUMMARY.forEach((member, name) -> {
            String[] words = name.split("[ =]", -1);
            for (String subject : List.of("pod", "container")) {
                Map<String, String> labels = new TreeMap<>(each.labels());
                boolean isIt = each.name().equals("kubepods_" + subject + "_" + words[0])
                        && (words.length == 1 || words[2].equals(labels.remove(words[1])));
                if (isIt) {
                    double unit = member.endsWith("NanoSeconds") ? 1e9 : member.endsWith(".total") ? 1e6 : 1;
                    members.put(new NodeLabSeries(subject + "." + member, labels), value * unit);
                }
            }
        }));
        return members;
    }

    @Test
    void everySeriesIsTheKubeletsOrDiffersAsDocumented() throws IOException {
        NodeLabDifferences cadvisor = NodeLabDifferences.of("/metrics/cadvisor");
        NodeLabDifferences resource = NodeLabDifferences.of("/metrics/resource");
        NodeLabDifferences summary = NodeLabDifferences.of("/stats/summary");
        NodeLabComparison comparison = new NodeLabComparison();
        comparison.compare(
                cadvisor, series("kubelet/cadvisor"), series("before/cadvisor"), series("after/cadvisor"), true);
        comparison.compare(
                resource,
                series("kubelet/resource"),
                likeTheKubelets("before/metrics"),
                likeTheKubelets("after/metrics"),
                false);
        comparison.compare(
                summary,
                NodeLabSeries.ofSummary(JSON.readTree(lab.text("kubelet/summary"))),
                likeTheSummary("before/metrics"),
                likeTheSummary("after/metrics"),
                false);
        System.out.println(comparison);
        assertEquals("", String.join("\n", comparison.unexplained()));
        if (!IS_SECOND) {
            assertEquals(List.of(), cadvisor.outdated());
            assertEquals(List.of(), resource.outdated());
            assertEquals(List.of(), summary.outdated());
        }
    }

    /** Otherwise the comparison would pass on a node that is like the first. */
    @Test
    void theSecondNodeDiffers() throws IOException {
        assumeTrue(IS_SECOND);
        for (String file : List.of("kubelet/cadvisor", "after/cadvisor")) {
            assertTrue(sum(file, "container_memory_swap", "id", "/") > 0, file);
            assertTrue(sum(file, "container_memory_swap", "container", "api") > 0, file);
            assertTrue(sum(file, "container_memory_rss", "id", "/kubepods/kubepods/burstable") > 0, file);
            assertTrue(sum(file, "container_memory_rss", "id", "/system.slice/worker.service") > 0, file);
            assertEquals(
                    1 << 20, sum(file, "container_blkio_device_usage_total", "major", "7", "container", "api"), file);
        }
        assertEquals(1, sum("after/metrics", "kubepods_node_info", "cgroup_driver", "cgroupfs"));
        assertEquals(1, sum("after/metrics", "kubepods_node_info", "cpu_weight_conversion", "linear"), "crun 1.21");
    }

    /** @param labels names and values in turns */
    private static double sum(String file, String name, String... labels) throws IOException {
        return series(file).entrySet().stream()
                .filter(each -> each.getKey().name().equals(name)
                        && IntStream.range(0, labels.length / 2)
                                .allMatch(
                                        i -> each.getKey().label(labels[2 * i]).equals(labels[2 * i + 1])))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    @Test
    void familiesHaveTheKubeletsTypes() throws IOException {
        Map<String, String> kubelets = NodeLabSeries.types(lab.text("kubelet/cadvisor"));
        Map<String, String> ours = NodeLabSeries.types(lab.text("after/cadvisor"));
        ours.keySet().retainAll(kubelets.keySet());
        kubelets.keySet().retainAll(ours.keySet());
        assertTrue(ours.size() > 30, ours.toString());
        assertEquals(new TreeMap<>(kubelets), new TreeMap<>(ours));
    }

    /** Untouched pods, and one that was resized. */
    @Test
    void noPodDriftsFromItsSpec() throws IOException {
        for (String moment : List.of("after", "changed", "killed", "outage", "back")) {
            Map<NodeLabSeries, Double> drift = series(moment + "/metrics");
            drift.keySet().removeIf(series -> !series.name().endsWith("_drift"));
            assertTrue(drift.size() > 50, moment + " " + drift.size());
            drift.values().removeIf(value -> value == 0);
            assertEquals(Map.of(), drift, moment);
        }
    }

    private static Set<String> containers(String moment) throws IOException {
        return series(moment + "/metrics").keySet().stream()
                .filter(series -> series.name().equals("kubepods_container_memory_usage_bytes"))
                .map(series -> series.label("namespace") + "/" + series.label("pod") + "/" + series.label("container"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The API server comes back with a certificate of a new authority. */
    @Test
    void podsComeAndGoAlsoAfterTheApiServerWasAway() throws IOException {
        Set<String> expected = new TreeSet<>(Set.of(
                "lab/best-effort/main",
                "lab/busy/spin",
                "lab/guaranteed/main",
                "lab/pod-level/a",
                "lab/pod-level/b",
                "lab/several/api",
                "lab/several/log",
                "lab/several/proxy"));
        assertEquals(expected, containers("after"));
        expected.remove("lab/busy/spin");
        expected.addAll(
                Set.of("lab/hungry/eater", "lab/crowded/a", "lab/crowded/b", "lab/threads/main", "lab/nested/runner"));
        assertEquals(expected, containers("killed"));
        assertEquals(expected, containers("outage"));
        expected.add("lab/late/main");
        assertEquals(expected, containers("back"));
    }

    /** Both kills happened before the API had the container's name. */
    @Test
    void aContainerThatIsKilledTwiceIsCountedTwiceUnderItsName() throws IOException {
        Map<String, String> labels = Map.of("namespace", "lab", "pod", "hungry", "container", "eater");
        double kernels = Double.parseDouble(lab.text("killed/kernel").trim());
        for (String moment : List.of("killed", "outage", "back")) {
            Map<NodeLabSeries, Double> metrics = series(moment + "/metrics");
            assertEquals(kernels, metrics.get(new NodeLabSeries("kubepods_container_oom_kills_total", labels)));
            metrics.keySet()
                    .removeIf(series -> !series.name().endsWith("_oom_last_timestamp_seconds")
                            || !series.label("pod").equals("hungry"));
            Map<String, String> cause = new TreeMap<>(labels);
            cause.put("cause", "container_limit");
            assertEquals(
                    Set.of(new NodeLabSeries("kubepods_container_oom_last_timestamp_seconds", cause)),
                    metrics.keySet(),
                    moment);
            assertIncidents(JSON.readTree(lab.text(moment + "/oom")).path("incidents"));
        }
        List<String> lines = linesAboutOoms();
        assertEquals(3, lines.size(), lines.toString());
        assertEquals(
                2,
                lines.stream()
                        .filter(line -> line.contains("OOM kill in lab/hungry/eater: "))
                        .count(),
                lines.toString());
    }

    private static List<String> linesAboutOoms() throws IOException {
        return lab.text("agent.log")
                .lines()
                .filter(line -> line.contains("OOM kill"))
                .toList();
    }

    private static void assertIncidents(JsonNode all) {
        List<JsonNode> incidents = all.valueStream()
                .filter(each -> each.path("pod").asString().equals("hungry"))
                .toList();
        assertEquals(2, incidents.size(), all.toString());
        Set<String> ids = new TreeSet<>();
        for (JsonNode incident : incidents) {
            ids.add(incident.path("containerId").asString());
            assertEquals("eater", incident.path("container").asString());
            assertEquals("container_limit", incident.path("cause").asString());
            assertEquals(32 << 20, incident.path("limitBytes").asInt());
            assertEquals("dd", incident.path("victim").path("command").asString());
        }
        assertEquals(2, ids.size(), "each of an instance of its own");
    }

    @Test
    void containersThatTheirPodThrottlesAreShown() throws IOException {
        Map<NodeLabSeries, Double> metrics = series("killed/metrics");
        for (String container : List.of("a", "b")) {
            Map<String, String> labels = Map.of("namespace", "lab", "pod", "crowded", "container", container);
            double ratio = metrics.getOrDefault(
                    new NodeLabSeries("kubepods_container_cpu_throttle_ratio_by_pod", labels), 0.0);
            assertTrue(ratio > 0.5, container + " " + ratio);
            assertTrue(metrics.getOrDefault(new NodeLabSeries("kubepods_container_cpu_throttle_ratio", labels), 0.0)
                    >= ratio);
            for (String limit : List.of("cpu_limit_cores", "memory_limit_bytes")) {
                assertFalse(metrics.containsKey(new NodeLabSeries("kubepods_container_" + limit, labels)), limit);
            }
        }
    }

    /** The container's limit of 128 MiB was not reached. */
    @Test
    void anOomAtALimitInsideAContainerIsNotBlamedOnItsOwnLimit() throws IOException {
        List<String> lines = linesAboutOoms().stream()
                .filter(line -> line.contains("lab/nested"))
                .toList();
        assertEquals(1, lines.size(), lines.toString());
        assertTrue(
                lines.getFirst()
                        .contains(
                                "a memory limit of 32Mi inside the container. The limit is that of the cgroup inner."),
                lines.toString());
    }

    @Test
    void theKubeletsLimitOfThreadsIsShownForThePod() throws IOException {
        Map<String, String> labels = Map.of("namespace", "lab", "pod", "threads");
        assertEquals(60, series("killed/metrics").get(new NodeLabSeries("kubepods_pod_threads_limit", labels)));
    }

    /** Checks only the time before the API server was stopped. After a start it refuses all requests until it has loaded the roles. */
    @Test
    void theRightsOfTheManifestsAreEnough() throws IOException {
        assertEquals("", lab.text("refused"));
        Map<NodeLabSeries, Double> refused = series("outage/metrics");
        refused.keySet()
                .removeIf(series -> !series.name().equals("kubepods_agent_pod_watch_errors_total")
                        || !series.label("reason").equals("forbidden"));
        assertEquals(List.of(0.0), List.copyOf(refused.values()));
        assertEquals("0", lab.text("exit").trim(), "SIGTERM ends it");
    }

    /** The node runs with the manifests of one level only, so this compares the rules of the others. */
    @Test
    void allLevelsHaveTheSameRights() throws IOException {
        Set<String> rights = new TreeSet<>();
        for (String level : List.of("minimal", "standard", "full")) {
            String manifest = Files.readString(Repository.path("deploy/manifests/" + level + ".yaml"));
            rights.add(
                    manifest.substring(manifest.indexOf("kind: ServiceAccount"), manifest.indexOf("kind: Service\n")));
        }
        assertEquals(1, rights.size());
    }
}
