package io.kubepods.plugin;

import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.print.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs {@code top}. On a terminal, it redraws the table until the user interrupts it. */
final class TopCommand {
    /** The time between two refreshes, for each 100 nodes. All reports pass through the API server. */
    private static final Duration REFRESH = Duration.ofSeconds(10);

    /** Without agents, each refresh lists the pods. This many containers then count as one node. */
    private static final int CONTAINERS_PER_NODE = 10;

    private static final Duration PREVIEW_INTERVAL = Duration.ofSeconds(1);

    private final Collector collector;
    private final Selection selection;
    private final ContainerOrder order;
    private final int limit;
    private final Output output;
    private Instant shownAt;

    /** Creates the command for at most {@code limit} containers; 0 means all. */
    TopCommand(Collector collector, Selection selection, ContainerOrder order, int limit, Output output) {
        this.collector = collector;
        this.selection = selection;
        this.order = order;
        this.limit = limit > 0 ? limit : Integer.MAX_VALUE;
        this.output = output;
        shownAt = collector.clock().instant();
    }

    int run(boolean once) throws IOException, InterruptedException {
        Terminal.Size size = output.terminal.size();
        if (once || !output.terminal.isTerminal || !output.isText()) {
            return print(fetch(_ -> {}), new Terminal.Size(Integer.MAX_VALUE, size.columns()));
        }
        TopReport report = fetch(soFar -> preview(soFar, size));
        while (true) {
            redraw(report, output.terminal.size());
            int nodes = report.coverage().lacksAllAgents()
                    ? report.total() / CONTAINERS_PER_NODE
                    : report.coverage().nodes();
            Thread.sleep(REFRESH.toMillis() * Math.max(1, nodes / 100));
            report = fetch(_ -> {});
        }
    }

    private TopReport fetch(Consumer<Supplier<Snapshot>> preview) throws IOException, InterruptedException {
        TopReport report = TopReport.of(collector.collect(selection, order, limit, preview), order, limit)
                .map(output.destination()::addTo);
        selection.checkIfEmpty(report.containers(), collector.cluster());
        return report;
    }

    /** Draws the rows that have arrived so far, at most once a second. */
    private void preview(Supplier<Snapshot> soFar, Terminal.Size size) {
        if (collector.clock().instant().isAfter(shownAt.plus(PREVIEW_INTERVAL))) {
            TopReport report = TopReport.of(soFar.get(), order, limit);
            if (report.total() > 0) {
                redraw(report, size);
            }
            shownAt = collector.clock().instant();
        }
    }

    private void redraw(TopReport report, Terminal.Size size) {
        output.terminal.clear();
        print(report, size);
    }

    private int print(TopReport report, Terminal.Size size) {
        return output.print(report, report.coverage(), () -> output.text().top(report, selection.words(), size));
    }
}
