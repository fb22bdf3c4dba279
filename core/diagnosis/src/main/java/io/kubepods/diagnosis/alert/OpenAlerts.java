package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.PodSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a state machine for each alert, decides which alerts open, and bounds their number. Its input is harms, which
 * are lasting problems and terminations.
 */
public final class OpenAlerts {
    public static final int MAX_SERIES = 200;

    /** The most open alerts that are remembered, including those without a series. */
    private static final int MAX_OPEN = 300;

    /** The most alerts that are pending, or only remember their terminations. They never push out an open one. */
    private static final int MAX_NOT_OPEN = 300;

    /** The longest usual time between two scrapes. A stopped agent has reported all terminations that are older. */
    private static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);

    /** Each kind of alert gets its share within a namespace, so that a flood of failed Jobs hides no other kind. */
    private static final FairShare<AlertMachine> FAIR_SHARE = FairShare.<AlertMachine>byNamespace(
                    each -> each.key().namespace())
            .thenBy(each -> each.key().alert());

    private final PodSource pods;

    /** The oldest first, so that a full list keeps the series that it already has. */
    private final Set<AlertMachine> machines = new LinkedHashSet<>();

    private List<OpenAlert> series = List.of();
    private Set<AlertKey> leftOutKeys = Set.of();
    private @Nullable Instant since;

    private long dropped;
    private boolean isUnsaved;

    public OpenAlerts(PodSource pods) {
        this.pods = pods;
    }

    /** True if a termination at this time can still be in an alert. */
    public static boolean isRecent(Instant time, Instant now) {
        return time.plus(Recurrence.LONGEST_HOLD).isAfter(now);
    }

    /** Updates all alerts from the current harms. {@code recordedIds} are the terminations that have a record. */
    public void update(List<Harm> harms, Set<Long> recordedIds, Instant now) {
        Instant opensFrom = Recurrence.min(requireNonNullElse(since, now.minus(TerminationProblems.JUST_NOW)), now);
        since = opensFrom;
        updateTerminations(ofType(Harm.Terminated.class, harms), recordedIds, opensFrom, now);
        updateLasting(ofType(Harm.Lasting.class, harms), now);
        openDue();
        List<OpenAlert> newSeries = trimToSeries();
        if (!newSeries.equals(series)) {
            isUnsaved |= !labelsOf(newSeries).equals(labelsOf(series));
            series = newSeries;
        }
    }

    /** Returns the open alerts for a scrape, in the same list until one changes. */
    public List<OpenAlert> scrape(Instant now) {
        for (TerminationAlert alert : ofType(TerminationAlert.class, machines)) {
            isUnsaved |= alert.scraped(now);
        }
        return series;
    }

    private static <T> List<T> ofType(Class<T> type, Collection<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private void updateLasting(List<Harm.Lasting> harms, Instant now) {
        Map<AlertKey, Harm.Lasting> worstByKey = new LinkedHashMap<>();
        harms.forEach(harm -> worstByKey.merge(
                AlertKey.of(harm), harm, BinaryOperator.maxBy(Comparator.comparingInt(Harm::severity))));
        for (LastingAlert alert : ofType(LastingAlert.class, machines)) {
            advance(alert, worstByKey.remove(alert.key()), now);
        }
        worstByKey.forEach((key, harm) -> {
            if (harm.history().mayOpenAlert()) {
                advance(new LastingAlert(key, harm.podUid(), now), harm, now);
            }
        });
    }

    /** Updates a lasting alert, and drops it if it is over. The harm is null if the problem is absent. */
    private void advance(LastingAlert alert, Harm.@Nullable Lasting harm, Instant now) {
        alert.update(harm, PodStatus.of(alert.podUid(), alert.key().alert(), pods), now);
        if (alert.state() == LastingAlert.State.OVER) {
            machines.remove(alert);
        } else {
            machines.add(alert);
        }
    }

    private void updateTerminations(
            List<Harm.Terminated> harms, Set<Long> recordedIds, Instant opensFrom, Instant now) {
        Map<AlertKey, List<TerminationAlert>> byPod = new HashMap<>();
        Function<AlertKey, List<TerminationAlert>> alertsOfPod =
                key -> byPod.computeIfAbsent(key.ofPod(), _ -> new ArrayList<>());
        ofType(TerminationAlert.class, machines)
                .forEach(each -> alertsOfPod.apply(each.key()).add(each));
        Map<TerminationAlert, List<Harm.Terminated>> harmsByAlert = harms.stream()
                .filter(harm -> isRecent(harm.time(), now))
                .sorted(Comparator.comparing(Harm.Terminated::time).thenComparingLong(Harm.Terminated::id))
                .collect(Collectors.groupingBy(harm -> alertFor(harm, alertsOfPod.apply(AlertKey.of(harm)))));
        for (TerminationAlert alert : ofType(TerminationAlert.class, machines)) {
            alert.tally().keepOnly(recordedIds);
            PodStatus pod = PodStatus.of(alert.podUid(), alert.key().alert(), pods);
            alert.update(harmsByAlert.getOrDefault(alert, List.of()), pod, opensFrom, now);
            if (alert.canBeForgotten(pod, now)) {
                machines.remove(alert);
            }
        }
    }

    /**
     * Finds or creates the alert of a termination. The terminations of a container stay in one alert, even if the
     * container gets its name late or never. Otherwise a termination would be reported twice.
     */
    private TerminationAlert alertFor(Harm.Terminated harm, List<TerminationAlert> alertsOfPod) {
        AlertKey key = AlertKey.of(harm);
        TerminationAlert alert = alertsOfPod.stream()
                .filter(each -> each.hasCounted(harm))
                .findFirst()
                .or(() -> alertsOfPod.stream()
                        .filter(each -> !key.container().isEmpty() && each.key().equals(key))
                        .findFirst())
                .or(() -> alertsOfPod.stream()
                        .filter(each -> each.mayInclude(harm))
                        .findFirst())
                .orElseGet(() -> new TerminationAlert(key));
        if (machines.add(alert)) {
            alertsOfPod.add(alert);
        }
        alert.updateIdentity(harm);
        return alert;
    }

    /** Opens each due alert that no other one explains. An open alert stays open, or it would resolve just when the problem gets worse. */
    private void openDue() {
        List<AlertMachine> active = machines.stream()
                .filter(each -> each.isOpen() || each.isDue())
                .sorted(Comparator.comparingInt(each -> -each.severity()))
                .toList();
        for (AlertMachine alert : active) {
            if (alert.isDue() && active.stream().anyMatch(alert::isExplainedBy)) {
                alert.suppress();
            } else if (alert.isDue()) {
                alert.open();
            }
        }
    }

    /** Drops the alerts above the bounds, counts them, and returns the open ones' series without duplicates. */
    private List<OpenAlert> trimToSeries() {
        List<AlertMachine> open = new ArrayList<>(machines);
        open.removeIf(each -> !each.isOpen());
        List<AlertMachine> notOpen = new ArrayList<>(machines);
        notOpen.removeIf(AlertMachine::isOpen);
        List<AlertMachine> lost = new ArrayList<>(FAIR_SHARE.trim(open, MAX_OPEN, OpenAlerts::isImportant));
        lost.addAll(FAIR_SHARE.trim(notOpen, MAX_NOT_OPEN, OpenAlerts::isImportant));
        lost.forEach(machines::remove);

        Set<AlertLabels> exported = new HashSet<>();
        open.removeIf(each -> !exported.add(each.series().labels()));
        lost.addAll(FAIR_SHARE.trim(open, MAX_SERIES, OpenAlerts::isImportant));
        Set<AlertKey> leftOutBefore = leftOutKeys;
        leftOutKeys = lost.stream().map(AlertMachine::key).collect(Collectors.toSet());
        dropped += leftOutKeys.stream()
                .filter(each -> !leftOutBefore.contains(each))
                .count();
        return open.stream().map(AlertMachine::series).toList();
    }

    /** Returns true unless the alert only warns of a risk, or is muted. A full list drops such alerts first. */
    private static boolean isImportant(AlertMachine alert) {
        return !alert.key().alert().isRisk()
                && !(alert.isOpen() && alert.series().labels().mutedBy() != null);
    }

    /** Moves all times by a jump of the wall clock, so that no alert opens or closes because of the jump. */
    public void moveBy(Duration step) {
        since = since == null ? null : since.plus(step);
        machines.forEach(each -> each.moveBy(step));
        isUnsaved = true;
    }

    private static List<AlertLabels> labelsOf(List<OpenAlert> alerts) {
        return alerts.stream().map(OpenAlert::labels).toList();
    }

    /** The open and the pending alerts of the last update. */
    public List<AlertStatus> statuses() {
        return machines.stream()
                .flatMap(each -> Stream.ofNullable(each.status()))
                .toList();
    }

    /** The number of open and pending alerts that were left out, because there were too many. */
    public long dropped() {
        return dropped;
    }

    /** True if an alert has opened or closed, or was first scraped, since the last {@link #save}. */
    public boolean isUnsaved() {
        return isUnsaved;
    }

    public List<SavedAlert> save() {
        isUnsaved = false;
        return machines.stream().map(AlertMachine::save).toList();
    }

    /** The time from which terminations can open an alert. Earlier ones are from before the installation. Null before the first update. */
    public @Nullable Instant since() {
        return since;
    }

    /**
     * Lets no termination from over a minute before {@code time} open an alert, nor one that is older than ten minutes
     * now. The previous agent has reported those, perhaps with other labels.
     */
    public void takeOverAt(Instant time, Instant now) {
        since = Recurrence.max(time.minus(SCRAPE_INTERVAL), now.minus(TerminationProblems.JUST_NOW));
    }

    public void restore(List<SavedAlert> savedAlerts, @Nullable Instant savedSince, Instant now) {
        since = savedSince;
        for (SavedAlert saved : savedAlerts) {
            Stream.of(Alert.values())
                    .filter(alert -> alert.label().equals(saved.key().alert()))
                    .map(alert -> saved.key().countsTerminations()
                            ? TerminationAlert.restore(saved, alert)
                            : LastingAlert.restore(saved, alert, now))
                    .forEach(machines::add);
        }
    }
}
