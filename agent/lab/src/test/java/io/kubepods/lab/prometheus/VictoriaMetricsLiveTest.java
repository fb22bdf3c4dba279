package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real VictoriaMetrics scrapes both pages of a node with 250 pods. Needs {@code victoria-metrics} on the PATH. */
class VictoriaMetricsLiveTest {
    private static final int PODS = 250;

    @TempDir
    private Path directory;

    private int port;

    @ParameterizedTest
    @CsvSource({"lean,", "full,-promscrape.maxScrapeSize=64MiB"})
    void storesEveryContainerAndAcceptsTheRules(String profile, String flag) throws Exception {
        try (BenchmarkNode node = new BenchmarkNode(directory.resolve("node"), PODS);
                RunningJar jar = RunningJar.start(
                        Stream.concat(Stream.of(node.flags()), Stream.of("--metrics.profile=" + profile))
                                .toArray(String[]::new))) {
            assertEquals(flag != null, jar.get("/metrics/cadvisor").length() > 16 << 20, "exceeds the default limit");
            Process server = start(jar, flag == null ? "" : flag);
            try {
                for (String metric : new String[] {
                    "kubepods_container_memory_working_set_bytes", "container_memory_working_set_bytes"
                }) {
                    await(server, "count(" + metric + "{namespace=\"shop\",container!=\"\"})", 3 * PODS);
                }
                for (JsonNode rule : Rules.all()) {
                    assertEquals(
                            "success",
                            query(rule.get("expr").asString()).path("status").asString());
                }
                assertThatAFirstOomCountsOnce(server);
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    /** Both series are new. One has an OOM that is too old for the alert. */
    private void assertThatAFirstOomCountsOnce(Process server) throws IOException {
        long now = System.currentTimeMillis();
        String sample = "kubepods_container_oom_last_timestamp_seconds{pod=\"%s\",cause=\"container_limit\"} %d %d\n";
        URLConnection post = URI.create("http://127.0.0.1:" + port + "/api/v1/import/prometheus")
                .toURL()
                .openConnection();
        post.setDoOutput(true);
        post.getOutputStream()
                .write((sample.formatted("new", now / 1_000 - 70, now - 60_000)
                                + sample.formatted("old", now / 1_000 - 7_200, now - 60_000))
                        .getBytes(UTF_8));
        post.getInputStream().close();
        await(server, "count(last_over_time(kubepods_container_oom_last_timestamp_seconds{pod=~'new|old'}[15m]))", 2);
        JsonNode firing = query(Rules.expanded("KubepodsOom")).at("/data/result");
        assertEquals(List.of("new"), firing.findValuesAsString("pod"));
        assertEquals("1", firing.at("/0/value/1").asString());
    }

    private Process start(RunningJar jar, String flag) throws IOException {
        // It does not log the port that it gets for 0.
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(directory.resolve("scrape.yml"), """
                global: {scrape_interval: 5s}
                scrape_configs:
                - {job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%1$d"]}]}
                - {job_name: kubelet, honor_labels: true, metrics_path: /metrics/cadvisor, static_configs: [{targets: ["127.0.0.1:%1$d"]}]}
                """.formatted(jar.port()));
        String command =
                "victoria-metrics -storageDataPath=data -promscrape.config=scrape.yml -search.latencyOffset=1s -search.disableCache"
                        + " -loggerLevel=WARN -httpListenAddr=127.0.0.1:" + port + " " + flag;
        return new ProcessBuilder(command.strip().split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private void await(Process server, String expression, int expected) throws IOException {
        while (query(expression).at("/data/result/0/value/1").asInt(0) != expected) {
            String log = Files.readString(directory.resolve("log"));
            assertTrue(server.isAlive() && !log.contains("maxScrapeSize") && !Thread.interrupted(), log);
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    private JsonNode query(String expression) throws IOException {
        URI uri =
                URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
        try (InputStream body = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(body);
        } catch (ConnectException e) {
            return new ObjectMapper().missingNode(); // still starting
        }
    }
}
