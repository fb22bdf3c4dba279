package io.kubepods.termination;

import io.kubepods.measure.history.Series;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.Measurements;
import org.jspecify.annotations.Nullable;

/**
 * The last measurements of a container, for the record of its termination.
 *
 * @param floor the graph of a memory leak that is older than the container's memory history; otherwise null
 */
public record BeforeTermination(
        Measurements measured, @Nullable Series floor) {
    /** Supplies the measurements. The default has only those of the exporter, and none of the diagnosis. */
    public interface Source {
        /** Returns the measurements. Runs whenever a record or a graph needs them, also while the container runs. */
        default BeforeTermination beforeEnd(ContainerState container, long now) {
            return new BeforeTermination(Measurements.beforeEnd(container, now), null);
        }
    }
}
