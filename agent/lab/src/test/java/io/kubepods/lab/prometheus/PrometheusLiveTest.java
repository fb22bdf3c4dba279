package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes the demo: {@code ./mvnw -Pprometheus verify}. Needs {@code prometheus} and {@code promtool} on the PATH, which
 * are in Debian's package prometheus.
 */
class PrometheusLiveTest {
    private static final int SCRAPES = 30;

    static final List<String> RULES = List.of(
            "node_namespace_pod_container:container_cpu_usage_seconds_total:sum_rate5m",
            "node_namespace_pod_container:container_memory_working_set_bytes",
            "node_namespace_pod_container:container_memory_rss",
            "node_namespace_pod_container:container_memory_cache",
            "node_namespace_pod_container:container_memory_swap");

    /** Rules of kubernetes-mixin on cAdvisor's series, without the join with kube-state-metrics. */
    static final String MIXIN = """
            groups:
            - name: mixin
              interval: 1s
              rules:
              - record: node_namespace_pod_container:container_cpu_usage_seconds_total:sum_rate5m
                expr: sum by (cluster, namespace, pod, container) (rate(container_cpu_usage_seconds_total{job="kubelet", metrics_path="/metrics/cadvisor", image!=""}[5m]))
              - record: node_namespace_pod_container:container_memory_working_set_bytes
                expr: container_memory_working_set_bytes{job="kubelet", metrics_path="/metrics/cadvisor", image!=""}
              - record: node_namespace_pod_container:container_memory_rss
                expr: container_memory_rss{job="kubelet", metrics_path="/metrics/cadvisor", image!=""}
              - record: node_namespace_pod_container:container_memory_cache
                expr: container_memory_cache{job="kubelet", metrics_path="/metrics/cadvisor", image!=""}
              - record: node_namespace_pod_container:container_memory_swap
                expr: container_memory_swap{job="kubelet", metrics_path="/metrics/cadvisor", image!=""}
              - alert: CPUThrottlingHigh
                expr: |
                  sum without (id, metrics_path, name, image, endpoint, job, node) (topk by (cluster, namespace, pod, container, instance) (1, increase(container_cpu_cfs_throttled_periods_total{container!="", job="kubelet", metrics_path="/metrics/cadvisor"}[5m])))
                  / on (cluster, namespace, pod, container, instance) group_left
                  sum without (id, metrics_path, name, image, endpoint, job, node) (topk by (cluster, namespace, pod, container, instance) (1, increase(container_cpu_cfs_periods_total{job="kubelet", metrics_path="/metrics/cadvisor"}[5m])))
                  > (25 / 100)
            """;

    @TempDir
    private Path directory;

    @Test
    void scrapesTheDemoWithoutLossOrComplaint() throws Exception {
        Files.writeString(directory.resolve("rules.yml"), MIXIN);
        try (RunningJar demo = RunningJar.start("--demo")) {
            checkWithPromtool(demo);
            try (RunningPrometheus prometheus = new RunningPrometheus(directory, config(demo.port()))) {
                prometheus.awaitScrapes(SCRAPES);
                nothingIsLost(prometheus);
                theMixinIsServed(prometheus);
                assertEquals(List.of(), prometheus.complaints());
            }
        }
    }

    private void checkWithPromtool(RunningJar demo) throws IOException, InterruptedException {
        for (String path : List.of("/metrics", "/metrics/cadvisor")) {
            URI uri = URI.create("http://127.0.0.1:" + demo.port() + path);
            Path metrics = directory.resolve("metrics");
            HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofFile(metrics));
            Process promtool = new ProcessBuilder("promtool", "check", "metrics")
                    .redirectInput(metrics.toFile())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(promtool.getInputStream().readAllBytes(), UTF_8);
            assertEquals("", said, path);
        }
    }

    /** Scrapes both paths of an agent, the second like kube-prometheus scrapes the kubelet. */
    static String config(int port) {
        return RunningPrometheus.EACH_SECOND + """
                - job_name: kubepods
                  static_configs: [{targets: ["127.0.0.1:%1$d"]}]
                - job_name: kubelet
                  metrics_path: /metrics/cadvisor
                  static_configs: [{targets: ["127.0.0.1:%1$d"]}]
                  relabel_configs:
                  - {source_labels: [__metrics_path__], target_label: metrics_path}
                rule_files: [rules.yml]
                """.formatted(port);
    }

    private static void nothingIsLost(RunningPrometheus prometheus) throws IOException, InterruptedException {
        prometheus.assertNoScrapeFailed("");
        assertEquals(
                "1",
                prometheus.query(
                        "min(min_over_time((scrape_samples_scraped{job=\"kubepods\"} and up == 1)[1h:1s]) > bool"
                                + " 1000)"));
        assertEquals(
                "",
                prometheus.query("scrape_samples_scraped != scrape_samples_post_metric_relabeling"),
                "no sample was dropped");
        assertEquals(
                "1",
                prometheus.query("sum(increase(kubepods_container_cpu_throttled_periods_total[1h])) > bool 0"),
                "the demo's spinner is throttled");
    }

    /** Each rule has one series for each container. Like the kubelet's, those of sandboxes have an image, but no container name. */
    static void eachRuleHasEachContainerOnce(RunningPrometheus prometheus) throws IOException, InterruptedException {
        for (String rule : RULES) {
            prometheus.await("1", "count(" + rule + "{container!=\"\"}) == bool count(kubepods_container_info)");
            prometheus.await("1", "max(count by (namespace, pod, container) (" + rule + "))");
        }
    }

    /** The cAdvisor metrics in the dashboards and rules of kubernetes-mixin and kube-prometheus, with the labels that their queries need. */
    private static final List<String> QUERIED = Stream.of(
                    Stream.of(
                                    "cpu_usage_seconds_total",
                                    "memory_working_set_bytes",
                                    "memory_rss",
                                    "memory_cache",
                                    "memory_swap")
                            .map(metric -> metric + "{container!=\"\",image!=\"\",%s}"),
                    Stream.of("cpu_cfs_periods_total", "cpu_cfs_throttled_periods_total")
                            .map(metric -> metric + "{container!=\"\",%s}"),
                    Stream.of("fs_reads_total", "fs_reads_bytes_total", "fs_writes_total", "fs_writes_bytes_total")
                            .map(metric -> metric
                                    + "{container!=\"\",device=~\"(/dev.+)|mmcblk.+|nvme.+|sd.+|vd.+|xvd.+\",%s}"),
                    Stream.of("receive", "transmit")
                            .flatMap(way -> Stream.of("bytes", "packets", "packets_dropped")
                                    .map(what -> "network_" + way + "_" + what + "_total{%s}")))
            .flatMap(metrics -> metrics)
            .map(metric -> "container_"
                    + metric.formatted("namespace!=\"\",pod!=\"\",job=\"kubelet\",metrics_path=\"/metrics/cadvisor\""))
            .toList();

    private static void theMixinIsServed(RunningPrometheus prometheus) throws IOException, InterruptedException {
        for (String metric : QUERIED) {
            String what = metric.contains("_total{") ? "rate(" + metric + "[5m])" : metric;
            assertNotEquals("", prometheus.query("count(sum by (namespace, pod) (" + what + "))"), metric);
        }
        eachRuleHasEachContainerOnce(prometheus);
        prometheus.await("1", "count(ALERTS{alertname=\"CPUThrottlingHigh\", container=\"cart\"})");
        assertEquals(
                "",
                prometheus.query(
                        "count(ALERTS{alertname=\"CPUThrottlingHigh\", container!=\"pricing\"} unless on (namespace, pod, container)"
                                + " kubepods_container_cpu_throttle_ratio > 0)"));
        assertEquals(
                "",
                prometheus.query(
                        "count(ALERTS{alertname=\"CPUThrottlingHigh\", container!~\"auth|cart|pricing|search|suggest\"})"));
    }
}
