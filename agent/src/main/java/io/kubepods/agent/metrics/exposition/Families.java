package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.readers.Extra;
import io.kubepods.measure.throttling.TickHistogram;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Declares the metric families of one kind of subject. {@link #help}, {@link #with}, {@link #text}, {@link #group} and {@link #needs} complete
 * the family added last. Write each name in full, so that a search finds its declaration.
 *
 * <pre>
 * all.add("kubepods_pod_cpu_weight", pod -> …).help("CPU weight of the pod.");
 * all.add("kubepods_pod_sockets", "type").help("Sockets of the pod.").with("tcp", pod -> …).with("udp", pod -> …)
 *         .group(MetricGroup.NETWORK).needs(Extra.CONNECTIONS);
 * </pre>
 */
public class Families<T> {
    private final List<Family<T>> families = new ArrayList<>();
    private final @Nullable MetricGroup commonGroup;
    private final List<Extra> commonNeeds;

    public Families() {
        this(null);
    }

    /** For families that all belong to one group, and need the same files. */
    public Families(@Nullable MetricGroup group, Extra... needs) {
        commonGroup = group;
        commonNeeds = List.of(needs);
    }

    /** Adds a family without labels of its own. */
    public Families<T> add(String name, ToDoubleFunction<T> value) {
        return add(name).with(List.of(), value);
    }

    /** Adds a family without labels of its own for a count or bytes. Negative means absent. */
    public Families<T> amount(String name, ToLongFunction<T> value) {
        return add(name, subject -> MetricUnits.of(value.applyAsLong(subject)));
    }

    /** Adds a family with labels of its own. */
    public Families<T> add(String name, String... labels) {
        return add(name, List.of(labels), null, null);
    }

    /** Adds a histogram. Subjects for which the function returns null have no series. */
    public Families<T> histogram(String name, Function<T, @Nullable TickHistogram> histogram) {
        return add(name, List.of(), histogram, null);
    }

    /** Adds a family in which each subject has a few of many label values. It takes memory only for the series that exist. */
    public Families<T> sparse(String name, List<String> labels, Family.Sparse<T> series) {
        return add(name, labels, null, series);
    }

    private Families<T> add(
            String name,
            List<String> labels,
            @Nullable Function<T, @Nullable TickHistogram> histogram,
            Family.@Nullable Sparse<T> sparse) {
        families.add(new Family<>(
                name,
                "",
                labels,
                new ArrayList<>(),
                new ArrayList<>(),
                histogram,
                sparse,
                commonGroup,
                new ArrayList<>()));
        commonNeeds.forEach(this::needs);
        return this;
    }

    public void addAll(List<Family<T>> others) {
        families.addAll(others);
    }

    public Families<T> help(String text) {
        families.set(families.size() - 1, last().withHelp(text));
        return this;
    }

    /** Lets {@code --metrics.disable} leave the family out. */
    public Families<T> group(MetricGroup group) {
        families.set(families.size() - 1, last().withGroup(group));
        return this;
    }

    /**
     * Makes each scrape with this family read files that are otherwise not read.
     *
     * @param labelValues of the series that need the files; none if all do
     */
    public Families<T> needs(Extra files, String... labelValues) {
        last().needs().add(new Family.Need(files, List.of(labelValues)));
        return this;
    }

    public Families<T> with(String labelValue, ToDoubleFunction<T> value) {
        return with(List.of(labelValue), value);
    }

    public Families<T> with(List<String> labelValues, ToDoubleFunction<T> value) {
        last().points().add(new Family.Point<>(labelValues, value));
        return this;
    }

    /** Adds a label that has a value instead of the series, as in info families. */
    public Families<T> text(String label, Function<T, String> value) {
        last().texts().add(new Family.Text<>(label, value));
        return this;
    }

    private Family<T> last() {
        return families.getLast();
    }

    public List<Family<T>> toList() {
        return List.copyOf(families);
    }
}
