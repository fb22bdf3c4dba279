package io.kubepods.plugin;

import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.fetch.Cluster;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.RolloutCollector;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.fix.FixCollector;
import io.kubepods.plugin.print.ExplanationText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs {@code explain}. */
record ExplainCommand(
        Cluster cluster, Collector collector, KubectlOptions kubectl, ExplainOptions options, Output output) {
    int run(Target target) throws IOException, InterruptedException {
        if (!options.waits) {
            return explain(target, null);
        }
        RolloutWatcher watcher =
                new RolloutWatcher(new RolloutCollector(cluster, collector.clock()), output.terminal, Thread::sleep);
        Gate gate = watcher.await(target, options.timeout);
        try {
            explain(target, gate);
        } catch (IOException e) {
            output.terminal.error("No details: " + e.getMessage()); // the gate's outcome still holds
        }
        return watcher.finish(gate);
    }

    private int explain(Target target, @Nullable Gate gate) throws IOException, InterruptedException {
        Snapshot snapshot = collector.collect(
                target,
                options.extras(
                        cluster.logs(kubectl.agentTimeout()), collector.clock().instant()));

        Explanation report = FixCollector.addFixes(
                        Explanation.of(snapshot, target, options.container), snapshot, collector)
                .with(gate)
                .map(problem -> problem.toBuilder()
                        .log(options.allowsLogs() ? problem.log() : List.of()) // a termination message can be a log too
                        .build())
                .map(output.destination()::addTo);
        int columns = output.terminal.size().columns();
        return output.print(
                report,
                report.coverage(),
                options.asksForLogs(),
                () -> printText(output, report, columns, options.container, snapshot.time()));
    }

    static void printText(Output output, Explanation report, int columns, String container, Instant now) {

        new ExplanationText(output.terminal, output.destination(), output.isWide(), columns, container, now)
                .print(report);
        output.text().coverage(report.coverage());
    }
}
