package io.kubepods.measure.node;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.sampler.NodeScenario;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SettlingTest extends NodeScenario {
    private static final String API = containerPath(1, 1);

    @BeforeEach
    void settle() {
        node.cgroup(API);
        node.init(API, 100, "server");
        node.write(podPath(1), "pids.current", "9\n");
        node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        for (int i = 0; i < 10; i++) {
            scrapeThreads(1);
        }
    }

    private long scrapeThreads(long threads) {
        node.write(API, "pids.current", threads + "\n");
        node.ticks(15);
        return node.sampler.sample(Set.of(Extra.PROCESSES), SettlingTest::threads);
    }

    private static long threads(NodeModel model) {
        return model.shownContainers().get(0).cgroup().sample().single(CgroupFile.PIDS_CURRENT);
    }

    @Test
    void scrapesReadThreadsOnceAMinute() {
        assertEquals(
                3,
                LongStream.range(2, 14)
                        .filter(threads -> scrapeThreads(threads) == threads)
                        .count());
    }

    @Test
    void aChangeOfThePodsThreadsShowsAtOnce() {
        for (int threads = 2; threads < 6; threads++) {
            node.write(podPath(1), "pids.current", (threads + 8) + "\n");
            assertEquals(threads, scrapeThreads(threads));
        }
    }

    @Test
    void aReportJustAfterAScrapeHasFreshValues() {
        for (long threads = 2; threads < 6; threads++) {
            scrapeThreads(threads);
            assertEquals(threads, (long) node.sampler.sample(SettlingTest::threads));
        }
    }
}
