package io.kubepods.lab.replay;

import static io.kubepods.diagnosis.report.ContainerOrder.TROUBLE;

import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.NodeSummary;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.LogSource;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.fix.EntryFixes;
import io.kubepods.plugin.fix.FixCollector;
import java.io.IOException;
import java.time.Instant;

/** The plugin's commands, without a command line and a connection. */
record Commands(Collector collector, LogSource logs) {
    private static final int ALL_ROWS = Integer.MAX_VALUE;

    /** @param judged before the fixes were fitted to the workload */
    record Explained(Explanation judged, Explanation printed) {}

    Explained explain(Target target) throws IOException, InterruptedException {
        Snapshot snapshot = collector.collect(target, new Collector.Extras(logs, "", null));
        Explanation judged = Explanation.of(snapshot, target, "");
        return new Explained(judged, FixCollector.addFixes(judged, snapshot, collector));
    }

    /** @param namespace "" for all */
    TopReport top(String namespace) throws IOException, InterruptedException {
        return TopReport.of(collector.collect(new Selection(namespace, "", ""), TROUBLE, ALL_ROWS), TROUBLE, ALL_ROWS);
    }

    Incidents incidents(String namespace) throws IOException, InterruptedException {
        return Incidents.of(collector.collect(new Selection(namespace, "", ""), Instant.EPOCH), Instant.EPOCH);
    }

    Overview overview(Selection selection) throws IOException, InterruptedException {
        Snapshot snapshot = collector.overview(selection, logs);
        return new EntryFixes(collector, logs)
                .addTo(Overview.of(
                        snapshot,
                        selection,
                        selection.node().isEmpty() ? null : NodeSummary.of(selection.node(), snapshot, incidents(""))));
    }
}
