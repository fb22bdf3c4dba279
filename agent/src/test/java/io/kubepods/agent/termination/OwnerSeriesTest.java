package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.ServedCounters;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The series that tell who owns a pod. */
class OwnerSeriesTest extends TerminationsNode {
    @Test
    void aPodWithoutACgroupKeepsItsWorkload() throws IOException {
        NodeMetrics metrics = new NodeMetrics(Diagnosed.of(sampler));
        String metadata = "ownerReferences: [{kind: StatefulSet, name: db, controller: true}]";
        end(metadata, "", EVICTED + ", " + exit(1, 137, "Error"));
        assertEquals(List.of(), values(metrics, "terminated_info", "workload"));

        node.remove(podPath(1));
        ticks(2);
        assertEquals(List.of("db"), values(metrics, "terminated_info", "workload"));
    }

    private static List<String> values(NodeMetrics metrics, String family, String label) throws IOException {
        return Exposition.of(ServedCounters.read(metrics, Format.TEXT), "kubepods_pod_" + family).stream()
                .map(each -> each.labels().getOrDefault(label, ""))
                .sorted()
                .toList();
    }
}
