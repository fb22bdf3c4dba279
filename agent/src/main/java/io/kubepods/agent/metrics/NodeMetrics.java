package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.metrics.exposition.Scrape;
import io.kubepods.diagnosis.wiring.Diagnostics;
import io.kubepods.measure.readers.Extra;
import io.kubepods.sampler.NodeSampler;
import java.util.Set;

/** Collects one sample of the node: first the kernel's numbers, and then the advice, problems and alerts. */
public final class NodeMetrics implements MetricSource {
    private final NodeSampler sampler;
    private final KernelMetrics kernel;
    private final VerdictMetrics verdicts;

    public NodeMetrics(Diagnostics diagnostics) {
        this(diagnostics, MetricSettings.DEFAULT);
    }

    public NodeMetrics(Diagnostics diagnostics, MetricSettings settings) {
        this(diagnostics, settings, /* namesProcesses= */ true);
    }

    /** Creates the source. If {@code namesProcesses} is false, there are no exemplars, which name killed processes. */
    public NodeMetrics(Diagnostics diagnostics, MetricSettings settings, boolean namesProcesses) {
        sampler = diagnostics.sampler();
        kernel = new KernelMetrics(sampler, settings, namesProcesses);
        verdicts = new VerdictMetrics(diagnostics, settings);
    }

    @Override
    public void collect(Scrape scrape) {
        Set<Extra> extras = kernel.extras(scrape);
        if (verdicts.needsConnections(scrape)) {
            extras.add(Extra.CONNECTIONS);
        }
        sampler.sample(extras, model -> {
            kernel.collect(model, scrape);
            verdicts.collect(model, scrape);
            return model;
        });
    }
}
