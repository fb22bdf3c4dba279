package io.kubepods.agent.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.Diagnosed;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Checks that no counter falls as long as its subject is the same. */
public final class ServedCounters {
    /** A counter that is missing in this many scrapes is forgotten. */
    private static final int REMEMBERED = 40;

    public static final String WHILE_SERVED = "while served ";

    private static final List<String> SUFFIXES = List.of("_total", "_bucket", "_count", "_sum");

    private final Map<String, Last> byName = new HashMap<>();
    private long scrape;
    private long compared;

    private record Last(double value, String of, long scrape) {}

    /**
     * @param of returns the subject of a sample. It changes with a restart. If it starts with {@link #WHILE_SERVED}, it also changes after
     *     the sample was missing for a while
     * @throws AssertionError with the first counter that fell
     */
    public void check(List<Sample> samples, Function<Sample, String> of) {
        scrape++;
        for (Sample sample : samples) {
            if (SUFFIXES.stream().noneMatch(sample.name()::endsWith)) {
                continue;
            }
            String name = sample.name() + sample.labels();
            Last current = new Last(sample.value(), of.apply(sample), scrape);
            Last before = byName.put(name, current);
            boolean isOther = current.of.startsWith(WHILE_SERVED) && before != null && before.scrape < scrape - 1;
            if (before != null && before.of.equals(current.of) && !isOther) {
                compared++;
                if (current.value < before.value) {
                    throw new AssertionError(name + " of " + current.of + " fell from " + before.value + " to "
                            + current.value + " within " + (scrape - before.scrape) + " scrapes");
                }
            }
        }
        byName.values().removeIf(last -> last.scrape < scrape - REMEMBERED);
    }

    /** The number of comparisons so far. */
    public long compared() {
        return compared;
    }

    /** The current samples. */
    public static List<Sample> read(MetricSource source, Format format) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        format.write(source, out);
        String text = out.toString(UTF_8);
        return format == Format.TEXT
                ? Exposition.parse(text)
                : OpenMetrics.parse(text).samples();
    }

    /** The subjects of the samples with this label. */
    public static double sum(List<Sample> samples, String name, String label, String value) {
        return Exposition.of(samples, name).stream()
                .filter(sample -> sample.label(label).equals(value))
                .mapToDouble(Sample::value)
                .sum();
    }

    /** Scrapes kubepods_container_problem with the smallest profile. */
    public static List<Exposition.Sample> problems(NodeSampler sampler) throws IOException {
        MetricSettings settings = new MetricSettings(Map.of(), Profile.of("essential", List.of()), Set.of());
        return Exposition.of(
                read(new NodeMetrics(Diagnosed.of(sampler), settings), Format.TEXT), "kubepods_container_problem");
    }
}
