package io.kubepods.diagnosis.tracking;

import io.kubepods.oom.OomCause;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Forecast.Limit;
import io.kubepods.measure.growth.Forecast.Room;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.growth.Urgency;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeMemory;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.runtime.MemoryBound;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the limit that each growing container reaches first: its own, its pod's or the node's. */
public final class Forecaster {
    /** The share of a limit that is negligible. */
    private static final double LITTLE = 0.02;

    private final NodeModel model;
    private final Map<ContainerDiagnostics, Trend> growing = new HashMap<>();

    private Forecaster(NodeModel model) {
        this.model = model;
    }

    /** Call after a sample. */
    public static void update(NodeModel model, TerminationLog ends) {
        Forecaster node = new Forecaster(model);
        List<ContainerState> containers = model.shownContainers();
        for (int i = 0; i < containers.size(); i++) {
            ContainerState container = containers.get(i);
            ContainerDiagnostics observed = ContainerDiagnostics.of(container);
            observed.setForecast(null);
            Trend trend = observed.trend();
            if (trend != null
                    && !container.cgroup().isEmpty()
                    && !container.pod().runsGuest()) {
                node.add(observed, trend, ends);
            }
        }
        node.growing.forEach((observed, trend) -> observed.setForecast(node.forecast(observed, trend, ends)));
    }

    /** A heap stops at its maximum, also with a leak in it. Other bounds are trusted until a kill refutes them. */
    private void add(ContainerDiagnostics observed, Trend trend, TerminationLog ends) {
        ContainerState container = observed.container();
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        long most = Value.isNumber(limit)
                ? limit
                : trend.toBytes() + model.node().memory().available();
        MemoryBound bound = MemoryBound.holding(
                observed.runtimeFacts(),
                container.pod().spec().container(container.name()).runtime(),
                trend.toBytes(),
                most);
        if (bound == null || observed.bypassesBound(most) || (!bound.isHeap() && beforeKill(container, ends) != null)) {
            growing.put(observed, trend);
        } else if (!bound.isHeap() && trend.seconds() >= Urgency.MIN_SECONDS) {
            observed.setForecast(Forecast.towards(trend, bound.option(), bound.bytes()));
        }
    }

    private @Nullable Forecast forecast(ContainerDiagnostics observed, Trend trend, TerminationLog ends) {
        ContainerState container = observed.container();
        Trend beforeKill = beforeKill(container, ends);
        Room own = ownRoom(container, trend);

        return Stream.of(own, podsRoom(container, trend, own), nodesRoom(container, trend))
                .flatMap(Stream::ofNullable)
                .flatMap(room -> Stream.ofNullable(Forecast.of(trend, room, beforeKill)))
                .min(Comparator.comparing(Forecast::urgency).reversed().thenComparingLong(Forecast::secondsLeft))
                .map(forecast -> Objects.requireNonNull(observed.floor()).isLevel() ? forecast.levelledOff() : forecast)
                .orElse(null);
    }

    /** The kubelet gives a container without a limit that of spec.resources. */
    private static @Nullable Room ownRoom(ContainerState container, Trend trend) {
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        return Value.isNumber(limit) && container.pod().spec().hasOwnMemoryLimit(container.name())
                ? Room.ofContainer(trend, limit)
                : null;
    }

    private @Nullable Room podsRoom(ContainerState container, Trend trend, @Nullable Room own) {
        Cgroup pod = container.pod().cgroup();
        long free = free(pod);
        if (pod == null || free == Value.MAX) {
            return null;
        }
        long limit = pod.sample().single(CgroupFile.MEMORY_MAX);
        // A pod's limit is often that of its only container, and the sandbox takes a little of it.
        boolean isLikeOwn = own != null && free > own.freeBytes() - LITTLE * limit && limit <= own.limitBytes();
        return isLikeOwn ? null : shared(container, trend, Limit.POD, limit, free);
    }

    /** The kubelet evicts pods if the node or all pods together have less left than its threshold. */
    private @Nullable Room nodesRoom(ContainerState container, Trend trend) {
        NodeMemory memory = model.node().memory();
        if (memory.available() < 0 || memory.total() < 0) {
            return null;
        }
        Cgroup pod = container.pod().cgroup();
        long free = memory.available();
        for (Cgroup above = pod == null ? null : pod.parent(); above != null; above = above.parent()) {
            free = Math.min(free, free(above));
        }
        long untilEviction = free - Math.max(0, memory.evictionThreshold());
        return shared(container, trend, Limit.NODE, memory.total(), untilEviction);
    }

    /** What is left below memory.max when all cache is reclaimed; {@link Value#MAX} without a limit, or if that is unknown. */
    private static long free(@Nullable Cgroup cgroup) {
        if (cgroup == null) {
            return Value.MAX;
        }
        CgroupSample sample = cgroup.sample();
        long limit = sample.single(CgroupFile.MEMORY_MAX);
        long cache = sample.reclaimableOfWorkingSet();
        return Value.isNumber(limit) && sample.workingSet() >= 0 ? limit - sample.workingSet() + cache : Value.MAX;
    }

    /**
     * Returns null if this container has little part in filling the limit. Others count unless their growth is much younger, or their own limit
     * stops them first.
     */
    private @Nullable Room shared(ContainerState container, Trend own, Limit kind, long limit, long free) {
        double sum = 0;
        double fastest = 0;
        for (Map.Entry<ContainerDiagnostics, Trend> each : growing.entrySet()) {
            ContainerState other = each.getKey().container();
            Trend trend = each.getValue();
            Room room = ownRoom(other, trend);
            if (other != container
                    && (kind == Limit.NODE || other.pod() == container.pod())
                    && 2 * trend.seconds() >= own.seconds()
                    && (room == null || room.freeBytes() > free)) {
                sum += trend.bytesPerSecond();
                fastest = Math.max(fastest, trend.bytesPerSecond());
            }
        }
        boolean matters = 3 * own.bytesPerSecond() >= fastest && own.toBytes() - own.fromBytes() >= LITTLE * limit;
        return matters ? new Room(kind, limit, free, sum) : null;
    }

    /** A kill at a lower limit says nothing about this one. */
    private static @Nullable Trend beforeKill(ContainerState container, TerminationLog ends) {
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        return ends.all().stream()
                .filter(end -> end.cause() == TerminationCause.OOM
                        && end.podUid().equals(container.pod().uid()))
                .filter(end -> end.oom() == null
                        || end.oom().cause() != OomCause.CONTAINER_LIMIT
                        || end.oom().limitBytes() >= limit)
                .flatMap(end -> end.trendOf(container.name()).stream())
                .findFirst()
                .orElse(null);
    }
}
