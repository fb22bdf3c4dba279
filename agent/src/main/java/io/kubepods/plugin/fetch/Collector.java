package io.kubepods.plugin.fetch;

import io.kubepods.report.ContainerOrder;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;

/** Fetches what the commands need, from the API server and the agents. */
public record Collector(ObjectSource cluster, Agents agents, InstantSource clock) {
    /** For {@code explain}. */
    public Snapshot collect(Target target) throws IOException, InterruptedException {
        return new TargetCollector(this, target).collect();
    }

    /** For {@code top}. */
    public Snapshot collect(Selection selection, ContainerOrder order, int limit)
            throws IOException, InterruptedException {
        return new RowCollector(this, selection, order, limit).collect();
    }

    /** For {@code incidents}. */
    public Snapshot collect(Selection selection, Instant since) throws IOException, InterruptedException {
        return new IncidentCollector(this, selection, since).collect();
    }
}
