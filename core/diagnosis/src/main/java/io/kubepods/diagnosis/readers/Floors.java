package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.growth.FloorHistories;
import io.kubepods.diagnosis.growth.FloorHistory;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link FloorHistory} of each container. It reads no file. */
public final class Floors {
    private static final int STEPS = 24;

    private final NodeModel model;
    private final FloorHistories histories = new FloorHistories();

    Floors(NodeModel model) {
        this.model = model;
    }

    void add(ContainerDiagnostics observed, long unreclaimable, long now) {
        ContainerState container = observed.container();
        if (container.isSandbox()) {
            observed.floor = null;
            return;
        }
        FloorHistory floor = observed.floor == null ? histories.open(container.id(), now) : observed.floor;
        observed.floor = floor;
        long kills = container.cgroup().sample().memoryEvents(MemoryEvents.OOM_KILL);
        if (observed.kills != Value.ABSENT && kills > observed.kills) {
            floor.startAgain();
        }
        observed.kills = Math.max(observed.kills, kills);
        floor.add(now, unreclaimable);
    }

    /** Returns null unless the trend is older than the history of the container's memory. */
    static @Nullable Series graph(@Nullable FloorHistory floor, @Nullable Trend trend) {
        if (floor == null || trend == null || trend.seconds() <= Series.SECONDS) {
            return null;
        }
        int step = (int) (trend.seconds() / (STEPS - 1));
        int[] ages = IntStream.range(0, STEPS).map(i -> (STEPS - 1 - i) * step).toArray();
        return new Series(ages, floor.before(ages));
    }

    public void restore(FloorHistories.State state) {
        histories.restore(state);
    }

    public FloorHistories.State save() {
        Map<String, FloorHistory> byId = new HashMap<>();
        for (ContainerState container : model.containers()) {
            FloorHistory floor = ContainerDiagnostics.of(container).floor;
            if (floor != null) {
                byId.put(container.id(), floor);
            }
        }
        return histories.save(byId);
    }
}
