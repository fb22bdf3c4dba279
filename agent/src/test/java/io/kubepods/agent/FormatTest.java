package io.kubepods.agent;

import static io.kubepods.agent.support.Exposition.written;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.LocalHttp;
import io.kubepods.agent.support.OpenMetrics;
import io.kubepods.agent.support.ProtobufExposition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks one scrape in each format with a strict parser. */
class FormatTest {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    private static final String PROTOBUF =
            "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "worked-examples", "odd", "crio-crun", "empty"})
    void theSameSamplesInEachFormat(String node) throws Exception {
        AtomicLong now = new AtomicLong(1);
        try (Sources opened = new Sources(Fixtures.config(Fixtures.node(node)), now::get)) {
            opened.awaitNames();
            opened.sampler.sample(model -> model);
            now.addAndGet(2_000_000_000L); // differences from the spec are exported if they last
            CadvisorMetrics cadvisor = new CadvisorMetrics(opened.sampler, InstantSource.fixed(Instant.EPOCH));
            for (MetricSource metrics : List.of(new NodeMetrics(Diagnosed.of(opened.sampler)), cadvisor)) {
                Set<String> text = lines(Exposition.parse(string(written(Format.TEXT, metrics))));
                Set<String> openMetrics = lines(OpenMetrics.parse(string(written(Format.OPEN_METRICS, metrics)))
                        .samples());
                Set<String> protobuf = lines(ProtobufExposition.parse(written(Format.PROTOBUF, metrics))
                        .samples());

                assertTrue(text.size() > 2, () -> "only " + text);
                assertEquals(text, openMetrics);
                assertEquals(text, protobuf);
            }
        }
    }

    /** The headers of curl, a browser, Prometheus 2, Prometheus 3 with and without native histograms, and VictoriaMetrics. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEXT         | */*
            TEXT         | text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8
            OPEN_METRICS | application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1
            PROTOBUF     | application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.6,application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.2
            OPEN_METRICS | application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,application/openmetrics-text;version=0.0.1;q=0.5,text/plain;version=1.0.0;escaping=allow-utf-8;q=0.4,text/plain;version=0.0.4;q=0.3,*/*;q=0.2
            TEXT         | text/plain;version=0.0.4;q=1,*/*;q=0.1
            """)
    void eachClientGetsItsFormat(Format format, String accept) throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("empty")))) {
            assertEquals(
                    Optional.of(format.contentType()),
                    LocalHttp.get(agent, "/metrics", "Accept", accept).headers().firstValue("Content-Type"));
        }
    }

    @Test
    void onlyHistogramsHaveCreatedSeries() throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("kubeadm")))) {
            List<String> names = OpenMetrics.parse(string(get(agent, "/metrics", OPEN_METRICS))).samples().stream()
                    .map(Sample::name)
                    .toList();

            assertTrue(names.containsAll(List.of("kubepods_agent_reads_total", "process_cpu_seconds_total")));
            assertEquals(
                    List.of(),
                    names.stream()
                            .filter(name ->
                                    name.endsWith("_created") && !names.contains(name.replace("_created", "_bucket")))
                            .toList());
        }
    }

    /** The OpenTelemetry Collector would name a family of the type info without {@code _info}. */
    @Test
    void eachFamilyHasTheSameTypeInBothTextFormats() throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("kubeadm")))) {
            Set<String> text = types(string(get(agent, "/metrics", TEXT)));
            Set<String> openMetrics = types(string(get(agent, "/metrics", OPEN_METRICS)));

            assertTrue(text.containsAll(List.of("kubepods_pod_info gauge", "kubepods_agent_build_info gauge")));
            assertEquals(Set.of(), without(text, openMetrics));
        }
    }

    /** OpenMetrics names a counter without {@code _total}. */
    private static Set<String> types(String exposition) {
        return exposition
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.replace("# TYPE ", "").replace("_total counter", " counter"))
                .collect(Collectors.toSet());
    }

    /** Compares the names of all series, because values change between scrapes. */
    @Test
    @Tag("long")
    void everyFamilyOfTheDemoInEachFormat() throws Exception {
        try (Agent agent = Agent.start(Fixtures.demoConfig())) {
            Wait.until(
                    "the first ticks",
                    () -> ProtobufExposition.parse(get(agent, "/metrics", PROTOBUF))
                                    .nativeHistograms()
                            > 0);
            ProtobufExposition protobuf = ProtobufExposition.parse(get(agent, "/metrics", PROTOBUF));
            Set<String> openMetrics = names(OpenMetrics.parse(string(get(agent, "/metrics", OPEN_METRICS)))
                    .samples());
            Set<String> text = names(Exposition.parse(string(get(agent, "/metrics", TEXT))));
            Set<String> later = names(
                    ProtobufExposition.parse(get(agent, "/metrics", PROTOBUF)).samples());

            // New families may appear, but none may disappear.
            assertEquals(Set.of(), without(names(protobuf.samples()), openMetrics));
            assertEquals(Set.of(), without(openMetrics, text));
            assertEquals(Set.of(), without(text, later));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/metrics", "/metrics/cadvisor"})
    void servesTextToClientsThatAcceptNoFormat(String path) throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("empty")))) {
            HttpResponse<byte[]> response = send(agent, path, "application/json", "identity");

            assertEquals(200, response.statusCode());
            assertEquals(TEXT, response.headers().firstValue("Content-Type").orElseThrow());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TEXT, OPEN_METRICS, PROTOBUF})
    void compressesEachFormat(String format) throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("kubeadm")))) {
            String path = "/metrics/cadvisor?name%5B%5D=container_memory_rss&name%5B%5D=container_memory_cache";
            HttpResponse<byte[]> response = send(agent, path, format, "gzip");
            byte[] body = new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes();

            assertEquals(
                    "gzip", response.headers().firstValue("Content-Encoding").orElseThrow());
            assertEquals(string(get(agent, path, format)), string(body));
        }
    }

    private static final String GAUGE = "# TYPE a_bytes gauge\n# UNIT a_bytes bytes\n# HELP a_bytes A.\n";
    private static final String COUNTER = "# TYPE a counter\n# HELP a A.\n";

    @Test
    void readsOpenMetrics() {
        OpenMetrics read = OpenMetrics.parse(GAUGE + "a_bytes{x=\"1\"} 1.5\n# TYPE b counter\n"
                + "b_total 2.0 # {pid=\"7\"} 1.0 1700000000.5\nb_created 1.7E9\n# EOF\n");
        assertEquals(
                List.of("a_bytes{x=1} 1.5", "b_total{} 2.0", "b_created{} 1.7E9"),
                read.samples().stream().map(FormatTest::line).toList());
        assertEquals("{b_total{}={pid=7}}", read.exemplars().toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                GAUGE + "a_bytes 1\n",
                GAUGE + "# EOF",
                GAUGE + "# EOF\n# EOF\n",
                GAUGE + "\n# EOF\n",
                GAUGE + "a_bytes 1\n" + GAUGE + "# EOF\n",
                GAUGE + "a_bytes 1\na_bytes 1\n# EOF\n",
                GAUGE + "a_bytes 1 1700000000\n# EOF\n",
                GAUGE + "a_bytes 1 # {pid=\"7\"} 1\n# EOF\n",
                GAUGE + "a_bytes_total 1\n# EOF\n",
                "a 1\n# EOF\n",
                "# TYPE a gauge\n# UNIT a bytes\n# EOF\n",
                "# TYPE a_total counter\n# EOF\n",
                COUNTER + "a 1\n# EOF\n",
                COUNTER + "a_total -1\n# EOF\n",
                COUNTER + "a_total{x=1} 1\n# EOF\n",
                COUNTER + "a_total 1 # {x=\"" + "0123456789012345678901234567890123456789012345678901234567890123456789"
                        + "0123456789012345678901234567890123456789012345678901234567890123456789\"} 1\n# EOF\n",
                COUNTER + COUNTER + "# EOF\n",
                "# TYPE a thing\n# EOF\n"
            })
    void refusesWrongOpenMetrics(String text) {
        assertThrows(IllegalArgumentException.class, () -> OpenMetrics.parse(text));
    }

    @Test
    @Tag("stress")
    void refusesProtobufThatIsCutOffOrAltered() throws Exception {
        byte[] body;
        try (Agent agent = Agent.start(Fixtures.config(Fixtures.node("kubeadm")))) {
            body = get(
                    agent,
                    "/metrics/cadvisor?name[]=container_memory_rss&name[]=container_cpu_usage_seconds_total",
                    PROTOBUF);
        }
        String whole = ProtobufExposition.parse(body).samples().toString();
        int refused = 0;
        for (int length = 1; length < body.length; length++) {
            refused += isRefused(Arrays.copyOf(body, length)) ? 1 : 0;
        }
        assertEquals(body.length - 2, refused, "but for the end of the first family, no cut is a whole exposition");
        byte[] renamed = body.clone();
        int tag = string(body).indexOf("container_") - 2;
        renamed[tag] = (byte) (6 << 3 | 2);
        assertTrue(isRefused(renamed), "a field that is not of the schema");
        assertTrue(isRefused(string(body).repeat(2).getBytes(UTF_8)), whole);
    }

    private static boolean isRefused(byte[] body) {
        try {
            ProtobufExposition.parse(body);
            return false;
        } catch (RuntimeException _) {
            return true;
        }
    }

    /** Without creation times, which the text format does not have. */
    private static Set<String> lines(List<Sample> samples) {
        return samples.stream()
                .filter(sample -> !sample.name().endsWith("_created"))
                .map(FormatTest::line)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(some);
        return rest;
    }

    private static Set<String> names(List<Sample> samples) {
        return samples.stream()
                .map(Sample::name)
                .filter(name -> !name.endsWith("_created"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String line(Sample sample) {
        return sample.name() + sample.labels() + " " + sample.value();
    }

    private static String string(byte[] body) {
        return new String(body, UTF_8);
    }

    private static byte[] get(Agent agent, String path, String accept) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(agent, path, accept, "identity");
        assertEquals(200, response.statusCode());
        assertEquals(accept, response.headers().firstValue("Content-Type").orElseThrow());
        return response.body();
    }

    private static HttpResponse<byte[]> send(Agent agent, String path, String accept, String encoding)
            throws IOException, InterruptedException {
        String escaped = path.replace("[", "%5B").replace("]", "%5D");
        return LocalHttp.bytes(agent.address().getPort(), escaped, "Accept", accept, "Accept-Encoding", encoding);
    }
}
