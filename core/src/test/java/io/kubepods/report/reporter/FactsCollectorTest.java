package io.kubepods.report.reporter;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.sampler.NodeScenario;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FactsCollectorTest extends NodeScenario {

    /** The runtime's first process works hard while it sets the sandbox up. Then the agent stops reading that cgroup. */
    @Test
    void aNeighbourUsesOnlyWhatItsContainersUse() {
        String pause = containerPath(2, 2);
        String main = containerPath(2, 3);
        List.of(containerPath(1, 1), pause, main).forEach(node::cgroup);
        node.spec(uid(1), "victim", PodText.pod("app"), Map.of(id(1), "app"));
        for (int second = 0; second < 100; second++) {
            if (second == 25) {
                node.spec(uid(2), "neighbour", PodText.pod("app"), Map.of(id(3), "app"));
            }
            node.write(pause, "cpu.stat", "usage_usec " + 93_000 * Math.min(second, 25) + "\n");
            node.write(main, "cpu.stat", "usage_usec " + 11_000 * second + "\n");
            node.tick();
        }
        List<Facts.Neighbour> neighbours = node.sample(model -> new FactsCollector(model, List.of(), Instant.EPOCH)
                .of(Objects.requireNonNull(model.findPod(uid(1))))
                .get(0)
                .neighbours());
        assertEquals(
                List.of("shop/neighbour 11m"),
                neighbours.stream()
                        .map(each -> each.pod() + " " + HumanUnits.cores(each.cores()))
                        .toList());
    }
}
