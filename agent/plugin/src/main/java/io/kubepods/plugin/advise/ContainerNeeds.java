package io.kubepods.plugin.advise;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.model.kubelet.Resource;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What the agents and the store know about one container of a workload, or about the pod's own resources. */
final class ContainerNeeds {
    private final Map<String, SettingNeeds> settings = new HashMap<>();
    private final Set<Resource> observedForADay = EnumSet.noneOf(Resource.class);
    private List<String> notes = List.of();
    private long minutesOfAgents;
    private Duration observedInHistory = Duration.ZERO;
    private long memoryLimitOfDay;

    /** Returns the needs of a setting such as {@code limits.cpu} or {@code spec.resources.limits.cpu}. */
    SettingNeeds setting(String name) {
        Raise raise = Raise.of(name);
        return settings.computeIfAbsent(raise.shortSetting(), _ -> new SettingNeeds(raise.resource()));
    }

    void addAdvice(List<AdviceReport.Setting> advice) {
        advice.forEach(each -> setting(each.setting()).addAdvice(each));
    }

    void addReplica(AdviceReport.Container replica) {
        addAdvice(replica.settings());
        // Keeps the notes of one replica, because those of the others differ only in numbers.
        if (notes.size() < replica.notes().size()) {
            notes = replica.notes().stream().distinct().toList();
        }
        minutesOfAgents = Math.max(minutesOfAgents, Objects.requireNonNullElse(replica.observedMinutes(), 0));
    }

    /** Sets the time that Prometheus has observed, and the {@link #memoryLimitOfDay()}. */
    void setHistory(Duration observed, long memoryLimitOfDay) {
        observedInHistory = observed;
        this.memoryLimitOfDay = memoryLimitOfDay;
    }

    void markObservedForADay(Resource resource) {
        observedForADay.add(resource);
    }

    /** True if the history is long enough for a lower value. */
    boolean isObservedForADay(Resource resource) {
        return observedForADay.contains(resource);
    }

    /** The highest memory limit of the last day, in bytes; 0 if it is unknown. */
    long memoryLimitOfDay() {
        return memoryLimitOfDay;
    }

    long observedMinutes() {
        return Math.max(minutesOfAgents, observedInHistory.toMinutes());
    }

    List<String> notes() {
        return notes;
    }

    boolean hasHistory() {
        return !observedInHistory.isZero() || settings.values().stream().anyMatch(each -> each.inHistory() != ABSENT);
    }
}
