package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.measure.throttling.TickHistogram;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.generated.Metrics;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what tables write in each format with what the Prometheus library writes. */
@SuppressWarnings("NonCanonicalType") // the canonical names of protobuf's classes contain its version
class TableTest {
    private static final TickHistogram HISTOGRAM = histogram(0, 0, 0.3, 0.3, 0.95, 1);

    private static final Table.Exemplars<Labels> EXEMPLARS =
            subject -> subject.equals(TableTest.POD) ? exemplar("a \"b\"\\\n") : null;

    private static TickHistogram histogram(double... ratios) {
        TickHistogram histogram = new TickHistogram();
        Arrays.stream(ratios).forEach(histogram::observe);
        return histogram;
    }

    private static Exemplar exemplar(String command) {
        return Exemplar.builder()
                .value(1)
                .labels(Labels.of("command", command, "pid", "7"))
                .timestampMillis(1_700_000_000_050L)
                .build();
    }

    private static String text(Format format, ExpositionFormatWriter writer, MetricSnapshots snapshots)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writer.write(out, snapshots);
        // The one intended difference: infos are gauges in OpenMetrics too.
        return readable(format, out.toByteArray())
                .replaceAll("# TYPE (\\w+) info\n# HELP \\1 ", "# TYPE $1_info gauge\n# HELP $1_info ");
    }

    private static String written(Scrape scrape) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        scrape.writeTo(out);
        return readable(scrape.format, out.toByteArray());
    }

    /** Google's parser turns protobuf into a comment for each family and a line for each series, here without times of creation. */
    private static String readable(Format format, byte[] body) throws IOException {
        if (format != Format.PROTOBUF) {
            return new String(body, UTF_8);
        }
        List<String> lines = new ArrayList<>();
        for (ByteArrayInputStream in = new ByteArrayInputStream(body); in.available() > 0; ) {
            Metrics.MetricFamily family = Metrics.MetricFamily.parseDelimitedFrom(in);
            lines.add("# " + family.toBuilder().clearMetric());
            family.getMetricList()
                    .forEach(
                            metric -> lines.add(metric.toString().replaceFirst(" *created_timestamp \\{[^}]*}\n", "")));
        }
        return lines.stream().map(line -> line.replace('\n', ' ')).collect(Collectors.joining("\n"));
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
        for (Format format : Format.values()) {
            Scrape scrape = new Scrape(format, Set.of());
            snapshots.forEach(scrape::add);
            String expected = text(format, format.library, snapshots);
            assertEquals(
                    format == Format.OPEN_METRICS ? expected.replaceAll("(build_info.*) 1\n", "$1 1.0\n") : expected,
                    written(scrape));
        }
    }

    @Test
    void labelsOnlyNewSubjectsAndKeepsTheOrder() throws IOException {
        Families<Integer> all = new Families<>();
        all.add("a_value", number -> number).help("A value.");
        all.add("a_info", _ -> 1).help("Always 1.").text("text", number -> "t" + number);
        Function<Integer, Labels> labels = number -> Labels.of("pod", "p" + number);
        Set<Integer> labelled = new HashSet<>();
        Table<Integer> table = new Table<>(
                all.toList(),
                number -> {
                    labelled.add(number);
                    return labels.apply(number);
                },
                number -> number);
        Random random = Seed.random(TableTest.class);
        List<Integer> subjects = new ArrayList<>(IntStream.range(0, 500).boxed().toList());
        for (int next = 500; next < 600; next++) {
            Scrape kept = new Scrape(Format.TEXT, Set.of());
            table.collect(List.copyOf(subjects), kept);
            assertTrue(next == 500 || labelled.size() <= 10, "the new one and those of a binary search: " + labelled);
            labelled.clear();

            Scrape fresh = new Scrape(Format.TEXT, Set.of());
            new Table<>(all.toList(), labels).collect(subjects, fresh);
            assertEquals(written(fresh), written(kept));
            subjects.set(random.nextInt(subjects.size()), next);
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
                List.of(
                        Labels.of("b", "q\"uo\\te\nd"),
                        Labels.of("b", "é𝄞"),
                        Labels.of("b", ""),
                        Labels.of("b", "\\n\r\\")),
                List.of(Labels.of("b", "x".repeat(50_000))));
    }

    private static List<Family<Labels>> families() {
        return new Families<Labels>()
                .add("m_bytes", _ -> 1.5)
                .help("Has a unit.")
                .add("k_total", _ -> 2)
                .help("Counts; \\ and\na line.")
                .add("k_none", _ -> Double.NaN)
                .help("Never there.")
                .add("n_some", labels -> labels.size() == 2 ? Double.NaN : -0.25)
                .help("Not of all.")
                .add("p_by", "e")
                .help("With a label of its own.")
                .with("1\"2", _ -> 1e9)
                .with("2", _ -> Double.NaN)
                .with("3", _ -> Double.POSITIVE_INFINITY)
                .add("p_two_total", "g", "c")
                .help("With two, of which the second comes first.")
                .with(List.of("1", "2"), _ -> 12)
                .with(List.of("2", "1"), _ -> 21)
                .add("o_info", _ -> 1)
                .help("Told in labels.")
                .text("c", _ -> "3")
                .histogram("j", _ -> null)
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
        assertSameAsLibrary(families(), new Table<>(families(), labels -> labels), subjects);
    }

    /** The library leaves it out. */
    @Test
    void protobufHasTheTimeWhenAHistogramWasCreated() throws IOException {
        var created = Metrics.Histogram.parseFrom(Histograms.protobuf(HISTOGRAM).toBytes())
                .getCreatedTimestamp();
        assertEquals(
                Instant.ofEpochMilli(HISTOGRAM.createdMillis()),
                Instant.ofEpochSecond(created.getSeconds(), created.getNanos()));
    }

    /** Native buckets with gaps of every length, and counts that rise and fall. */
    @Test
    void writesHistogramsAsTheLibraryWritesThem() throws IOException {
        Random random = Seed.random(getClass());
        for (int ticks : new int[] {0, 1, 2, 3, 5, 8, 13, 21, 34, 100, 100_000}) {
            TickHistogram histogram =
                    histogram(random.doubles(ticks).map(x -> x * x * x).toArray());
            List<Family<Labels>> families = new Families<Labels>()
                    .histogram("a", _ -> histogram)
                    .help("A.")
                    .toList();
            assertSameAsLibrary(families, new Table<>(families, labels -> labels), List.of(POD));
        }
    }

    private static void assertSameAsLibrary(List<Family<Labels>> families, Table<Labels> table, List<Labels> subjects)
            throws IOException {
        List<MetricSnapshot> all = new ArrayList<>(List.of(gauge("l_of_another", Labels.EMPTY, 1)));
        families.forEach(family -> all.add(LibrarySnapshots.of(family, subjects, EXEMPLARS)));
        for (Format format : Format.values()) {
            ExpositionFormatWriter library = format == Format.OPEN_METRICS
                    ? OpenMetricsTextFormatWriter.builder()
                            .setCreatedTimestampsEnabled(true)
                            .build()
                    : format.library;
            assertEquals(
                    families(text(format, library, new MetricSnapshots(all))),
                    families(written(scrape(format, table, subjects, EXEMPLARS))));
        }
    }

    private static Scrape scrape(
            Format format, Table<Labels> table, List<Labels> subjects, Table.Exemplars<Labels> exemplars) {
        Scrape scrape = new Scrape(format, Set.of());
        table.collect(subjects, exemplars, scrape);
        scrape.add(gauge("l_of_another", Labels.EMPTY, 1));
        return scrape;
    }

    @Test
    void aSparseFamilyIsWrittenLikeOneWithAllPoints() throws IOException {
        List<Labels> subjects = Stream.of("xz", "", "y")
                .map(disks -> Labels.of("a", disks, "z", "1"))
                .toList();
        Families<Labels> dense = new Families<Labels>().add("a_total", "disk");
        for (String disk : List.of("x", "y", "z")) {
            dense.with(disk, labels -> labels.getValue(0).contains(disk) ? disk.charAt(0) : Double.NaN);
        }
        Families<Labels> sparse = new Families<Labels>().sparse("a_total", List.of("disk"), (labels, each) -> {
            for (char disk : labels.getValue(0).toCharArray()) {
                each.accept(EncodedLabels.of(Labels.of("disk", "" + disk)), disk);
            }
        });
        assertSameAsLibrary(
                dense.help("A.").toList(), new Table<>(sparse.help("A.").toList(), labels -> labels), subjects);
    }

    @Test
    void twoScrapesAtOnceShareNothing() throws IOException {
        double[] value = {1};
        Table<Labels> table =
                new Table<>(new Families<Labels>().add("a", _ -> value[0]).toList(), labels -> labels);
        List<Labels> subjects = List.of(POD);
        written(scrape(Format.TEXT, table, subjects, EXEMPLARS)); // frees its place for a new one
        value[0] = 2;
        Scrape second = scrape(Format.TEXT, table, subjects, EXEMPLARS);
        value[0] = 3;
        Scrape third = scrape(Format.TEXT, table, subjects, EXEMPLARS);
        String expected = "a{namespace=\"shop\",pod=\"cart-0\"} ";
        assertTrue(written(third).contains(expected + "3.0"));
        assertTrue(written(second).contains(expected + "2.0"));
        assertThrows(IllegalStateException.class, () -> written(second));
    }

    /** The writer keeps texts only for current subjects. */
    @Test
    void aTableFollowsItsSubjects() throws IOException {
        Table<Labels> table = new Table<>(families(), labels -> labels);
        for (List<Labels> subjects : subjects().toList()) {
            assertSameAsLibrary(families(), table, subjects);
        }
    }

    private static String written(double value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        OutputBuffer buffer = new OutputBuffer(out);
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
                assertEquals(Double.toString(number), written);
            }
        }
        assertEquals("+Inf", written(Double.POSITIVE_INFINITY));
        assertEquals("-Inf", written(Double.NEGATIVE_INFINITY));
    }
}
