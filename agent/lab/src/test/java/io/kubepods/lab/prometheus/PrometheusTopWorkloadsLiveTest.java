package io.kubepods.lab.prometheus;

import io.kubepods.Repository;
import io.kubepods.dashboards.Dashboard;
import io.kubepods.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The panel and the manual's queries that rank the workloads of a week. */
class PrometheusTopWorkloadsLiveTest {
    /**
     * A day stands for the week, because promtool loads only 10,000 samples. The worker is always at its limit. The API's first pod is delayed for a tenth of its time.
     * The API's first pod is killed four times and replaced in the middle of the day, and its second pod is killed once.
     * The database is killed three times, and three times more after it was created again.
     */
    private static final String WEEK =
            """
            tests:
              - interval: 5m
                input_series:
                  - {series: 'kubepods_container_cpu_delayed_seconds_total{instance="a", namespace="shop", pod="worker-0", workload="worker", container="c"}', values: 0+300x300}
                  - {series: 'kubepods_container_cpu_delayed_seconds_total{instance="a", namespace="shop", pod="worker-0", workload="worker", container="proxy"}', values: 0+150x300}
                  - {series: 'kubepods_container_cpu_delayed_seconds_total{instance="a", namespace="shop", pod="api-old", workload="api", container="c"}', values: 0+30x155 stale}
                  - {series: 'kubepods_container_cpu_delayed_seconds_total{instance="a", namespace="shop", pod="api-new", workload="api", container="c"}', values: _x156 0x144}
                  - {series: 'kubepods_ooms_total{%1$s, workload="api"}', values: _x49 0 1x9 4x95 stale}
                  - {series: 'kubepods_ooms_total{%2$s, workload="api"}', values: _x199 0 1x100}
                  - {series: 'kubepods_ooms_total{%3$s, workload="db"}', values: _x19 0 1 2 3x30 stale _x45 0 1 2 3x198}
                promql_expr_test:
            """.formatted(killed("api-old"), killed("api-new"), killed("db-0").replace("\"a\"", "\"b\""));

    @TempDir
    Path directory;

    @Test
    void theRankingIncludesDeletedPodsAndThoseAlwaysAtTheirLimit() throws Exception {
        StringBuilder test = new StringBuilder(WEEK);
        for (String delayed : List.of(
                panel("Workloads that were delayed the longest"),
                inManual("increase(kubepods_container_cpu_delayed"))) {
            test.append(expect("round((" + delayed + ") / 3600)", sample("worker", 24) + ", " + sample("api", 1)));
        }
        test.append(expect(inManual("ooms_total"), sample("api", 5) + ", " + sample("db", 6)));
        Path file = Files.writeString(directory.resolve("test.yaml"), test);
        Lab.check(new ProcessBuilder("promtool", "test", "rules", file.toString()));
    }

    private static String killed(String pod) {
        return "instance=\"a\", namespace=\"shop\", pod=\"" + pod + "\", container=\"c\", cause=\"container_limit\"";
    }

    private static String sample(String workload, int value) {
        return "{labels: '{namespace=\"shop\", workload=\"" + workload + "\"}', value: " + value + "}";
    }

    private static String expect(String query, String samples) {
        return "      - {expr: '%s', eval_time: 25h, exp_samples: [%s]}\n"
                .formatted(query.replace('\n', ' ').replace("7d", "1d"), samples);
    }

    private static String panel(String title) {
        Dashboard cluster = Dashboard.all().getFirst();
        String query = cluster.panels().stream()
                .filter(each -> each.title().equals(title))
                .findAny()
                .orElseThrow()
                .targets()
                .getFirst()
                .expression();
        return cluster.expand(query).replace("$__range", "7d").replaceAll("\\$\\w+", ".*");
    }

    private static String inManual(String metric) {
        return ManualQueries.inBlocks(Repository.path("docs/queries.md"))
                .filter(query -> query.contains("7d") && query.contains(metric))
                .findFirst()
                .orElseThrow();
    }
}
