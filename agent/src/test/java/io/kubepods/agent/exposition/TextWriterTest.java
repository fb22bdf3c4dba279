package io.kubepods.agent.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.agent.http.GzipBody;
import io.kubepods.throttling.TickHistogram;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the writer with those of the Prometheus library. */
class TextWriterTest {
    private static final ExpositionFormatWriter TEXT = PrometheusTextFormatWriter.create();
    private static final ExpositionFormatWriter OPEN_METRICS = OpenMetricsTextFormatWriter.builder()
            .setCreatedTimestampsEnabled(true)
            .build();

    private static final TickHistogram HISTOGRAM = new TickHistogram();

    static {
        for (double ratio : new double[] {0, 0, 0.3, 0.3, 0.95, 1}) {
            HISTOGRAM.observe(ratio);
        }
    }

    private static String text(ExpositionFormatWriter writer, MetricSnapshots snapshots) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writer.write(out, snapshots);
        return out.toString(UTF_8);
    }

    private static String written(ExpositionFormatWriter library, Scrape scrape) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new TextWriter(library).write(out, scrape);
        return out.toString(UTF_8);
    }

    private static MetricSnapshot gauge(String name, Object... labelsAndValues) {
        List<GaugeDataPointSnapshot> points = new ArrayList<>();
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            points.add(new GaugeDataPointSnapshot(
                    ((Number) labelsAndValues[i + 1]).doubleValue(), (Labels) labelsAndValues[i], null));
        }
        return new GaugeSnapshot(new MetricMetadata(name, "Help with a \\ and a\nline."), points);
    }

    private static MetricSnapshot counter(CounterDataPointSnapshot... points) {
        return new CounterSnapshot(new MetricMetadata("made", "Things made."), List.of(points));
    }

    static Stream<MetricSnapshots> snapshots() {
        Exemplar exemplar = Exemplar.builder().value(1).traceId("t").spanId("s").build();
        MetricSnapshot names = gauge(
                "a",
                Labels.of("pod", "pod"),
                1,
                Labels.of("pod", "q\"uo\\te\nd"),
                2,
                Labels.of("pod", "é𝄞"),
                3,
                Labels.EMPTY,
                4);
        return Stream.of(
                new MetricSnapshots(),
                new MetricSnapshots(names),
                new MetricSnapshots(gauge("none")),
                new MetricSnapshots(gauge("one", Labels.EMPTY, 1)),
                new MetricSnapshots(gauge("with.dots", Labels.of("a.b", "c"), 1, Labels.of("a.b", "d"), 2)),
                new MetricSnapshots(gauge("a", Labels.of("a.b", "c"), 1, Labels.of("a.b", "d"), 2)),
                new MetricSnapshots(
                        gauge("long", Labels.of("a", "x".repeat(50_000)), 1, Labels.of("a", "y".repeat(50_000)), 2)),
                new MetricSnapshots(counter(
                        new CounterDataPointSnapshot(1, Labels.of("a", "1"), null, 0),
                        new CounterDataPointSnapshot(2, Labels.of("a", "2"), exemplar, 0),
                        new CounterDataPointSnapshot(3, Labels.of("a", "3"), null, 1_700_000_000_123L),
                        new CounterDataPointSnapshot(4, Labels.of("a", "4"), null, 0, 1_700_000_000_456L),
                        new CounterDataPointSnapshot(5, Labels.of("a", "5"), null, 0))),
                new MetricSnapshots(
                        names,
                        new InfoSnapshot(
                                new MetricMetadata("build", "What it is."),
                                List.of(new InfoDataPointSnapshot(Labels.of("version", "1")))),
                        gauge("b", Labels.of("x", "1"), 1, Labels.of("x", "2"), Double.NaN)));
    }

    @ParameterizedTest
    @MethodSource("snapshots")
    void writesWhatTheLibraryWrites(MetricSnapshots snapshots) throws IOException {
        for (ExpositionFormatWriter library : List.of(TEXT, OPEN_METRICS)) {
            Scrape scrape = new Scrape(Set.of(), null);
            snapshots.forEach(scrape::add);
            assertEquals(text(library, snapshots), written(library, scrape));
        }
    }

    private static final Labels POD = Labels.of("namespace", "shop", "pod", "cart-0");

    /** Subjects with labels that sort before, between and after those of the families. */
    static Stream<List<Labels>> subjects() {
        return Stream.of(
                List.of(),
                List.of(Labels.EMPTY),
                List.of(POD),
                List.of(POD, Labels.of("namespace", "shop", "pod", "cart-1")),
                List.of(Labels.of("a", "1"), Labels.of("z", "2")),
                List.of(Labels.of("b", "1", "d", "2", "f", "3")),
                List.of(Labels.of("b", "q\"uo\\te\nd"), Labels.of("b", "é𝄞")),
                List.of(Labels.of("b", "x".repeat(50_000))));
    }

    private static List<Family<Labels>> families() {
        return new Families<Labels>("")
                .add("m_bytes", labels -> 1.5)
                .help("Has a unit.")
                .add("k_total", labels -> 2)
                .help("Counts; \\ and\na line.")
                .add("k_none", labels -> Double.NaN)
                .help("Never there.")
                .add("n_some", labels -> labels.size() == 2 ? Double.NaN : -0.25)
                .help("Not of all.")
                .add("p_by", "e")
                .help("With a label of its own.")
                .with("1\"2", labels -> 1e9)
                .with("2", labels -> Double.NaN)
                .with("3", labels -> Double.POSITIVE_INFINITY)
                .add("p_two_total", "g", "c")
                .help("With two, of which the second comes first.")
                .with(List.of("1", "2"), labels -> 12)
                .with(List.of("2", "1"), labels -> 21)
                .add("o_info", labels -> 1)
                .help("Told in labels.")
                .text("c", labels -> "3")
                .histogram("j", labels -> null)
                .help("None has it.")
                .histogram("i_ratio", labels -> labels.size() == 2 ? null : HISTOGRAM)
                .help("Some have.")
                .toList();
    }

    /**
     * Returns the lines with the series of each family sorted. The library sorts them by all labels, our writer by the subject's labels.
     */
    private static List<String> families(String text) {
        List<String> lines = new ArrayList<>();
        List<String> series = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith("#")) {
                lines.addAll(series.stream().sorted().toList());
                series.clear();
                lines.add(line);
            } else {
                series.add(line);
            }
        }
        lines.addAll(series.stream().sorted().toList());
        return lines;
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void writesFamiliesAsTheLibraryWritesThem(List<Labels> subjects) throws IOException {
        assertSameAsLibrary(new Table<>(families(), labels -> labels), subjects);
    }

    private static void assertSameAsLibrary(Table<Labels> table, List<Labels> subjects) throws IOException {
        List<MetricSnapshot> all = new ArrayList<>();
        table.collect(subjects, new Scrape(Set.of(), all::add));
        all.add(gauge("l_of_another", Labels.EMPTY, 1));
        for (ExpositionFormatWriter library : List.of(TEXT, OPEN_METRICS)) {
            assertEquals(
                    families(text(library, new MetricSnapshots(all))),
                    families(written(library, scrape(table, subjects))));
        }
        assertEquals(
                subjects.isEmpty() ? 0 : subjects.get(0).size() == 2 ? 5 : 7,
                scrape(table, subjects).families().size());
    }

    private static Scrape scrape(Table<Labels> table, List<Labels> subjects) {
        Scrape scrape = new Scrape(Set.of(), null);
        table.collect(subjects, scrape);
        scrape.add(gauge("l_of_another", Labels.EMPTY, 1));
        return scrape;
    }

    /** The compressed text of a family is repeated until a value or a name changes. */
    @Test
    void compressedScrapesHaveTheCurrentValues() throws IOException {
        double[] now = {0};
        Table<Labels> table = new Table<>(
                new Families<Labels>("")
                        .add("a_often", labels -> now[0])
                        .add("b_rarely", labels -> Math.floor(now[0] / 4))
                        .add("c_info", labels -> 1) // has names only
                        .toList(),
                labels -> labels);
        for (String name : List.of("cart", "shop")) {
            List<Labels> subjects = IntStream.range(0, 300)
                    .mapToObj(i -> Labels.of("pod", name + "-" + i))
                    .toList();
            for (int i = 0; i < 8; i++) {
                now[0]++;
                for (ExpositionFormatWriter library : List.of(TEXT, OPEN_METRICS, TEXT)) {
                    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
                    try (GzipBody gzip = new GzipBody(compressed, Integer.MAX_VALUE)) {
                        new TextWriter(library).write(gzip, scrape(table, subjects));
                    }
                    byte[] text =
                            new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray())).readAllBytes();
                    assertEquals(written(library, scrape(table, subjects)), new String(text, UTF_8));
                }
            }
        }
    }

    @Test
    void twoScrapesAtOnceShareNothing() throws IOException {
        double[] now = {1};
        Table<Labels> table =
                new Table<>(new Families<Labels>("").add("a", labels -> now[0]).toList(), labels -> labels);
        List<Labels> subjects = List.of(POD);
        written(TEXT, scrape(table, subjects)); // frees its place for a new one
        now[0] = 2;
        Scrape second = scrape(table, subjects);
        now[0] = 3;
        Scrape third = scrape(table, subjects);
        String expected = "a{namespace=\"shop\",pod=\"cart-0\"} ";
        assertTrue(written(TEXT, third).contains(expected + "3.0"));
        assertTrue(written(TEXT, second).contains(expected + "2.0"));
        assertThrows(IllegalStateException.class, () -> written(TEXT, second));
    }

    /** The writer keeps texts only for current subjects. */
    @Test
    void aTableFollowsItsSubjects() throws IOException {
        Table<Labels> table = new Table<>(families(), labels -> labels);
        for (List<Labels> subjects : subjects().toList()) {
            assertSameAsLibrary(table, subjects);
        }
    }

    private static String written(double value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TextBuffer buffer = new TextBuffer(out);
        buffer.append(value);
        buffer.end();
        return out.toString(UTF_8);
    }

    @Test
    @Tag("stress")
    void numbersAreThoseOfTheJdk() throws IOException {
        Random random = Seed.random(getClass());
        List<Double> numbers = new ArrayList<>(List.of(
                0.0,
                -0.0,
                1.0,
                -1.0,
                1e7,
                1e7 - 1,
                0.001,
                0.0009,
                0.000001,
                1e15,
                1e15 - 1,
                9007199254740992.0,
                0.1,
                1.0E22,
                Double.NaN,
                Double.MIN_VALUE,
                Double.MAX_VALUE,
                1.844633600E9,
                123456.789,
                100.0,
                0.5,
                1234567.8,
                12345678.9));
        for (int i = 0; i < 200_000; i++) {
            numbers.add((double) (random.nextLong() >> random.nextInt(64)));
            numbers.add((random.nextLong() >> random.nextInt(64)) / 1e6);
            numbers.add(Double.longBitsToDouble(random.nextLong()));
            numbers.add(random.nextInt(1_000) / 1_000.0);
        }
        for (double number : numbers) {
            if (!Double.isInfinite(number)) {
                String written = written(number);
                assertEquals(number, Double.parseDouble(written));
                // JDKs before 19 sometimes print more digits than needed (JDK-4511638).
                if (Runtime.version().feature() >= 19
                        || written.length() >= Double.toString(number).length()) {
                    assertEquals(Double.toString(number), written);
                }
            }
        }
        assertEquals("+Inf", written(Double.POSITIVE_INFINITY));
        assertEquals("-Inf", written(Double.NEGATIVE_INFINITY));
    }
}
