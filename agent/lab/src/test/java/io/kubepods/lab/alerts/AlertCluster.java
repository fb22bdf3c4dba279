package io.kubepods.lab.alerts;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three simulated nodes, each with the real agent. */
final class AlertCluster implements AutoCloseable {
    static final int SCRAPE_SECONDS = 30;

    final List<AlertNode> nodes = new ArrayList<>();
    final Random random = new Random(1);
    private int created;

    AlertCluster(Path directory) throws IOException {
        for (int node = 0; node < 3; node++) {
            nodes.add(new AlertNode(directory.resolve("node-" + node), "verdicts", SCRAPE_SECONDS));
        }
    }

    /** Starts a pod with a new name on the next node. */
    TestPod run(String kind, String namespace, String workload) {
        created++;
        return nodes.get(created % nodes.size()).run(kind, namespace, workload + "-" + created);
    }

    List<TestPod> deploy(String workload, int replicas) {
        return Stream.generate(() -> run("Deployment", "shop", workload))
                .limit(replicas)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** @param events gets each second of this call, counted from 0 */
    void pass(int minutes, IntConsumer events) throws IOException {
        for (int second = 0; second < 60 * minutes; second++) {
            events.accept(second);
            for (AlertNode node : nodes) {
                node.pass(1);
            }
        }
    }

    void pass(int minutes) throws IOException {
        pass(minutes, _ -> {});
    }

    @Override
    public void close() {
        nodes.forEach(AlertNode::close);
    }
}
