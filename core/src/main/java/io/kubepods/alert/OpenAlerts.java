package io.kubepods.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.EndProblems;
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

    /** With the alerts that are not open. */
    private static final int MAX_MACHINES = 500;

    /** An agent is scraped at least this often, so it has reported all older terminations when it stops. */
    private static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);

    /** Each Job is a workload of its own, so a flood of them must not hide another kind of alert. */
    private static final FairShare<AlertMachine> FAIR = FairShare.<AlertMachine>byNamespace(
                    each -> each.key().namespace())
            .thenBy(each -> each.key().alert());

    private final PodSource pods;

    /** The oldest first, so that a full list keeps the series that it already has. */
    private final Set<AlertMachine> machines = new LinkedHashSet<>();

    private List<OpenAlert> series = List.of();
    private Set<AlertMachine> leftOut = Set.of();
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
        Instant from = Recurrence.min(requireNonNullElse(since, now.minus(EndProblems.JUST_NOW)), now);
        since = from;
        updateTerminations(only(Harm.Ended.class, harms), recorded, from, now);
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
            if (harm.course().isNews()) {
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

    private void updateTerminations(List<Harm.Ended> harms, Set<Long> recorded, Instant from, Instant now) {
        Map<AlertKey, List<TerminationAlert>> byPod = new HashMap<>();
        Function<AlertKey, List<TerminationAlert>> ofPod =
                key -> byPod.computeIfAbsent(key.ofPod(), unused -> new ArrayList<>());
        only(TerminationAlert.class, machines)
                .forEach(each -> ofPod.apply(each.key()).add(each));
        Map<TerminationAlert, List<Harm.Ended>> found = harms.stream()
                .filter(harm -> isRecent(harm.time(), now))
                .sorted(Comparator.comparing(Harm.Ended::time).thenComparing(Harm.Ended::id))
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

    /** A container may get its name late, or never. Its terminations stay in one alert all the same, so that none is sent twice. */
    private TerminationAlert alertFor(Harm.Ended harm, List<TerminationAlert> ofPod) {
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
        alert.follow(harm);
        return alert;
    }

    /** An alert that is already open stays so, or it would resolve just when the trouble gets worse. */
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
        List<AlertMachine> all = new ArrayList<>(machines);
        all.sort(Comparator.comparing(each -> !each.isOpen()));
        FAIR.trim(all, MAX_MACHINES).forEach(machines::remove);
        Set<AlertLabels> exported = new HashSet<>();
        all.removeIf(each -> !each.isOpen() || !exported.add(each.series().labels()));
        Set<AlertMachine> before = leftOut;
        leftOut = Set.copyOf(FAIR.trim(all, MAX_SERIES));
        dropped += leftOut.stream().filter(each -> !before.contains(each)).count();
        return all.stream().map(AlertMachine::series).toList();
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

    /** The number of alerts that were left out, because there were too many. */
    public long dropped() {
        return dropped;
    }

    /** True if an alert has opened or closed, or was first scraped, since the last {@link #save}. */
    public boolean isUnsaved() {
        return isUnsaved;
    }

    /** The open alerts come last, because an older agent keeps only the last one of a kind for each pod. */
    public List<SavedAlert> save() {
        isUnsaved = false;
        return machines.stream()
                .sorted(Comparator.comparing(AlertMachine::isOpen))
                .map(AlertMachine::save)
                .toList();
    }

    /** Earlier terminations open no alert, because they are from before the installation. Null before the first update. */
    public @Nullable Instant since() {
        return since;
    }

    /** Keeps terminations that an earlier agent has reported from opening a second alert. Its labels could differ from the first. */
    public void takeOverAt(Instant time, Instant now) {
        since = Recurrence.max(time.minus(SCRAPE_INTERVAL), now.minus(EndProblems.JUST_NOW));
    }

    /** Skips the alerts that only a newer agent knows. */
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
