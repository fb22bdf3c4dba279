package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kubepods.Repository;
import io.kubepods.agent.support.RunningJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the queries of the README and of {@code docs/queries.md} on the demo. Its {@code /metrics/cadvisor} stands in for cAdvisor. */
class PrometheusQueriesLiveTest {
    @ParameterizedTest
    @ValueSource(strings = {"full", "lean", "essential"})
    void eachQueryHasAResult(String profile, @TempDir Path directory) throws Exception {
        List<String> queries = Stream.of("README.md", "docs/queries.md")
                .flatMap(page -> ManualQueries.inBlocks(Repository.path(page)))
                .filter(query -> profile.equals("full") || !query.startsWith("# cAdvisor"))
                .filter(query -> !profile.equals("essential") || !query.startsWith("# needs the profile lean"))
                // In essential, it needs a memory limit in spec.resources. PrometheusPodLevelLiveTest has one.
                .filter(query -> !profile.equals("essential") || !query.startsWith("# whole pods"))
                .filter(query -> !query.startsWith("# needs the label team")
                        && !query.matches("(?s)# The .*OOM.*increase.*")) // PrometheusFirstKillLiveTest has these
                .toList();
        String jobs = """
                - {job_name: agent, static_configs: [{targets: ['127.0.0.1:%d'], labels: {node: aks-general-0}}]}
                - {job_name: cadvisor, metrics_path: /metrics/cadvisor, static_configs: [{targets: ['127.0.0.1:%<d']}]}
                """;
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=" + profile);
                RunningPrometheus prometheus =
                        new RunningPrometheus(directory, RunningPrometheus.EACH_SECOND + jobs.formatted(demo.port()))) {
            prometheus.awaitScrapes(5);
            for (String query : queries) {
                // A minute stands for the week. PrometheusTopWorkloadsLiveTest checks the results.
                assertNotEquals("", prometheus.query(query.replaceAll("\\[(7d|12h):\\dm]", "[1m:1s]")), query);
            }
            String throttled = queries.stream()
                    .filter(query -> query.contains("_problem"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    "3",
                    prometheus.query("count(group by (pod) (" + throttled
                            + ") and on (pod) kubepods_pod_info{workload=~'pricing|invoices|suggest'})"));

            String byWorkload = queries.stream()
                    .filter(query -> query.startsWith("sum by (cluster, namespace, workload)"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    "1",
                    prometheus.query("sum(" + byWorkload + " and on (workload) kubepods_pod_info{workload='invoices'})"
                            + " == bool sum(kubepods_container_memory_working_set_bytes{container=~'render|sign'})"));
        }
    }

    @Test
    void theShippedScrapeConfigAddsTheNode(@TempDir Path directory) throws Exception {
        String relabelings = Files.readAllLines(Repository.path("deploy/scrape-config.yaml")).stream()
                .filter(line -> line.contains("target_label"))
                .collect(Collectors.joining("\n"));
        String job = """
                - job_name: agent
                  honor_labels: true
                  static_configs: [{targets: ['127.0.0.1:%d'], labels: {__meta_kubernetes_pod_node_name: worker-1}}]
                  relabel_configs:
                %s
                """;
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=essential");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory, RunningPrometheus.EACH_SECOND + job.formatted(demo.port(), relabelings))) {
            prometheus.awaitScrapes(2);
            String query =
                    "sum by (node) (%1$s) == bool on (node) sum by (node) (%1$s{node='worker-1', instance='worker-1'})";
            assertEquals("1", prometheus.query(query.formatted("kubepods_container_memory_working_set_bytes")));
        }
    }

    /** The Operator gives each target the namespace of its pod. */
    @ParameterizedTest
    @ValueSource(strings = {"namespace: kubepods-exporter", ""})
    void theRecipeForSomeNamespacesKeepsTheNode(String targetLabels, @TempDir Path directory) throws Exception {
        String relabeling = Files.readAllLines(Repository.path("docs/install.md")).stream()
                .filter(line -> line.contains("action: keep"))
                .findFirst()
                .orElseThrow();
        String job = """
                - job_name: agent
                  honor_labels: true
                  static_configs: [{targets: ['127.0.0.1:%d'], labels: {%s}}]
                  metric_relabel_configs:
                %s
                """;
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=lean");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory,
                        RunningPrometheus.EACH_SECOND
                                + job.formatted(
                                        demo.port(),
                                        targetLabels,
                                        relabeling.replace("sourceLabels", "source_labels")))) {
            prometheus.awaitScrapes(2);
            assertEquals("2", prometheus.query("count(group by (namespace) (kubepods_pod_info))"));
            assertEquals("2", prometheus.query("count(kubepods_node_info) + count(kubepods_agent_build_info)"));
        }
    }
}
