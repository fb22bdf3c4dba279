package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cgroups that the kubelet leaves behind after their pods have ended or were deleted. */
class AbandonedPodsTest extends NodeScenario {
    private static final String EMPTY = "populated 0\nfrozen 0\n";
    private static final String POPULATED = "populated 1\nfrozen 0\n";
    /** The tree is searched in every eleventh tick. */
    private static final int SEARCH = 11;

    private void leave(int pod) {
        node.cgroup(containerPath(pod, pod));
        node.write(podPath(pod), "cgroup.events", EMPTY);
        node.write(containerPath(pod, pod), "cgroup.events", EMPTY);
    }

    private void run(int pod) {
        node.init(containerPath(pod, pod), 1_000 + pod, "java");
        node.write(podPath(pod), "cgroup.events", POPULATED);
        node.write(containerPath(pod, pod), "cgroup.events", POPULATED);
    }

    /** The API keeps up to 12,500 finished pods of a cluster by default. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runningContainersComeFirst(boolean isInApi) {
        node.restart(30);
        for (int pod = 1; pod <= 300; pod++) {
            leave(pod);
            if (isInApi) {
                node.ended(uid(pod), "job-" + pod);
            }
        }
        for (int pod = 301; pod <= 310; pod++) {
            node.cgroup(containerPath(pod, pod));
            run(pod);
        }
        assertEquals(10, node.shown().size());
        assertEquals(10, node.count(model -> model.shownPods().size()));
        assertEquals(0, node.sampler.status().containersLeftOut());
        node.count(_ -> 0);
        assertEquals(10, node.shown().size());
    }

    @Test
    void deadContainersOfRunningPodsMakeRoomInTheHeap() {
        node.restart(12);
        for (int pod = 1; pod <= 5; pod++) {
            node.cgroup(containerPath(pod, pod));
            run(pod);
            for (int i = 0; i < 20; i++) {
                node.cgroup(containerPath(pod, 100 * pod + i));
                node.write(containerPath(pod, 100 * pod + i), "cgroup.events", EMPTY);
            }
        }
        for (int i = 0; i < 8; i++) {
            assertEquals(
                    5,
                    node.shown().values().stream()
                            .filter(each -> each.init() != null)
                            .count());
            assertEquals(0, node.sampler.status().containersLeftOut());
            node.ticks(SEARCH);
        }
    }

    /** A pod has room for 256 cgroups, and usually keeps the oldest. */
    private void crowdPodWithDeadContainers() {
        for (int dead = 100; dead < 400; dead++) {
            node.cgroup(containerPath(1, dead));
            node.write(containerPath(1, dead), "cgroup.events", EMPTY);
        }
        node.cgroup(containerPath(1, 1));
        run(1);
    }

    @Test
    void deadContainersMakeRoomInTheirPod() {
        crowdPodWithDeadContainers();
        node.name(uid(1), "shop-0", Map.of(PlainNode.id(1), "api"));
        assertEquals(Set.of("shop/shop-0/api"), node.shown().keySet());
        assertEquals(0, node.sampler.status().cappedPods());
    }

    @Test
    void aDeadContainerReturnsIfItGetsAProcess() {
        crowdPodWithDeadContainers();
        node.name(uid(1), "shop-0", Map.of(PlainNode.id(1), "api", PlainNode.id(100), "late"));
        node.tick();
        node.init(containerPath(1, 100), 2_000, "java");
        node.write(containerPath(1, 100), "cgroup.events", POPULATED);
        node.ticks(6 * SEARCH); // every sixth search looks at them
        assertEquals(Set.of("shop/shop-0/api", "shop/shop-0/late"), node.shown().keySet());
    }

    /** The runtime leaves the cgroup of each killed instance behind. */
    @Test
    void oomsAreCountedOnceIfDeadContainersMakeRoom() {
        node.restart(4);
        oom.tick();
        for (int i = 1; i <= 10; i++) {
            String container = oom.container(1, i);
            node.onlyContainer(uid(1), "shop-0", PlainNode.id(i), "api");
            oom.settle();
            oom.killAtOwnLimit(container);
            node.write(container, "cgroup.events", EMPTY);
            oom.settle();
        }
        assertEquals("20 container_limit=10", oom.shown("shop-0/api"));
        assertEquals("20 container_limit=10", oom.shown("kubepods"));
        oom.restartAndSettle();
        assertEquals("20 container_limit=10", oom.shown("shop-0/api"));
        assertEquals("20 container_limit=10", oom.shown("kubepods"));
    }

    @Test
    void aPodThatTheApiKnowsIsKept() {
        leave(1);
        node.name(uid(1), "cart-0", Map.of());
        leave(2);
        assertEquals(1, node.count(model -> model.shownPods().size()));
        node.name(uid(2), "cart-1", Map.of());
        node.ticks(SEARCH);
        assertEquals(2, node.count(model -> model.shownPods().size()));
    }

    @Test
    void aPodIsRemovedAfterItWasDeletedFromTheApi() {
        node.cgroup(containerPath(1, 1));
        run(1);
        node.name(uid(1), "cart-0", Map.of(PlainNode.id(1), "cart"));
        assertEquals(1, node.shown().size());
        leave(1);
        node.write(containerPath(1, 1), "cgroup.procs", "");
        node.pods.clear();
        node.generation++;
        assertEquals(1, node.count(model -> model.shownPods().size()));
        node.ticks(2 * SEARCH);
        assertEquals(0, node.count(model -> model.shownPods().size()));
        node.ticks(2 * SEARCH);
        assertEquals(0, node.count(model -> model.pods().size()));
    }

    /** Its kills are in the counters of its slice already. */
    @Test
    void oomsAreCountedOnceIfAPodReturns() {
        oom.container(1, 1);
        oom.tick();
        oom.killAndSettle(containerPath(1, 1));
        assertEquals("2 container_limit=1", oom.shown("kubepods"));
        node.write(podPath(1), "cgroup.events", EMPTY);
        node.sample(_ -> 0);
        oom.ticks(2 * SEARCH);
        assertEquals(0, node.count(model -> model.pods().size()));
        node.write(podPath(1), "cgroup.events", POPULATED);
        oom.ticks(SEARCH);
        assertEquals(1, node.count(model -> model.pods().size()));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("kubepods"));
        oom.killAndSettle(containerPath(1, 1));
        assertEquals("4 container_limit=2", oom.shown("kubepods"));
    }
}
