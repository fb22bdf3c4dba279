package io.kubepods.reporter;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.MemoryStat;
import io.kubepods.cgroup.Value;
import io.kubepods.growth.Forecast;
import io.kubepods.growth.Forecast.Limit;
import io.kubepods.growth.Forecast.Room;
import io.kubepods.growth.Trend;
import io.kubepods.node.ContainerState;
import io.kubepods.node.NodeMemory;
import io.kubepods.node.NodeModel;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the limit that each growing container reaches first: its own, its pod's or the node's. */
public final class Forecaster {
    /** A pod's limit is often that of its only container, and the sandbox takes a little of it. */
    private static final double SAME_LIMIT = 0.02;

    private final NodeModel model;
    private final Map<ContainerState, Trend> growing = new HashMap<>();

    private Forecaster(NodeModel model) {
        this.model = model;
    }

    /** Call after a sample. */
    public static void update(NodeModel model, TerminationLog ends) {
        Forecaster node = new Forecaster(model);
        List<ContainerState> containers = model.shownContainers();
        for (int i = 0; i < containers.size(); i++) {
            ContainerState container = containers.get(i);
            container.setForecast(null);
            Trend trend = container.trend();
            if (trend != null && !container.cgroup().isEmpty()) {
                node.growing.put(container, trend);
            }
        }
        node.growing.forEach((container, trend) -> container.setForecast(node.forecast(container, trend, ends)));
    }

    private @Nullable Forecast forecast(ContainerState container, Trend trend, TerminationLog ends) {
        Trend beforeKill = beforeKill(container, ends);
        Room own = ownRoom(container, trend);
        return Stream.of(own, podsRoom(container, own), nodesRoom(container))
                .flatMap(Stream::ofNullable)
                .flatMap(room -> Stream.ofNullable(Forecast.of(trend, room, beforeKill)))
                .min(Comparator.comparing((Forecast each) -> !each.isWarning())
                        .thenComparingLong(Forecast::secondsLeft))
                .orElse(null);
    }

    /** The kubelet gives a container without a limit that of spec.resources. */
    private static @Nullable Room ownRoom(ContainerState container, Trend trend) {
        long limit = container.limit(CgroupFile.MEMORY_MAX);
        return Value.isNumber(limit) && container.pod().spec().hasOwnMemoryLimit(container.name())
                ? Room.ofContainer(trend, limit)
                : null;
    }

    private @Nullable Room podsRoom(ContainerState container, @Nullable Room own) {
        Cgroup pod = container.pod().cgroup();
        long free = free(pod);
        if (pod == null || free == Value.MAX) {
            return null;
        }
        double others = others(container, true);
        long limit = pod.sample().single(CgroupFile.MEMORY_MAX);
        boolean isLikeOwn = own != null && others == 0 && free > own.freeBytes() - SAME_LIMIT * limit;
        return isLikeOwn ? null : new Room(Limit.POD, limit, free, others);
    }

    /** The kubelet evicts pods if the node or all pods together have less left than its threshold. */
    private @Nullable Room nodesRoom(ContainerState container) {
        NodeMemory memory = model.node().get(0).memory();
        if (memory.available() < 0 || memory.total() < 0) {
            return null;
        }
        Cgroup pod = container.pod().cgroup();
        long free = memory.available();
        for (Cgroup above = pod == null ? null : pod.parent(); above != null; above = above.parent()) {
            free = Math.min(free, free(above));
        }
        long untilEviction = free - Math.max(0, memory.evictionThreshold());
        return new Room(Limit.NODE, memory.total(), untilEviction, others(container, false));
    }

    /** What is left below memory.max when all cache is reclaimed; {@link Value#MAX} without a limit, or if that is unknown. */
    private static long free(@Nullable Cgroup cgroup) {
        if (cgroup == null) {
            return Value.MAX;
        }
        CgroupSample sample = cgroup.sample();
        long limit = sample.single(CgroupFile.MEMORY_MAX);
        long cache = Math.max(0, sample.memoryStat(MemoryStat.ACTIVE_FILE))
                + Math.max(0, sample.memoryStat(MemoryStat.SLAB_RECLAIMABLE));
        return Value.isNumber(limit) && sample.workingSet() >= 0 ? limit - sample.workingSet() + cache : Value.MAX;
    }

    private double others(ContainerState container, boolean isOfPod) {
        return growing.entrySet().stream()
                .filter(each ->
                        each.getKey() != container && (!isOfPod || each.getKey().pod() == container.pod()))
                .mapToDouble(each -> each.getValue().bytesPerSecond())
                .sum();
    }

    private static @Nullable Trend beforeKill(ContainerState container, TerminationLog ends) {
        return ends.all().stream()
                .filter(end -> end.cause() == TerminationCause.OOM
                        && end.podUid().equals(container.pod().uid()))
                .flatMap(end -> end.trendOf(container.name()).stream())
                .findFirst()
                .orElse(null);
    }
}
