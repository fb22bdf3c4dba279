package io.kubepods.termination;

import io.kubepods.measure.history.Series;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.Measurements;
import org.jspecify.annotations.Nullable;

/**
 * The last numbers of a container, for the record of its end.
 *
 * @param floor the graph of a leak that is older than the history of its memory; otherwise null
 */
public record BeforeTermination(Measurements measured, @Nullable Series floor) {
    public interface Source {
        /** Runs whenever a record or a graph needs these numbers, also while the container still runs. The default has only the exporter's. */
        default BeforeTermination beforeEnd(ContainerState container, long now) {
            return new BeforeTermination(Measurements.beforeEnd(container, now), null);
        }
    }
}
