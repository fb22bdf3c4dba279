package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.model.kubelet.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The heap has room for one pod and six containers. A further pod is added anyway. */
class SharedHeapTest extends NodeScenario {

    @BeforeEach
    void limitHeap() {
        node.restart(7);
    }

    private void run(String namespace, int pod, int containers) {
        Map<String, Pod.Container> named = new HashMap<>();
        for (int i = 0; i < containers; i++) {
            int number = 10 * pod + i;
            node.init(oom.container(pod, number), 300 + number, "java");
            named.put(id(number), new Pod.Container("c" + i, true, "", "", "", null, 0));
        }
        node.pods.put(uid(pod), new Pod(uid(pod), namespace, namespace, named, Pod.Info.UNKNOWN));
        node.generation++;
        oom.settle();
    }

    private void killAllInCi() {
        IntStream.range(10, 18).forEach(container -> {
            oom.killAndSettle(containerPath(1, container));
        });
    }

    @Test
    void theLargestNamespaceMakesRoomAndEveryKillCountsOnce() {
        run("ci", 1, 8);
        killAllInCi();
        run("bank", 2, 2);
        Set<String> shown = Set.copyOf(node.shown().keySet());
        assertTrue(shown.containsAll(Set.of("bank/bank/c0", "bank/bank/c1")), shown::toString);
        assertEquals(6, shown.size(), "each container that came in has replaced another");
        oom.ticks(70);
        assertEquals(shown, node.shown().keySet());
        assertEquals(10 - shown.size(), node.sampler.status().containersLeftOut());

        oom.killAtOwnLimit(containerPath(2, 20));
        killAllInCi();
        assertEquals("2 container_limit=1", oom.shown("bank/c0"));
        oom.remove(PlainNode.podPath(2));
        oom.ticks(15);
        assertEquals("34 container_limit=17", oom.shown("kubepods"));
        assertEquals(6, node.shown().size());
    }
}
