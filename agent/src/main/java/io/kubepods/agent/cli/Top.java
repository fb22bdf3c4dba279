package io.kubepods.agent.cli;

import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.linux.kernel.TerminalSize;
import io.kubepods.sampler.NodeSampler;
import java.io.PrintStream;
import java.util.concurrent.Callable;

/** The {@code top} command: shows the node in a terminal, updated every second. Without a terminal it prints once. */
final class Top {
    private static final long INTERVAL_MILLIS = 1_000;

    private Top() {}

    /** Reads the node's files itself. Values over the last minute are complete after a minute. */
    static void byItself(Launcher launcher, Config config, boolean once, PrintStream out) throws Exception {
        try (LocalNode node = launcher.open(config);
                NodeSampler sampler = node.sampler()) {
            node.deleteFilesAtExit();
            node.awaitNames();
            node.tick();
            Explain.settle(launcher, sampler);
            Callable<NodeReport> readReport = () -> {
                node.tick();
                return node.diagnostics().reports().node();
            };
            show(config.demo() ? "" : Explain.NO_HISTORY + "\n", readReport, once, out);
        }
    }

    /** Prints the table once, or redraws it every second. {@code notice} is a line above the table, or "". */
    static void show(String notice, Callable<NodeReport> readReport, boolean once, PrintStream out) throws Exception {
        TerminalSize size = TerminalSize.ofStandardOutput();
        if (once || size == null) {
            out.print(notice
                    + TopText.of(
                            readReport.call(), size == null ? TopText.UNLIMITED : size.columns(), Integer.MAX_VALUE));
            out.flush();
            return;
        }
        while (!out.checkError()) {
            int noticeRows = (notice.length() + size.columns() - 1) / size.columns();
            String text = notice + TopText.of(readReport.call(), size.columns(), Math.max(1, size.rows() - noticeRows));
            // From the top left, clears the rest of each line and of the screen. Clearing all of it first would
            // flicker.
            out.print("\033[H" + text.replace("\n", "\033[K\n") + "\033[J");
            out.flush();
            Thread.sleep(INTERVAL_MILLIS);
            TerminalSize current = TerminalSize.ofStandardOutput();
            size = current == null ? size : current;
        }
    }
}
