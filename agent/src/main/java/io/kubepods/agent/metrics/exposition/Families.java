package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.throttling.TickHistogram;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Declares the metric families of one kind of subject. {@link #help}, {@link #with} and {@link #text} complete the family added last.
 * Write each name in full, so that a search finds its declaration.
 *
 * <pre>
 * all.add("kubepods_pod_cpu_weight", pod -> …).help("CPU weight of the pod.");
 * all.add("kubepods_pod_sockets", "type").help("Sockets of the pod.").with("tcp", pod -> …).with("udp", pod -> …);
 * </pre>
 */
public class Families<T> {
    private final List<Family<T>> families = new ArrayList<>();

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
        families.add(new Family<>(name, "", List.of(labels), new ArrayList<>(), new ArrayList<>(), null, null));
        return this;
    }

    /** Adds a histogram. Subjects for which the function returns null have no series. */
    public Families<T> histogram(String name, Function<T, @Nullable TickHistogram> histogram) {
        families.add(new Family<>(name, "", List.of(), List.of(), List.of(), histogram, null));
        return this;
    }

    /** Adds a family in which each subject has a few of many label values. It takes memory only for the series that exist. */
    public Families<T> sparse(String name, List<String> labels, Family.Sparse<T> series) {
        families.add(new Family<>(name, "", labels, List.of(), List.of(), null, series));
        return this;
    }

    public void addAll(List<Family<T>> others) {
        families.addAll(others);
    }

    public Families<T> help(String text) {
        Family<T> last = last();
        families.set(
                families.size() - 1,
                new Family<>(
                        last.name(),
                        text,
                        last.labels(),
                        last.points(),
                        last.texts(),
                        last.histogram(),
                        last.sparse()));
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
        return families.get(families.size() - 1);
    }

    public List<Family<T>> toList() {
        return List.copyOf(families);
    }
}
