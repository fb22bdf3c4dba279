package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.report.ContainerOrder;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches what the commands need, from the API server and the agents. */
public record Collector(ObjectSource cluster, Agents agents, InstantSource clock) {
    /**
     * What {@code explain} fetches beside objects and reports.
     *
     * @param logs null to read none
     * @param container whose logs are read; "" for all
     * @param since if set, all agents are asked for the deleted pods that have ended since then
     */
    public record Extras(
            @Nullable LogSource logs,
            String container,
            @Nullable Instant since) {
        public static final Extras NONE = new Extras(null, "", null);
    }

    /** Fetches what {@code explain} needs for one pod, workload or Service. */
    public Snapshot collect(Target target, Extras extras) throws IOException, InterruptedException {
        return new TargetCollector(this, target, extras).collect();
    }

    /** Fetches the rows for {@code top}, which shows the first {@code limit} in this order. */
    public Snapshot collect(Selection selection, ContainerOrder order, int limit)
            throws IOException, InterruptedException {
        return collect(selection, order, limit, _ -> {});
    }

    /** Fetches the rows for {@code top}. While agents have yet to answer, {@code preview} can get the rows so far. */
    public Snapshot collect(Selection selection, ContainerOrder order, int limit, Consumer<Supplier<Snapshot>> preview)
            throws IOException, InterruptedException {
        return new RowCollector(this, selection, order, limit).collect(preview);
    }

    /** Fetches the terminations and OOM kills since this time, for {@code incidents}. */
    public Snapshot collect(Selection selection, Instant since) throws IOException, InterruptedException {
        return new IncidentCollector(this, selection, since).collect();
    }

    /** Fetches what {@code explain} needs for a namespace, a node or the cluster. Reads no logs for null. */
    public Snapshot overview(Selection selection, @Nullable LogSource logs) throws IOException, InterruptedException {
        return new OverviewCollector(this, selection).collect(logs);
    }
}
