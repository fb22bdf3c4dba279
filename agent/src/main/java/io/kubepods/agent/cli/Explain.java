package io.kubepods.agent.cli;

import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.linux.kernel.TerminalSize;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;

/** The {@code explain} command: shows one pod, from the running agent or directly from the files. */
final class Explain {
    static final String NO_HISTORY =
            "No history: read from the files, without an agent. Earlier OOM kills and throttling may be missing.";

    private static final Duration RECHECK_DELAY = Duration.ofMillis(1_100);

    enum Output {
        TEXT,
        WIDE,
        JSON
    }

    private Explain() {}

    /** Reads the node's files itself, twice if something differs from the spec. */
    static PodReport byItself(Launcher launcher, Config config, String pod) throws IOException, InterruptedException {
        try (LocalNode node = launcher.open(config);
                NodeSampler sampler = node.sampler()) {
            node.awaitNames();
            settle(launcher, sampler);
            return PodSearch.explain(node.diagnostics(), pod);
        }
    }

    /**
     * If something differs from the spec, waits so that the next read can confirm it: the kubelet does not write all
     * files at once.
     */
    static void settle(Launcher launcher, NodeSampler sampler) throws InterruptedException {
        if (sampler.sample(NodeModel::isUnsettled)) {
            launcher.sleep(RECHECK_DELAY);
        }
    }

    static void print(PodReport pod, Output output, PrintStream out) throws IOException {
        TerminalSize size = TerminalSize.ofStandardOutput();
        int columns = size == null ? ProblemText.MAX_COLUMNS : size.columns();
        out.print(
                switch (output) {
                    case TEXT -> ExplainText.of(pod, columns);
                    case WIDE -> ExplainText.wide(pod, columns);
                    case JSON -> ReportJson.indented(pod) + "\n";
                });
        if (out.checkError()) {
            throw new IOException("Cannot write to standard output; the explanation is incomplete.");
        }
    }
}
