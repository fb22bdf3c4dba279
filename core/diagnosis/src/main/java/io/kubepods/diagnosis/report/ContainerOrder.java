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

    /** Returns the comparator of this order. Namespace, pod and container decide between equal values. */
    public Comparator<ContainerReport> withNames() {
        return comparator()
                .thenComparing(ContainerReport::namespace)
                .thenComparing(ContainerReport::pod)
                .thenComparing(ContainerReport::container);
    }

    private Comparator<ContainerReport> comparator() {
        return switch (this) {
            case TROUBLE -> highestFirst(ContainerReport::trouble).thenComparing(highestFirst(ContainerReport::ooms));
            case NAME -> lowestFirst(ContainerReport::podPath);
            case CPU -> highestFirst(row -> row.cpu().cores());
            case DELAY -> highestFirst(row -> row.cpu().longestDelay());
            case THROTTLED -> highestFirst(ContainerReport::throttled);
            case WORST -> highestFirst(ContainerReport::throttledWorst);
            case MEMORY -> highestFirst(ContainerReport::memoryRatio);
            case USAGE -> highestFirst(row -> row.memory().workingSetBytes());
            case OOMS -> highestFirst(ContainerReport::ooms);
            case OOM_RANK -> lowestFirst(ContainerReport::oomRank);
            case EVICTION -> lowestFirst(ContainerReport::evictionRank);
        };
    }

    private static <T extends Comparable<T>> Comparator<ContainerReport> highestFirst(
            Function<ContainerReport, @Nullable T> key) {
        return Comparator.comparing(key, Comparator.nullsLast(Comparator.<T>reverseOrder()));
    }

    private static <T extends Comparable<T>> Comparator<ContainerReport> lowestFirst(
            Function<ContainerReport, @Nullable T> key) {
        return Comparator.comparing(key, Comparator.nullsLast(Comparator.<T>naturalOrder()));
    }
}
