package io.kubepods.agent.metrics.exposition;

/** Reads the node and adds its metrics to a scrape. */
@FunctionalInterface
public interface MetricSource {
    void collect(Scrape scrape);
}
