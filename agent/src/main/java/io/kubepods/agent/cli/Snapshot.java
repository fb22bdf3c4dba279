package io.kubepods.agent.cli;

import io.kubepods.agent.metrics.AllFamilies;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import java.io.IOException;
import java.io.OutputStream;

/** The {@code snapshot} command. */
public final class Snapshot {
    private Snapshot() {}

    /** Reads the node once and prints its metrics in the text format, without the counters that need a running agent. */
    @SuppressWarnings("try") // the sampler is only closed here
    public static void print(Launcher launcher, Config config, OutputStream out)
            throws IOException, InterruptedException {
        try (LocalNode node = launcher.open(config);
                var _ = node.sampler()) {
            node.awaitNames();
            Format.TEXT.write(
                    new NodeMetrics(node.diagnostics(), config.metrics()), AllFamilies.namesWithoutHeldCounters(), out);
            out.flush();
        }
    }
}
