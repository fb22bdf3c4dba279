package io.kubepods.agent.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.RunningJar;
import io.prometheus.metrics.expositionformats.generated.Metrics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Serves 900 pods with 900 volumes, with the image's JVM options, an API server and a state file. {@code -Dlarge.rounds=20} runs longer, and
 * {@code -Dbenchmark.jvm=…} adds JVM options.
 */
@Tag("stress")
@SuppressWarnings("NonCanonicalType") // the canonical names of protobuf's classes contain its version
class LargeNodeJarIT {
    private static final int PODS = 900;

    /** Root, kubepods, burstable, the pod and its first container. */
    private static final int CGROUPS_OF_A_VOLUME = 5;

    @TempDir
    private Path directory;

    @Test
    void servesEverythingInEachFormatWithAndWithoutGzip() throws Exception {
        String jvm = (ImageJvm.THIS.options() + " " + System.getProperty("benchmark.jvm", "")).strip();
        try (BenchmarkNode node = BenchmarkNode.withVolumes(directory.resolve("node"), PODS);
                ApiServerProcess api = new ApiServerProcess(node);
                RunningJar jar = RunningJar.startWith(
                        jvm, api.flags(directory.resolve("state")).split(" ", -1))) {
            ApiServerProcess.awaitNames(jar);
            assertServed(jar);
        }
    }

    private static void assertServed(RunningJar jar) throws IOException {
        for (int round = 0; round < Integer.getInteger("large.rounds", 1); round++) {
            for (Format format : Format.values()) {
                assertMetrics(jar, format, "gzip");
                assertMetrics(jar, format, "identity");
            }
            for (String page : List.of("/", "/?view=advice", "/api/v1/node", "/api/v1/advice")) {
                assertFalse(jar.get(page).isEmpty(), page);
            }
        }
        String own =
                jar.get("/metrics?name%5B%5D=kubepods_agent_containers_left_out&name%5B%5D=kubepods_agent_read_errors");
        assertTrue(own.endsWith("\nkubepods_agent_containers_left_out 0.0\n"), own);
    }

    private static void assertMetrics(RunningJar jar, Format format, String encoding) throws IOException {
        try (InputStream body = open(jar, "/metrics", format, encoding)) {
            assertEquals(3 * PODS, count(body, format, "kubepods_container_memory_usage_bytes", "order-api"));
        }
        try (InputStream body = open(jar, "/metrics/cadvisor", format, encoding)) {
            assertEquals(CGROUPS_OF_A_VOLUME * PODS, count(body, format, "container_fs_writes_total", "/dev/rbd"));
        }
    }

    private static InputStream open(RunningJar jar, String path, Format format, String encoding) throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + jar.port() + path).toURL().openConnection();
        connection.setRequestProperty("Accept", format.contentType());
        connection.setRequestProperty("Accept-Encoding", encoding);
        InputStream body = connection.getInputStream();
        assertEquals(format.contentType(), connection.getContentType());
        return encoding.equals("gzip") ? new GZIPInputStream(body, 1 << 16) : body;
    }

    /** Reads the whole body, and counts the series of a family with a label value that begins with the prefix. */
    private static long count(InputStream body, Format format, String name, String prefix) throws IOException {
        if (format != Format.PROTOBUF) {
            return new BufferedReader(new InputStreamReader(body, UTF_8))
                    .lines()
                    .filter(line -> line.startsWith(name) && line.contains('"' + prefix))
                    .count();
        }
        long count = 0;
        Metrics.MetricFamily family;
        while ((family = Metrics.MetricFamily.parseDelimitedFrom(body)) != null) {
            if (family.getName().equals(name)) {
                count += family.getMetricList().stream()
                        .filter(metric -> metric.getLabelList().stream()
                                .anyMatch(label -> label.getValue().startsWith(prefix)))
                        .count();
            }
        }
        return count;
    }
}
