package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Another thread creates and removes containers as fast as it can, while the tree is walked. */
class ChurnTest extends DiagnosedScenario {
    private static final int CYCLES = 4_000;
    private static final int PODS = 5;

    /** Continues until the walk has found some of the containers. */
    private void makeAndRemove(AtomicInteger seen) {
        for (int cycle = 0; cycle < CYCLES || seen.get() == 0; cycle++) {
            int pod = cycle % PODS;
            String path = containerPath(pod, 1_000 + cycle);
            node.cgroup(cycle % 3 == 0 ? path + "/container" : path);
            if (cycle % 2 == 0) {
                node.write(path, "memory.events", "oom_kill 1\n");
                node.write(path, "cgroup.procs", cycle + "\n");
            }
            node.remove(cycle % 100 == 0 ? podPath(pod) : path);
        }
    }

    @Test
    void leaksNothingAndLogsNoErrors() {
        node.cgroup(containerPath(99, 99));
        node.init(containerPath(99, 99), 7, "java");
        for (int pod = 0; pod < PODS; pod++) {
            node.cgroup(podPath(pod));
        }
        node.tick();
        for (int i = 0; i < 10; i++) { // the descriptors of files that are read often stay open
            node.only();
        }
        long before = node.openDescriptors();

        AtomicInteger seen = new AtomicInteger();
        CompletableFuture<Void> churn = CompletableFuture.runAsync(() -> makeAndRemove(seen));
        while (!churn.isDone()) {
            node.tick();
            seen.addAndGet(node.count(model -> model.containers().size()) - 1);
            node.reads.clear();
        }
        churn.join();

        for (int pod = 0; pod < PODS; pod++) {
            node.cgroup(podPath(pod));
        }
        node.ticks(12);
        assertEquals(1, node.shown().size());
        assertEquals(1, node.count(model -> model.containers().size()));
        assertEquals(PODS + 1, node.count(model -> model.pods().size()));
        assertEquals(before, node.openDescriptors());
        assertEquals(before, node.keptDescriptors());
        assertEquals(Map.of(), node.errors());
    }
}
