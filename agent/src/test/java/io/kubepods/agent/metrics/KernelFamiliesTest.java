package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.Sources;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A family can be declared and documented, and still have no series because nothing reads its file. */
class KernelFamiliesTest {
    /** These need several ticks or the kubelet's summary, which a fixture does not have. Other tests cover them. */
    private static final Pattern NOT_IN_FIXTURES =
            Pattern.compile(".*_(cpu_throttle|cpu_contention|ephemeral_storage)_.*");

    @Test
    void eachFamilyHasASeriesOnSomeFixtureNode() throws IOException {
        Set<String> missing = Stream.of(ContainerFamilies.all(), PodFamilies.ALL, SliceFamilies.ALL)
                .flatMap(List::stream)
                .map(Family::name)
                .filter(NOT_IN_FIXTURES.asMatchPredicate().negate())
                .collect(Collectors.toCollection(TreeSet::new));

        for (Path fixture : Fixtures.nodes()) {
            try (Sources node = new Sources(Fixtures.config(fixture), () -> 1);
                    NodeSampler sampler = node.sampler()) {
                ServedCounters.read(new KernelMetrics(sampler, MetricSettings.DEFAULT, true), Format.TEXT)
                        .forEach(sample -> missing.remove(sample.name()));
            }
        }

        assertEquals(
                Set.of(),
                missing,
                "These families have no series. Add their level (SLICE, POD or CONTAINER) to the file's row in CgroupFile,"
                        + " and the file to such a cgroup of a node in agent/src/test/nodes.");
    }
}
