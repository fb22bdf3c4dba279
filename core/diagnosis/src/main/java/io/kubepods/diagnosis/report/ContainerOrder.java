package io.kubepods.diagnosis.report;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sort orders of containers: worst first, unknown values last. */
public enum ContainerOrder {
    TROUBLE,
    NAME,
    CPU,
    DELAY,
    THROTTLED,
    WORST,
    MEMORY,
    USAGE,
    OOMS,
    OOM_RANK,
    EVICTION;

    /** True if the lowest value comes first. */
    public boolean isAscending() {
        return this == NAME || this == OOM_RANK || this == EVICTION;
    }

    public List<ContainerReport> sort(List<ContainerReport> rows) {
        return rows.stream().sorted(withNames()).toList();
    }

    /** Names decide between equal values. */
    public Comparator<ContainerReport> withNames() {
        return comparator()
                .thenComparing(ContainerReport::namespace)
                .thenComparing(ContainerReport::pod)
                .thenComparing(ContainerReport::container);
    }

    private Comparator<ContainerReport> comparator() {
        return switch (this) {
            case TROUBLE -> highest(ContainerReport::trouble).thenComparing(highest(ContainerReport::ooms));
            case NAME -> lowest(ContainerReport::podPath);
            case CPU -> highest(row -> row.cpu().cores());
            case DELAY -> highest(row -> row.cpu().longestDelay());
            case THROTTLED -> highest(ContainerReport::throttled);
            case WORST -> highest(ContainerReport::throttledWorst);
            case MEMORY -> highest(ContainerReport::memoryRatio);
            case USAGE -> highest(row -> row.memory().workingSetBytes());
            case OOMS -> highest(ContainerReport::ooms);
            case OOM_RANK -> lowest(ContainerReport::oomRank);
            case EVICTION -> lowest(ContainerReport::evictionRank);
        };
    }

    private static <T extends Comparable<T>> Comparator<ContainerReport> highest(
            Function<ContainerReport, @Nullable T> key) {
        return Comparator.comparing(key, Comparator.nullsLast(Comparator.<T>reverseOrder()));
    }

    private static <T extends Comparable<T>> Comparator<ContainerReport> lowest(
            Function<ContainerReport, @Nullable T> key) {
        return Comparator.comparing(key, Comparator.nullsLast(Comparator.<T>naturalOrder()));
    }
}
