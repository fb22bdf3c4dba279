package io.kubepods.oom;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.LiveHeap;
import io.kubepods.sampler.NodeScenario;
import io.kubepods.termination.Terminations;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A container that is OOM-killed every second for ten minutes, each time in a new cgroup. */
@Tag("stress")
class OomCrashLoopTest extends NodeScenario {
    private static final String LIMIT = "20971520";
    private static final int SECONDS = 600;
    /** A container that is not released takes some kilobytes, with its sample and its files. */
    private static final long SLACK = 512 * 1024;

    @Test
    void keepsSeriesAndHeapConstant() {
        oom.container(1, 1, "max", LIMIT);
        node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        oom.tick();
        Set<String> series = oom.shown().keySet();
        long heap = 0;
        for (int i = 1; i <= SECONDS; i++) {
            oom.killAtOwnLimit(containerPath(1, i));
            oom.remove(containerPath(1, i));
            oom.container(1, i + 1, "max", LIMIT);
            node.name(uid(1), "shop-0", Map.of(id(i), "api~", id(i + 1), "api"));
            oom.tick();
            node.reads.clear();
            node.sampler.terminations(Terminations::drainUnreported); // as the agent does, for its log
            if (i == SECONDS / 6) {
                heap = LiveHeap.bytes();
            }
        }
        long grown = LiveHeap.bytes() - heap;
        assertTrue(grown < SLACK, grown + " bytes more in use than after " + SECONDS / 6 + " kills");
        assertEquals(series, oom.shown().keySet());
        oom.settle();
        assertEquals("1200 container_limit=600", oom.shown("shop-0/api"));
    }
}
