package io.kubepods.alert;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.Alert;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the alerts of a node between scrapes, and bounds their number. */
public final class OpenAlerts {
    public static final int MAX_SERIES = 200;

    /** With the harms that have not opened an alert yet. */
    private static final int MAX_HISTORIES = 500;

    /** An agent is scraped at least this often, so it has reported all older terminations when it stops. */
    private static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);

    /** Each Job is a workload of its own, so a flood of them must not hide another kind of alert. */
    private static final FairShare<AlertHistory> FAIR =
            FairShare.<AlertHistory>byNamespace(each -> each.key.namespace()).thenBy(each -> each.alert);

    private final PodSource pods;

    /** The oldest first, so that a full list keeps the series that it already has. */
    private final Map<Harm.Key, AlertHistory> histories = new LinkedHashMap<>();

    private List<OpenAlert> series = List.of();
    private Set<AlertHistory> leftOut = Set.of();
    private Instant reportedUntil = Instant.EPOCH;
    private long dropped;
    private boolean isUnsaved;

    public OpenAlerts(PodSource pods) {
        this.pods = pods;
    }

    /** Returns the open alerts, in the same list until one changes. */
    public List<OpenAlert> update(List<Harm> harms, Instant now) {
        Map<Harm.Key, Harm> found = new LinkedHashMap<>();
        harms.stream()
                .filter(harm -> harm.course().isNews() || isOpen(harm.key()))
                .forEach(harm -> found.merge(harm.key(), harm, Harm::merge));
        found.forEach((key, harm) -> {
            if (!histories.containsKey(key)) {
                histories.put(key, historyFor(key, harm, found));
            }
        });
        histories.values().removeIf(history -> !update(history, found.get(history.key), now));
        openDue(now);
        List<OpenAlert> next = bounded();
        if (!next.equals(series)) {
            isUnsaved |= !labels(next).equals(labels(series));
            series = next;
        }
        return series;
    }

    /** The status can name a killed container after its alert has opened without that name. The alert then continues, so that it is not sent twice. */
    private AlertHistory historyFor(Harm.Key key, Harm harm, Map<Harm.Key, Harm> found) {
        Harm.Key ofPod = new Harm.Key(key.alert(), key.namespace(), key.pod(), "", true);
        AlertHistory unnamed = key.countsTerminations() && !found.containsKey(ofPod) ? histories.get(ofPod) : null;
        if (unnamed != null && unnamed.continueAs(harm)) {
            histories.remove(ofPod);
            return unnamed;
        }
        return new AlertHistory(key, harm.trigger().alert());
    }

    private boolean isOpen(Harm.Key key) {
        AlertHistory history = histories.get(key);
        return history != null && history.isOpen();
    }

    /** Returns false to forget the history. */
    private boolean update(AlertHistory history, @Nullable Harm harm, Instant now) {
        String uid = history.podUid(harm);
        Pod pod = uid.isEmpty() ? null : pods.find(uid);
        if (pod != null && !pod.lifecycle().isDeleted() && history.isOver(pod)) {
            return false;
        }
        boolean isDeleted = pod == null
                ? !uid.isEmpty() && pods.problem().isEmpty()
                : pod.lifecycle().isDeleted();
        history.update(harm, isDeleted, now);
        history.closeIfOlderThan(reportedUntil);
        return !history.canBeForgotten(now);
    }

    /** An alert that is already open stays so, or it would resolve just when the trouble gets worse. */
    private void openDue(Instant now) {
        List<AlertHistory> active = histories.values().stream()
                .filter(each -> each.isOpen() || each.isDue(now))
                .toList();
        for (AlertHistory history : active) {
            if (!history.isOpen() && active.stream().noneMatch(other -> explains(other, history))) {
                history.open();
            }
        }
    }

    /** The terminations of one container do not explain those of another. */
    private static boolean explains(AlertHistory cause, AlertHistory effect) {
        boolean areTerminations = cause.key.countsTerminations() && effect.key.countsTerminations();
        return cause.alert.explains(effect.alert)
                && cause.key.pod().equals(effect.key.pod())
                && cause.key.namespace().equals(effect.key.namespace())
                && (!areTerminations || cause.key.detail().equals(effect.key.detail()));
    }

    private List<OpenAlert> bounded() {
        List<AlertHistory> all = new ArrayList<>(histories.values());
        all.sort(Comparator.comparing(each -> !each.isOpen()));
        FAIR.trim(all, MAX_HISTORIES).forEach(each -> histories.remove(each.key));
        all.removeIf(each -> !each.isOpen());
        Set<AlertHistory> before = leftOut;
        leftOut = Set.copyOf(FAIR.trim(all, MAX_SERIES));
        dropped += leftOut.stream().filter(each -> !before.contains(each)).count();
        return all.stream().map(each -> requireNonNull(each.series())).toList();
    }

    private static List<AlertLabels> labels(List<OpenAlert> alerts) {
        return alerts.stream().map(OpenAlert::labels).toList();
    }

    /** The number of alerts that were left out, because there were too many. */
    public long dropped() {
        return dropped;
    }

    /** True if an alert has opened or closed since the last {@link #save}. */
    public boolean isUnsaved() {
        return isUnsaved;
    }

    public List<SavedAlert> save() {
        isUnsaved = false;
        return histories.values().stream().map(AlertHistory::save).toList();
    }

    /** Keeps terminations that an earlier agent has reported from opening a second alert. Its labels could differ from the first. */
    public void takeOverAt(Instant time) {
        reportedUntil = time.minus(SCRAPE_INTERVAL);
    }

    /** Skips the alerts that only a newer agent knows. */
    public void restore(List<SavedAlert> all, Instant now) {
        for (SavedAlert saved : all) {
            Stream.of(Alert.values())
                    .filter(alert -> alert.label().equals(saved.key().alert()))
                    .forEach(alert -> histories.put(saved.key(), AlertHistory.restore(saved, alert, now)));
        }
    }
}
