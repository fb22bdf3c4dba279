package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.readers.Extra;
import io.kubepods.measure.throttling.TickHistogram;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Labels;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values of all families of one kind of subject, such as containers, into a scrape. A subject's labels are
 * built once, and cached until its key changes.
 *
 * <p>Used only by the thread that holds the sampler's lock.
 */
public final class Table<T> {
    /** The size of a batch. All families read one batch of subjects before the next, so it stays in the CPU's cache. */
    private static final int SUBJECTS_AT_ONCE = 16;

    private final List<Family<T>> families;
    private final List<FamilyValues.Template> templates;
    private final List<List<Extra>> extras; // the optional files that each family needs
    private final Function<T, Labels> labelsOf;
    private final Function<T, Object> keyOf;

    /** The subjects of the last scrape. Held softly, because they may be deleted, and no further scrape may come. */
    private SoftReference<LabelledSubjects<T>> cachedSubjects = new SoftReference<>(null);

    /** A family with a row for each subject. */
    private record Grid<T>(Family<T> family, FamilyValues values) {}

    /** Creates a table for a few subjects. It builds all their labels again whenever the list changes. */
    public Table(List<Family<T>> families, Function<T, Labels> labelsOf) {
        this(families, labelsOf, _ -> new Object());
    }

    /** Creates a table that caches labels by key. Equal keys must mean equal labels, including all text labels. */
    public Table(List<Family<T>> families, Function<T, Labels> labelsOf, Function<T, Object> keyOf) {
        this.keyOf = keyOf;
        this.families = families;
        this.templates = families.stream().map(FamilyValues.Template::new).toList();
        this.extras = families.stream().map(Family::extras).toList();
        this.labelsOf = labelsOf;
    }

    /** Returns an example event for a counter, with labels and a time. */
    public interface Exemplars<T> {
        @Nullable
        Exemplar of(T subject);
    }

    /** True if the scrape wants any of the families. */
    public boolean isWanted(Scrape scrape) {
        return templates.stream().anyMatch(template -> scrape.wants(template.name));
    }

    /** Adds to the set the optional files that the wanted families need. */
    public void addExtras(Scrape scrape, Set<Extra> to) {
        for (int i = 0; i < families.size(); i++) {
            if (!extras.get(i).isEmpty() && scrape.wants(templates.get(i).name)) {
                to.addAll(extras.get(i));
            }
        }
    }

    /** Adds the wanted families to the scrape. The list must be a new object if any subject or name has changed. */
    public void collect(List<T> subjects, Scrape scrape) {
        collect(subjects, /* exemplars= */ null, scrape);
    }

    /** Like {@link #collect(List, Scrape)}, and gives the counters these exemplars, unless they are null. */
    @SuppressWarnings("ReferenceEquality") // a changed list is a new object
    public void collect(List<T> subjects, @Nullable Exemplars<T> exemplars, Scrape scrape) {
        if (families.isEmpty()) {
            return;
        }
        LabelledSubjects<T> labelled = cachedSubjects.get();
        if (labelled == null || labelled.source != subjects) {
            labelled = new LabelledSubjects<>(subjects, labelled, labelsOf, keyOf);
            cachedSubjects = new SoftReference<>(labelled);
        }
        List<Grid<T>> grids = new ArrayList<>();
        for (int i = 0; i < families.size(); i++) {
            Family<T> family = families.get(i);
            FamilyValues.Template template = templates.get(i);
            if (!scrape.wants(template.name)) {
                continue;
            }
            if (family.sparse() != null) {
                sparseValues(family.sparse(), template, labelled.sorted, labelled.labels(family))
                        .addTo(scrape);
            } else {
                FamilyValues values = new FamilyValues(template, labelled.labels(family), /* sparsePoints= */ null);
                grids.add(new Grid<>(family, values));
            }
        }
        for (int from = 0; from < labelled.sorted.size(); from += SUBJECTS_AT_ONCE) {
            int to = Math.min(from + SUBJECTS_AT_ONCE, labelled.sorted.size());
            addRows(List.copyOf(labelled.sorted.subList(from, to)), grids, exemplars, scrape.format);
        }
        grids.forEach(grid -> grid.values.addTo(scrape));
    }

    private void addRows(List<T> subjects, List<Grid<T>> grids, @Nullable Exemplars<T> exemplars, Format format) {
        for (Grid<T> grid : grids) {
            Family<T> family = grid.family;
            if (family.histogram() != null) {
                addHistograms(family.histogram(), subjects, format, grid.values);
            } else {
                boolean hasExemplars = format != Format.TEXT && family.type() == Family.Type.COUNTER;
                addPoints(family.points(), subjects, hasExemplars ? exemplars : null, grid.values);
            }
        }
    }

    private void addPoints(
            List<Family.Point<T>> points, List<T> subjects, @Nullable Exemplars<T> exemplars, FamilyValues to) {
        int rows = subjects.size();
        int columns = points.size();
        for (int row = 0; row < rows; row++) {
            T subject = subjects.get(row);
            for (int column = 0; column < columns; column++) {
                Family.Point<T> point = points.get(column);
                to.add(point.value().applyAsDouble(subject));
                Exemplar exemplar = exemplars == null ? null : exemplars.of(subject);
                if (exemplar != null) {
                    to.setExemplar(exemplar);
                }
            }
        }
    }

    private void addHistograms(
            Function<T, @Nullable TickHistogram> histograms, List<T> subjects, Format format, FamilyValues to) {
        for (T subject : subjects) {
            TickHistogram histogram = histograms.apply(subject);
            Histograms.add(histogram, to);
            if (histogram != null && format == Format.PROTOBUF) {
                to.setHistogram(Histograms.protobuf(histogram));
            }
        }
    }

    /** Returns a sparse family's values. A first pass lists the labels, which set the size, and a second the values. */
    private FamilyValues sparseValues(
            Family.Sparse<T> family, FamilyValues.Template template, List<T> subjects, EncodedLabels[] labels) {
        List<EncodedLabels> owners = new ArrayList<>(labels.length); // for each series, its subject's labels
        List<EncodedLabels> points = new ArrayList<>(labels.length);
        ObjDoubleConsumer<EncodedLabels> addPoint = (point, _) -> points.add(point);
        for (int i = 0; i < labels.length; i++) {
            family.series(subjects.get(i), addPoint);
            while (owners.size() < points.size()) {
                owners.add(labels[i]);
            }
        }
        FamilyValues values =
                new FamilyValues(template, owners.toArray(EncodedLabels[]::new), points.toArray(EncodedLabels[]::new));
        ObjDoubleConsumer<EncodedLabels> addValue = (_, value) -> values.add(value);
        subjects.forEach(subject -> family.series(subject, addValue));
        return values;
    }
}
