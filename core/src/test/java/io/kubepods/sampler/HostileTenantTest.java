package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode.ProcessFiles;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.measure.node.ContainerState;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pod can cause only a limited number of reads, and does not affect other pods. */
class HostileTenantTest extends NodeScenario {
    private static final int MANY = 1_500;
    private static final int CONTAINERS_AT_MOST = 256;
    private static final int READS_OF_A_NEW_ONE = 13;
    /** All files may be read again after a cgroup was created, or when limits are rechecked. */
    private static final int ALL_OF_FOUR = 4 * (CgroupFile.values().length + 5);

    private static final int PROCESSES_WEIGHED = 64;

    @BeforeEach
    void makePods() {
        node.cgroup(containerPath(1, 1));
        node.cgroup(containerPath(2, 2));
        node.init(containerPath(1, 1), 7, "java");
        node.init(containerPath(2, 2), 8, "java");
        node.name(uid(1), "hostile-0", Map.of(id(1), "api"));
        node.name(uid(2), "order-0", Map.of(id(2), "api"));
        node.ticks(10);
        node.shown();
    }

    private int reads(Runnable work) {
        node.reads.clear();
        work.run();
        return node.reads.size();
    }

    @Test
    void manyCgroupsLikeContainersInAPod() {
        int before = reads(node::tick);
        for (int i = 0; i < MANY; i++) {
            node.cgroup(podPath(1) + "/" + id(100 + i));
        }
        int tick = reads(node::tick);
        int scrape = reads(node::shown);
        assertTrue(tick <= before + CONTAINERS_AT_MOST * READS_OF_A_NEW_ONE, tick + " reads of a tick");
        assertTrue(
                scrape <= (CONTAINERS_AT_MOST + 10) * (CgroupFile.values().length + 5), scrape + " reads of a scrape");
        assertEquals(1, node.sampler.status().cappedPods());
        Map<String, ContainerState> shown = node.shown();
        assertTrue(shown.containsKey("shop/hostile-0/api") && shown.containsKey("shop/order-0/api"), "" + shown);
        assertEquals(
                CONTAINERS_AT_MOST + 1, node.count(model -> model.containers().size()));
    }

    @Test
    void manyCgroupsBelowAContainer() {
        int tick = reads(node::tick);
        int scrape = reads(node::shown);
        for (int i = 0; i < MANY; i++) {
            node.cgroup(containerPath(1, 1) + "/" + id(100 + i));
        }
        assertTrue(reads(node::tick) <= tick + ALL_OF_FOUR, node.reads::toString);
        assertTrue(reads(node::shown) <= scrape + ALL_OF_FOUR, node.reads::toString);
        assertEquals(0, node.sampler.status().cappedPods());
    }

    @Test
    void aThousandProcesses() {
        int before = reads(node::shown);
        assertEquals(0, node.sampler.status().cappedContainers());
        for (int i = 0; i < 1_000; i++) {
            node.process(containerPath(1, 1), 1_000 + i, new ProcessFiles("x", 7, (1_000 + i) + "\t2"));
        }
        int scrape = reads(node::shown);
        assertTrue(
                scrape <= before + 2 * PROCESSES_WEIGHED + ALL_OF_FOUR,
                scrape + " reads of a scrape, and before " + before);
        assertEquals(1, node.sampler.status().cappedContainers());
    }
}
