package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Containers that are ignored for lack of heap. They are included in their pods' values, and no OOM is lost or counted twice. */
class ContainersLeftOutTest extends NodeScenario {
    /** The heap has room for a pod and one container. A second container is created later. */
    @BeforeEach
    void makeNode() {
        node.restart(2);
        container(1);
        oom.tick();
        container(2);
        oom.tick();
    }

    private void container(int number) {
        node.init(oom.container(1, number), 300 + number, "java");
        node.name(uid(1), "shop-0", Map.of(PlainNode.id(1), "api", PlainNode.id(2), "log", PlainNode.id(3), "mesh"));
    }

    private int leftOut() {
        return node.sampler.status().containersLeftOut();
    }

    @Test
    void readsTheNewestContainerWhenAnotherIsRemoved() {
        assertEquals(1, leftOut());
        assertEquals(Set.of("shop/shop-0/api"), node.shown().keySet());
        oom.remove(containerPath(1, 1));
        oom.tick();
        oom.tick();
        assertEquals(0, leftOut());
        assertEquals(Set.of("shop/shop-0/log"), node.shown().keySet());
    }

    /** It may take ten ticks to find the ignored container again. */
    @Test
    void readsTheContainerWhenAnotherPodIsDeleted() {
        oom.container(2, 9);
        oom.tick();
        assertEquals(2, leftOut());
        oom.remove(podPath(1));
        oom.ticks(11);
        assertEquals(0, leftOut());
        assertEquals(1, node.shown().size());
    }

    @Test
    void oomsOfAnIgnoredContainerBelongToThePod() {
        oom.killAndSettle(containerPath(1, 2));
        assertEquals("2 container_limit=1", oom.shown("shop-0"));
        oom.killAndSettle(containerPath(1, 1));
        assertEquals("2 container_limit=1", oom.shown("shop-0"));
        assertEquals("2 container_limit=1", oom.shown("shop-0/api"));
        assertEquals("4 container_limit=2", oom.shown("kubepods"));
    }

    @Test
    void laterOomsBelongToTheContainer() {
        oom.killAndSettle(containerPath(1, 2));
        oom.remove(containerPath(1, 1));
        oom.settle();
        assertEquals("0", oom.shown("shop-0/log"));
        oom.killAndSettle(containerPath(1, 2));
        assertEquals("2 container_limit=1", oom.shown("shop-0"));
        assertEquals("2 container_limit=1", oom.shown("shop-0/log"));
        assertEquals("4 container_limit=2", oom.shown("kubepods"));
    }

    /** If two containers are first read together, their earlier and new kills may be mixed up, but the sums are right. */
    @Test
    void twoContainersReadAtOnce() {
        container(3);
        oom.tick();
        oom.killAndSettle(containerPath(1, 3));
        oom.killAtOwnLimit(containerPath(1, 2), /* processes= */ 4);
        oom.restartAndSettle();
        assertEquals("7 container_limit=2", oom.shown("kubepods"));
        long kills = 0;
        for (String name : List.of("shop-0", "shop-0/api", "shop-0/log", "shop-0/mesh")) {
            kills += Long.parseLong(oom.shown().getOrDefault(name, "0").split(" ", -1)[0]);
        }
        assertEquals(7, kills);
    }

    /** Another container is killed and removed, which makes room for one with fewer, older kills. */
    @Test
    void containerReadWhenAnotherIsKilled() {
        oom.killAndSettle(containerPath(1, 2));
        oom.killAtOwnLimit(containerPath(1, 1), /* processes= */ 2);
        oom.remove(containerPath(1, 1));
        oom.settle();
        assertEquals("5 container_limit=2", oom.shown("kubepods"));
        long incidents = 0;
        for (String name : List.of("shop-0", "shop-0/api", "shop-0/log")) {
            incidents += oom.shown().getOrDefault(name, "0").contains("=1") ? 1 : 0;
        }
        assertEquals(2, incidents);
    }

    @Test
    void restartWithMoreHeap() {
        oom.killAndSettle(containerPath(1, 2));
        oom.restartAndSettle();
        assertEquals(0, leftOut());
        oom.killAndSettle(containerPath(1, 2));
        assertEquals("2 container_limit=1", oom.shown("shop-0"));
        assertEquals("2 container_limit=1", oom.shown("shop-0/log"));
        assertEquals("4 container_limit=2", oom.shown("kubepods"));
        oom.remove(podPath(1));
        oom.settle();
        assertEquals("4 container_limit=2", oom.shown("kubepods"));
    }
}
