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
 * Builds the metric families of one kind of subject, such as a pod. {@link #help}, {@link #with}, {@link #text},
 * {@link #group} and {@link #needs} change the family added last. Write each name in full, so that a search finds it.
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

    /** Creates a builder whose families all belong to this group, and all need these files. */
    public Families(@Nullable MetricGroup group, Extra... needs) {
        commonGroup = group;
        commonNeeds = List.of(needs);
    }

    /** Adds a family with one series for each subject. The value NaN means no series. */
    public Families<T> add(String name, ToDoubleFunction<T> value) {
        return add(name).with(List.of(), value);
    }

    /** Adds a family with one series for each subject, for a count or bytes. A negative value means no series. */
    public Families<T> amount(String name, ToLongFunction<T> value) {
        return add(name, subject -> MetricUnits.of(value.applyAsLong(subject)));
    }

    /** Adds a family with these label names besides the subject's. Call {@link #with} for each of its series. */
    public Families<T> add(String name, String... labels) {
        return add(name, List.of(labels), /* histogram= */ null, /* sparse= */ null);
    }

    /** Adds a histogram. Subjects for which the function returns null have no series. */
    public Families<T> histogram(String name, Function<T, @Nullable TickHistogram> histogram) {
        return add(name, List.of(), histogram, /* sparse= */ null);
    }

    /** Adds a family in which each subject has a few of many label values. Only existing series take memory. */
    public Families<T> sparse(String name, List<String> labels, Family.Sparse<T> series) {
        return add(name, labels, /* histogram= */ null, series);
    }

    private Families<T> add(
            String name,
            List<String> labels,
            @Nullable Function<T, @Nullable TickHistogram> histogram,
            Family.@Nullable Sparse<T> sparse) {
        families.add(new Family<>(
                name,
                /* help= */ "",
                labels,
                /* points= */ new ArrayList<>(),
                /* texts= */ new ArrayList<>(),
                histogram,
                sparse,
                commonGroup,
                /* needs= */ new ArrayList<>()));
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

    /** Puts the last family into a group, so that {@code --metrics.disable} can leave the family out. */
    public Families<T> group(MetricGroup group) {
        families.set(families.size() - 1, last().withGroup(group));
        return this;
    }

    /**
     * Declares that the last family needs files that are not read by default. Each scrape of the family reads them.
     *
     * @param labelValues the label values of the series that need the files; none if all series do
     */
    public Families<T> needs(Extra files, String... labelValues) {
        last().needs().add(new Family.Need(files, List.of(labelValues)));
        return this;
    }

    /** Adds a series to the last family, for this value of the family's only label. */
    public Families<T> with(String labelValue, ToDoubleFunction<T> value) {
        return with(List.of(labelValue), value);
    }

    /** Adds a series to the last family, with one value for each of the family's labels. */
    public Families<T> with(List<String> labelValues, ToDoubleFunction<T> value) {
        last().points().add(new Family.Point<>(labelValues, value));
        return this;
    }

    /** Adds a label to the last family, whose value is computed from the subject. "" leaves the label out. */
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
