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

/** Gives each harm to its state machine, decides which alerts open, and bounds their number. */
public final class OpenAlerts {
    public static final int MAX_SERIES = 200;

    /** The most open alerts that are remembered, including those without a series. */
    private static final int MAX_OPEN = 300;

    /** The most alerts that are pending, or only remember their terminations. They have their own room, so they never push out an open one. */
    private static final int MAX_NOT_OPEN = 300;

    /** The longest usual time between two scrapes. A stopped agent has reported all terminations that are older. */
    private static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);

    /** Each kind of alert gets its share within a namespace, so that a flood of failed Jobs hides no other kind. */
    private static final FairShare<AlertMachine> FAIR = FairShare.<AlertMachine>byNamespace(
                    each -> each.key().namespace())
            .thenBy(each -> each.key().alert());

    private final PodSource pods;

    /** The oldest first, so that a full list keeps the series that it already has. */
    private final Set<AlertMachine> machines = new LinkedHashSet<>();

    private List<OpenAlert> series = List.of();
    private Set<AlertKey> leftOut = Set.of();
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

    /** @param recorded the ids of all terminations that have a record */
    public void update(List<Harm> harms, Set<Long> recorded, Instant now) {
        Instant from = Recurrence.min(requireNonNullElse(since, now.minus(TerminationProblems.JUST_NOW)), now);
        since = from;
        updateTerminations(only(Harm.Terminated.class, harms), recorded, from, now);
        updateLasting(only(Harm.Lasting.class, harms), now);
        openDue();
        List<OpenAlert> next = bounded();
        if (!next.equals(series)) {
            isUnsaved |= !labels(next).equals(labels(series));
            series = next;
        }
    }

    /** Returns the open alerts for a scrape, in the same list until one changes. */
    public List<OpenAlert> scrape(Instant now) {
        for (TerminationAlert alert : only(TerminationAlert.class, machines)) {
            isUnsaved |= alert.scraped(now);
        }
        return series;
    }

    private static <T> List<T> only(Class<T> type, Collection<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private void updateLasting(List<Harm.Lasting> harms, Instant now) {
        Map<AlertKey, Harm.Lasting> worst = new LinkedHashMap<>();
        harms.forEach(harm ->
                worst.merge(AlertKey.of(harm), harm, BinaryOperator.maxBy(Comparator.comparingInt(Harm::severity))));
        for (LastingAlert alert : only(LastingAlert.class, machines)) {
            advance(alert, worst.remove(alert.key()), now);
        }
        worst.forEach((key, harm) -> {
            if (harm.history().mayOpenAlert()) {
                advance(new LastingAlert(key, harm.podUid(), now), harm, now);
            }
        });
    }

    private void advance(LastingAlert alert, Harm.@Nullable Lasting harm, Instant now) {
        alert.update(harm, PodStatus.of(alert.podUid(), alert.key().alert(), pods), now);
        if (alert.state() == LastingAlert.State.OVER) {
            machines.remove(alert);
        } else {
            machines.add(alert);
        }
    }

    private void updateTerminations(List<Harm.Terminated> harms, Set<Long> recorded, Instant from, Instant now) {
        Map<AlertKey, List<TerminationAlert>> byPod = new HashMap<>();
        Function<AlertKey, List<TerminationAlert>> ofPod =
                key -> byPod.computeIfAbsent(key.ofPod(), _ -> new ArrayList<>());
        only(TerminationAlert.class, machines)
                .forEach(each -> ofPod.apply(each.key()).add(each));
        Map<TerminationAlert, List<Harm.Terminated>> found = harms.stream()
                .filter(harm -> isRecent(harm.time(), now))
                .sorted(Comparator.comparing(Harm.Terminated::time).thenComparingLong(Harm.Terminated::id))
                .collect(Collectors.groupingBy(harm -> alertFor(harm, ofPod.apply(AlertKey.of(harm)))));
        for (TerminationAlert alert : only(TerminationAlert.class, machines)) {
            alert.tally().keepOnly(recorded);
            PodStatus pod = PodStatus.of(alert.podUid(), alert.key().alert(), pods);
            alert.update(found.getOrDefault(alert, List.of()), pod, from, now);
            if (alert.canBeForgotten(pod, now)) {
                machines.remove(alert);
            }
        }
    }

    /** Keeps the terminations of a container in one alert, even if the container gets its name late or never. Otherwise one would be sent twice. */
    private TerminationAlert alertFor(Harm.Terminated harm, List<TerminationAlert> ofPod) {
        AlertKey key = AlertKey.of(harm);
        TerminationAlert alert = ofPod.stream()
                .filter(each -> each.hasCounted(harm))
                .findFirst()
                .or(() -> ofPod.stream()
                        .filter(each -> !key.container().isEmpty() && each.key().equals(key))
                        .findFirst())
                .or(() -> ofPod.stream().filter(each -> each.mayInclude(harm)).findFirst())
                .orElseGet(() -> new TerminationAlert(key));
        if (machines.add(alert)) {
            ofPod.add(alert);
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

    private List<OpenAlert> bounded() {
        List<AlertMachine> open = new ArrayList<>(machines);
        open.removeIf(each -> !each.isOpen());
        List<AlertMachine> others = new ArrayList<>(machines);
        others.removeIf(AlertMachine::isOpen);
        List<AlertMachine> lost = new ArrayList<>(FAIR.trim(open, MAX_OPEN, OpenAlerts::isImportant));
        lost.addAll(FAIR.trim(others, MAX_NOT_OPEN, OpenAlerts::isImportant));
        lost.forEach(machines::remove);

        Set<AlertLabels> exported = new HashSet<>();
        open.removeIf(each -> !exported.add(each.series().labels()));
        lost.addAll(FAIR.trim(open, MAX_SERIES, OpenAlerts::isImportant));
        Set<AlertKey> before = leftOut;
        leftOut = lost.stream().map(AlertMachine::key).collect(Collectors.toSet());
        dropped += leftOut.stream().filter(each -> !before.contains(each)).count();
        return open.stream().map(AlertMachine::series).toList();
    }

    /** Harm comes before a risk, and before an alert that the rules by workload leave out. */
    private static boolean isImportant(AlertMachine alert) {
        return !alert.key().alert().isRisk()
                && !(alert.isOpen() && alert.series().labels().mutedBy() != null);
    }

    /** Call if the wall clock has had a step. Moves all times with it, so that no alert opens or closes because of the step. */
    public void moveBy(Duration step) {
        since = since == null ? null : since.plus(step);
        machines.forEach(each -> each.moveBy(step));
        isUnsaved = true;
    }

    private static List<AlertLabels> labels(List<OpenAlert> alerts) {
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

    /** Lets no termination from before this time open an alert. The previous agent has reported those, perhaps with other labels. */
    public void takeOverAt(Instant time, Instant now) {
        since = Recurrence.max(time.minus(SCRAPE_INTERVAL), now.minus(TerminationProblems.JUST_NOW));
    }

    public void restore(List<SavedAlert> all, @Nullable Instant savedSince, Instant now) {
        since = savedSince;
        for (SavedAlert saved : all) {
            Stream.of(Alert.values())
                    .filter(alert -> alert.label().equals(saved.key().alert()))
                    .map(alert -> saved.key().countsTerminations()
                            ? TerminationAlert.restore(saved, alert)
                            : LastingAlert.restore(saved, alert, now))
                    .forEach(machines::add);
        }
    }
}
