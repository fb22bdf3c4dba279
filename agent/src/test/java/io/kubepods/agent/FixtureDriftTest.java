package io.kubepods.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.Audit.Verdict;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which fixture nodes show drift. They stand for many versions of kubelets and runtimes. */
@Tag("runs-once")
class FixtureDriftTest {
    /** Fixtures with drift on purpose, and some with different limits on each level. */
    private static final Map<String, List<String>> MEANT = Map.of(
            "crio-crun",
            List.of(
                    "metro/board-84b6f-t9v5c/board cpu.max 70000, expected max",
                    "metro/board-84b6f-t9v5c/board cpu.weight 23, expected 6 or 24",
                    "metro/board-84b6f-t9v5c/board memory.max 402653184, expected max",
                    "vault/keys-0/keys memory.max 301989888, expected 335544320"),
            // Captured with the weight for 200m, while its pods request 150m. The kubelet updates it once a minute.
            "kind-captured",
            List.of("burstable cpu.weight 8, expected 6"),
            // States after a resize, from public bug reports.
            "worked-examples",
            List.of("shop/resized memory.max 183500800, expected 1610612736"));

    static List<Path> nodes() throws IOException {
        return Fixtures.nodes();
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void nothingDriftsThatIsNotMeantTo(Path node) throws IOException {
        SimulatedNode simulated = Diagnosed.node(node);
        try (NodeSampler sampler = simulated.sampler(Fixtures.pods(node))) {
            sampler.sample(model -> model);
            simulated.clock.advanceSeconds(100);
            assertEquals(
                    MEANT.getOrDefault(String.valueOf(node.getFileName()), List.of()),
                    sampler.sample(FixtureDriftTest::drift));
        }
    }

    private static List<String> drift(NodeModel model) {
        TreeSet<String> found = new TreeSet<>();
        model.shownContainers().forEach(each -> add(each.toString(), each.audit(), found));
        model.shownPods().forEach(each -> add(each.toString(), each.audit(), found));
        model.shownSlices().forEach(each -> add(each.label(), each.audit(), found));
        return List.copyOf(found);
    }

    private static void add(String name, Audit audit, Set<String> to) {
        for (EnforcedFile file : EnforcedFile.values()) {
            if (audit.verdict(file) == Verdict.DRIFT) {
                to.add(name + " " + file.fileName() + " " + audit.value(file) + ", expected "
                        + Objects.requireNonNull(audit.expectation(file)).accepted());
            }
        }
    }
}
