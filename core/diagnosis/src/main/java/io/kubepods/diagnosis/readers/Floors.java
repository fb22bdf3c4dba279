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

/** Keeps each container's {@link FloorHistory}: its lowest unreclaimable memory over time. It reads no file. */
public final class Floors {
    private static final int GRAPH_POINTS = 24;

    private final NodeModel model;
    private final FloorHistories histories = new FloorHistories();

    Floors(NodeModel model) {
        this.model = model;
    }

    /** Adds a container's unreclaimable bytes to its history. After an OOM kill, the trend starts again. */
    void add(ContainerDiagnostics diagnostics, long unreclaimable, long now) {
        ContainerState container = diagnostics.container();
        if (container.isSandbox()) {
            diagnostics.floor = null;
            return;
        }
        FloorHistory floor = diagnostics.floor == null ? histories.open(container.id(), now) : diagnostics.floor;
        diagnostics.floor = floor;
        long kills = container.cgroup().sample().memoryEvents(MemoryEvents.OOM_KILL);
        if (diagnostics.kills != Value.ABSENT && kills > diagnostics.kills) {
            floor.startAgain();
        }
        diagnostics.kills = Math.max(diagnostics.kills, kills);
        floor.add(now, unreclaimable);
    }

    /** Returns the floor during the trend; null without a trend that outlasts the ten minutes of the memory history. */
    static @Nullable Series graph(@Nullable FloorHistory floor, @Nullable Trend trend) {
        if (floor == null || trend == null || trend.seconds() <= Series.SECONDS) {
            return null;
        }
        int stepSeconds = (int) (trend.seconds() / (GRAPH_POINTS - 1));
        int[] ages = IntStream.range(0, GRAPH_POINTS)
                .map(i -> (GRAPH_POINTS - 1 - i) * stepSeconds)
                .toArray();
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
