package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.readers.ContainerDiagnostics;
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
import io.kubepods.oom.incident.OomCause;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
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
    private static final double SMALL_SHARE = 0.02;

    private final NodeModel model;
    private final Map<ContainerDiagnostics, Trend> growing = new HashMap<>();

    private Forecaster(NodeModel model) {
        this.model = model;
    }

    /** Sets or clears the forecast of each container. Call after a sample. */
    public static void update(NodeModel model, TerminationLog log) {
        Forecaster forecaster = new Forecaster(model);
        List<ContainerState> containers = model.shownContainers();
        for (int i = 0; i < containers.size(); i++) {
            ContainerState container = containers.get(i);
            ContainerDiagnostics observed = ContainerDiagnostics.of(container);
            observed.setForecast(null);
            Trend trend = observed.trend();
            if (trend != null
                    && !container.cgroup().isEmpty()
                    && !container.pod().runsGuest()) {
                forecaster.add(observed, trend, log);
            }
        }
        forecaster.growing.forEach((each, trend) -> each.setForecast(forecaster.forecast(each, trend, log)));
    }

    /**
     * Adds a container to {@link #growing}, unless an option of its program bounds its memory. A heap stops at its
     * maximum, also with a leak in it. Other bounds are trusted until a kill refutes them, and get their own forecast.
     */
    private void add(ContainerDiagnostics observed, Trend trend, TerminationLog log) {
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
        if (bound == null || observed.bypassesBound(most) || (!bound.isHeap() && beforeKill(container, log) != null)) {
            growing.put(observed, trend);
        } else if (!bound.isHeap() && trend.seconds() >= Urgency.MIN_SECONDS) {
            observed.setForecast(Forecast.towards(trend, bound.option(), bound.bytes()));
        }
    }

    /** Returns the most urgent forecast of the three limits; null if there is none. */
    private @Nullable Forecast forecast(ContainerDiagnostics observed, Trend trend, TerminationLog log) {
        ContainerState container = observed.container();
        Trend beforeKill = beforeKill(container, log);
        Room own = ownRoom(container, trend);
        return Stream.of(own, podsRoom(container, trend, own), nodesRoom(container, trend))
                .flatMap(Stream::ofNullable)
                .flatMap(room -> Stream.ofNullable(Forecast.of(trend, room, beforeKill)))
                .min(Comparator.comparing(Forecast::urgency).reversed().thenComparingLong(Forecast::secondsLeft))
                .map(forecast -> Objects.requireNonNull(observed.floor()).isLevel() ? forecast.levelledOff() : forecast)
                .orElse(null);
    }

    /** Returns the room below the container's own limit; null if it has none, or only that of spec.resources. */
    private static @Nullable Room ownRoom(ContainerState container, Trend trend) {
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        return Value.isNumber(limit) && container.pod().spec().hasOwnMemoryLimit(container.name())
                ? Room.ofContainer(trend, limit)
                : null;
    }

    /** Returns the room below the pod's limit; null if there is no such limit, or it does not matter. */
    private @Nullable Room podsRoom(ContainerState container, Trend trend, @Nullable Room own) {
        Cgroup pod = container.pod().cgroup();
        long free = freeBytes(pod);
        if (pod == null || free == Value.MAX) {
            return null;
        }
        long limit = pod.sample().single(CgroupFile.MEMORY_MAX);
        // A pod's limit is often that of its only container, and the sandbox takes a little of it.
        boolean isLikeOwn = own != null && free > own.freeBytes() - SMALL_SHARE * limit && limit <= own.limitBytes();
        return isLikeOwn ? null : sharedRoom(container, trend, Limit.POD, limit, free);
    }

    /** Returns the room until the kubelet evicts: when the node or all pods have less left than its threshold. */
    private @Nullable Room nodesRoom(ContainerState container, Trend trend) {
        NodeMemory memory = model.node().memory();
        if (memory.available() < 0 || memory.total() < 0) {
            return null;
        }
        Cgroup pod = container.pod().cgroup();
        long free = memory.available();
        for (Cgroup above = pod == null ? null : pod.parent(); above != null; above = above.parent()) {
            free = Math.min(free, freeBytes(above));
        }
        long untilEviction = free - Math.max(0, memory.evictionThreshold());
        return sharedRoom(container, trend, Limit.NODE, memory.total(), untilEviction);
    }

    /** What is left below memory.max when all cache is reclaimed; {@link Value#MAX} without a limit, or if that is unknown. */
    private static long freeBytes(@Nullable Cgroup cgroup) {
        if (cgroup == null) {
            return Value.MAX;
        }
        CgroupSample sample = cgroup.sample();
        long limit = sample.single(CgroupFile.MEMORY_MAX);
        long cache = sample.reclaimableOfWorkingSet();
        return Value.isNumber(limit) && sample.workingSet() >= 0 ? limit - sample.workingSet() + cache : Value.MAX;
    }

    /**
     * Returns the room below a shared limit, with the others' growth; null if this container has little part in filling
     * it. Others count unless their growth is much younger, or their own limit stops them first.
     */
    private @Nullable Room sharedRoom(ContainerState container, Trend own, Limit kind, long limit, long freeBytes) {
        double othersRate = 0;
        double fastest = 0;
        for (Map.Entry<ContainerDiagnostics, Trend> each : growing.entrySet()) {
            ContainerState other = each.getKey().container();
            Trend trend = each.getValue();
            Room room = ownRoom(other, trend);
            if (other != container
                    && (kind == Limit.NODE || other.pod() == container.pod())
                    && 2 * trend.seconds() >= own.seconds()
                    && (room == null || room.freeBytes() > freeBytes)) {
                othersRate += trend.bytesPerSecond();
                fastest = Math.max(fastest, trend.bytesPerSecond());
            }
        }
        boolean matters = 3 * own.bytesPerSecond() >= fastest && own.toBytes() - own.fromBytes() >= SMALL_SHARE * limit;
        return matters ? new Room(kind, limit, freeBytes, othersRate) : null;
    }

    /** Returns the growth before the container's last OOM kill, or null. Kills at a lower limit do not count. */
    private static @Nullable Trend beforeKill(ContainerState container, TerminationLog log) {
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        return log.all().stream()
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
