package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.RunningJar;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a real Prometheus 2 or 3 finds the same series in each format. Prometheus 2 has no setting for the format: it requests
 * OpenMetrics, or protobuf with native histograms.
 */
class PrometheusFormatsLiveTest {
    private static final String JOB = """
            - job_name: %s
              scrape_protocols: [%s]
              %sstatic_configs: [{targets: ["127.0.0.1:%d"]}]
            """;

    @TempDir
    private Path directory;

    @Test
    void prometheus3TakesEachFormat() throws Exception {
        if (!RunningPrometheus.isAtLeast(3, 0)) {
            prometheus2TakesProtobuf();
            return;
        }
        try (RunningJar demo = RunningJar.start("--demo")) {
            // Before 3.8, native histograms need a flag instead of a setting.
            boolean hasSetting = RunningPrometheus.isAtLeast(3, 8);
            String[] flags = hasSetting ? new String[0] : new String[] {"--enable-feature=native-histograms"};
            String config = RunningPrometheus.EACH_SECOND
                    + JOB.formatted("text", "PrometheusText0.0.4", "", demo.port())
                    + JOB.formatted("openmetrics", "OpenMetricsText1.0.0", "", demo.port())
                    + JOB.formatted(
                            "protobuf",
                            "PrometheusProto",
                            (hasSetting ? "scrape_native_histograms: true\n  " : "")
                                    + "always_scrape_classic_histograms: true\n  ",
                            demo.port());
            try (RunningPrometheus prometheus = new RunningPrometheus(directory, config, flags)) {
                prometheus.awaitScrapes(20);
                prometheus.assertNoScrapeFailed("");
                // Only native histograms have a name without a suffix.
                String all = "{__name__=~\"kubepods_.*\", __name__!~\".*_(created|tick_ratio)\"}";
                String named = "label_replace(" + all + ", \"name\", \"$1\", \"__name__\", \"(.+)\")";
                prometheus.await("", "count without (job) (" + named + ") != 3");
                prometheus.await("1", "count(" + all + ") > bool 3000");
                prometheus.await("1", nativeQuantile("job=\"protobuf\""));
                assertEquals(List.of(), prometheus.complaints());
            }
        }
    }

    private void prometheus2TakesProtobuf() throws Exception {
        try (RunningJar demo = RunningJar.start("--demo", "--web.private-reports=false");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory,
                        RunningPrometheus.EACH_SECOND + "- job_name: protobuf\n"
                                + "  static_configs: [{targets: [\"127.0.0.1:" + demo.port() + "\"]}]\n",
                        "--enable-feature=native-histograms,exemplar-storage")) {
            prometheus.awaitScrapes(20);
            prometheus.assertNoScrapeFailed("");
            prometheus.await("1", nativeQuantile("job=\"protobuf\""));
            prometheus.await("1", "max(kubepods_ooms_total) >= bool 1");
            assertEquals("", prometheus.query("kubepods_container_cpu_throttle_tick_ratio_count"));
            String exemplars =
                    prometheus.get("/api/v1/query_exemplars?query=kubepods_ooms_total&start=0&end=9999999999");
            assertTrue(exemplars.contains("\"command\":"), exemplars);
            assertEquals(List.of(), prometheus.complaints());
        }
    }

    /** Checks the native histogram of the demo's container that is throttled in most periods. */
    private static String nativeQuantile(String labels) {
        return "histogram_quantile(0.9, sum(rate(kubepods_container_cpu_throttle_tick_ratio{container=\"cart\", "
                + labels + "}[1m]))) > bool 0.1";
    }
}
