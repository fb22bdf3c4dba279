package io.kubepods.plugin;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.NodeSummary;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.fetch.Cluster;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.LogSource;
import io.kubepods.plugin.fetch.RolloutCollector;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.fix.EntryFixes;
import io.kubepods.plugin.fix.FixCollector;
import io.kubepods.plugin.print.ExplanationText;
import io.kubepods.plugin.print.OverviewText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs {@code explain}: fetches a snapshot, judges it and prints the answer. Each run returns the exit code. */
record ExplainCommand(
        Cluster cluster, Collector collector, LogSource logSource, ExplainOptions options, Output output) {
    /** Explains a pod, a workload, a Service or a node. With --wait, follows the rollout first. */
    int run(Target target) throws IOException, InterruptedException {
        if (target.isNode()) {
            return run(new Selection("", "", target.name()));
        }
        if (!options.waits) {
            return fetchAndPrint(target, /* gate= */ null);
        }
        RolloutWatcher watcher =
                new RolloutWatcher(new RolloutCollector(cluster, collector.clock()), output.terminal, Thread::sleep);
        Gate gate = watcher.await(target, options.timeout);
        try {
            fetchAndPrint(target, gate);
        } catch (IOException e) {
            output.terminal.error("No details: " + e.getMessage()); // the gate's outcome still holds
        }
        return watcher.finish(gate);
    }

    private int fetchAndPrint(Target target, @Nullable Gate gate) throws IOException, InterruptedException {
        Snapshot snapshot = collector.collect(
                target, options.extras(logSource, collector.clock().instant()));

        Explanation report = withNeededService(judgeAndFix(snapshot, target, options.container))
                .with(gate);
        int columns = output.terminal.size().columns();
        return output.print(
                report,
                report.coverage(),
                options.asksForLogs(),
                () -> printText(output, report, columns, options.container, snapshot.time()));
    }

    private Explanation judgeAndFix(Snapshot snapshot, Target target, String container) throws InterruptedException {
        return FixCollector.addFixes(Explanation.of(snapshot, target, container), snapshot, collector)
                .map(this::printable);
    }

    /** Adds the explanation of a broken Service that the pods need. What that Service needs is not followed. */
    private Explanation withNeededService(Explanation found) throws InterruptedException {
        ObjectRef service = found.brokenService().orElse(null);
        if (service == null) {
            return found;
        }
        Target target = Target.service(service.namespace(), service.name());
        try {
            return found.withNeeded(new Explanation.Needed(
                    service,
                    judgeAndFix(collector.collect(target, new Collector.Extras(allowedLogs(), "", null)), target, "")));
        } catch (IOException e) {
            return found.withNotChecked("the pods of the Service " + service.name() + " (" + e.getMessage() + ")");
        }
    }

    /** Prints the overview of a namespace, a node or the cluster. */
    int run(Selection selection) throws IOException, InterruptedException {
        options.checkWithoutWorkload();
        Snapshot snapshot = collector.overview(selection, allowedLogs());
        Instant since = snapshot.time().minus(Duration.ofHours(1));
        NodeSummary node = selection.node().isEmpty()
                ? null
                : NodeSummary.of(
                        selection.node(),
                        snapshot,
                        Incidents.of(collector.collect(selection, since), since).map(this::printable));
        Overview report = new EntryFixes(collector, allowedLogs())
                .addTo(Overview.of(snapshot, selection, node))
                .map(this::printable);
        OverviewText text = new OverviewText(
                output.terminal,
                output.destination(),
                output.isWide(),
                output.terminal.size().columns(),
                selection);
        return output.print(report, report.coverage(), options.asksForLogs(), () -> text.print(report));
    }

    private @Nullable LogSource allowedLogs() {
        return options.allowsLogs() ? logSource : null;
    }

    /** Adds the user's flags to the commands. Drops a log that is not allowed, also from a termination message. */
    private Problem printable(Problem problem) {
        return output.destination()
                .addTo(
                        options.allowsLogs()
                                ? problem
                                : problem.toBuilder().log(List.of()).build());
    }

    static void printText(Output output, Explanation report, int columns, String container, Instant now) {
        new ExplanationText(output.terminal, output.destination(), output.isWide(), columns, container, now)
                .print(report);
        output.text().coverage(report.coverage());
    }
}
