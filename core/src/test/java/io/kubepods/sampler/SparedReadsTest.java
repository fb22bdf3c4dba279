package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.IoStat;
import io.kubepods.cgroup.Value;
import io.kubepods.kernel.Recheck;
import io.kubepods.node.Extra;
import io.kubepods.node.NodeModel;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes at moments when a file is not read. */
class SparedReadsTest {
    private static final String CONTAINER = containerPath(1, 1);
    private static final long TENTH = 100_000_000L;

    @TempDir
    Path directory;

    /** A node with one container that has not changed for a while. */
    private OomNode quiet() {
        OomNode oom = new OomNode(directory);
        oom.node.files.init(oom.container(1, 1, "max", "20971520"), 301, "java");
        oom.node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        oom.ticks(12);
        oom.shown();
        oom.ticks(12);
        return oom;
    }

    private static void assertOneOom(OomNode oom) {
        oom.ticks(5);
        assertEquals("2 container_limit=1", oom.shown().get("shop-0/api"));
        oom.ticks(5);
        assertEquals(1, oom.node.sampler.ooms().size());
        assertEquals(OomCause.CONTAINER_LIMIT, oom.node.sampler.ooms().get(0).cause());
    }

    /** The slices are read again after the containers. */
    @Test
    void oomDuringAScrape() {
        OomNode oom = quiet();
        int[] times = {0};
        oom.node.now += 10 * TENTH;
        oom.node.beforeRead = () -> {
            if (oom.node.isReading("kubepods.slice", "memory.events") && ++times[0] == 2) {
                oom.ownLimit(CONTAINER, 1);
            }
        };
        oom.node.sampler.sample(SampledNode.CADVISOR, model -> 0);
        oom.node.beforeRead = () -> {};
        assertEquals(2, times[0]);
        assertOneOom(oom);
    }

    /** The second scrape within a second reads only the slices. */
    @Test
    void oomBetweenTwoScrapes() {
        OomNode oom = quiet();
        oom.node.now += 10 * TENTH;
        oom.node.sampler.sample(model -> 0);
        oom.node.now += TENTH;
        oom.node.sampler.tick();
        oom.ownLimit(CONTAINER, 1);
        oom.node.now += 5 * TENTH;
        oom.node.sampler.sample(SampledNode.CADVISOR, model -> 0);
        assertOneOom(oom);
    }

    @Test
    void oomInAnUnreadableCgroup() {
        OomNode oom = quiet();
        oom.ownLimit(CONTAINER, 1);
        oom.node.unreadable = CONTAINER;
        oom.node.now += 10 * TENTH;
        oom.node.sampler.sample(model -> 0);
        oom.node.unreadable = "";
        assertOneOom(oom);
    }

    /** Writing memory.max can kill before the write returns; inotify reports the change only afterwards. */
    @Test
    void reportsALimitThatIsBeingWritten() throws IOException {
        OomNode oom = quiet();
        overwrite(CONTAINER, "memory.max", '1'); // 10,971,520
        oom.ownLimit(CONTAINER, 1);
        oom.ticks(5);
        assertEquals(10_971_520, oom.node.sampler.ooms().get(0).limitBytes());
    }

    /** The pod was resized, and a scrape has read the new limits. Pod and container have the same limit, and the kernel charges the pod first. */
    @Test
    void reportsALimitThatAScrapeHasRead() {
        OomNode oom = quiet();
        for (String level : List.of(podPath(1), CONTAINER)) {
            oom.node.files.write(level, "memory.max", "41943040\n");
        }
        oom.shown();
        oom.oom(podPath(1), CONTAINER, 1, true);
        oom.remove(CONTAINER);
        assertOneOom(oom);
        assertEquals(41_943_040, oom.node.sampler.ooms().get(0).limitBytes());
    }

    /** The runtime may write the limit long after it has created the cgroup, and the container may be deleted before the next scrape. */
    @ParameterizedTest
    @CsvSource({"max, 41943040, 0", "max, 41943040, 1", "20971520, 41943040, 1"})
    void reportsALimitThatIsWrittenLate(String first, String written, int ticksBeforeTheKill) {
        assumeFalse(ticksBeforeTheKill > 0 && Boolean.getBoolean("kubepods.unwatched"));
        OomNode oom = new OomNode(directory);
        oom.container(1, 1, written, first);
        oom.node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        oom.ticks(12);
        oom.node.files.write(CONTAINER, "memory.max", written + "\n");
        oom.ticks(ticksBeforeTheKill);
        oom.oom(podPath(1), CONTAINER, 1, true);
        oom.remove(CONTAINER);
        oom.ticks(5);
        assertEquals(OomCause.CONTAINER_LIMIT, oom.node.sampler.ooms().get(0).cause());
        long limit = ticksBeforeTheKill == 0 ? Value.ABSENT : Long.parseLong(written);
        assertEquals(limit, oom.node.sampler.ooms().get(0).limitBytes());
    }

    /** inotify does not report a controller that is added to the top slice, or a limit that the kernel changes. */
    @Test
    void rereadsFilesOfASlicePeriodically() throws IOException {
        OomNode oom = quiet();
        oom.node.files.write(OomNode.KUBEPODS, "cpu.weight", "100\n");
        oom.node.shown();
        overwrite(OomNode.KUBEPODS, "cpu.weight", '9');
        oom.node.now += Recheck.FIVE_MINUTES;
        long weight = oom.node.sample(
                model -> model.shownSlices().get(0).cgroup().sample().single(CgroupFile.CPU_WEIGHT));
        assertEquals(900, weight);
    }

    /** Even with long ticks, the CPU usage of a container without a limit is read in time. */
    @Test
    void cpuTimeWithoutALimitIsLookedAtInTime() {
        SampledNode node = withoutLimit();
        for (int i = 1; i <= 20; i++) {
            node.files.write(CONTAINER, "cpu.stat", "usage_usec " + 2_000_000 * i + "\n");
            node.now += 30 * TENTH;
            node.tick(); // a second more
        }
        assertEquals(0.5, node.only().history().coresNow(), 0.1);
    }

    /** Changes a file without an inotify event. */
    private void overwrite(String cgroup, String file, char first) throws IOException {
        Path path = directory.resolve("sys/fs/cgroup").resolve(cgroup).resolve(file);
        try (FileChannel open = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            open.map(FileChannel.MapMode.READ_WRITE, 0, 1).put(0, (byte) first);
        }
    }

    private SampledNode withoutLimit() {
        SampledNode node = new SampledNode(directory);
        node.files.cgroup(CONTAINER);
        node.files.init(CONTAINER, 200, "java");
        node.files.write(CONTAINER, "cpu.max", "max 100000\n");
        return node;
    }

    /** The node's own pressure is read last. */
    @Test
    void pressureIsThatOfTheSameScrape() {
        SampledNode node = new SampledNode(directory);
        node.files.cgroup(CONTAINER);
        node.files.init(CONTAINER, 200, "java");
        List<String> levels =
                List.of("", "kubepods.slice", "kubepods.slice/kubepods-burstable.slice", podPath(1), CONTAINER);
        for (long total : new long[] {0, 0, 0, 1_000_000, 2_000_000, 2_000_000, 3_000_000}) {
            String text = "some total=" + total + "\nfull total=0\n";
            levels.forEach(level -> node.files.write(level, "memory.pressure", text));
            node.now += 150 * TENTH;
            long exported = node.sampler.sample(
                    SampledNode.CADVISOR,
                    model -> model.shownContainers()
                            .get(0)
                            .cgroup()
                            .sample()
                            .pressure(CgroupFile.MEMORY_PRESSURE)
                            .someMicros());
            assertEquals(total, exported);
        }
    }

    /** Neither a tick nor a scrape of /metrics reads io.stat. */
    @Test
    void diskAccessIsReadOnlyForCadvisor() {
        SampledNode node = withoutLimit();
        long[] written = {0, 0, 0, 4_096, 4_096};
        for (int i = 0; i < written.length; i++) {
            String text = written[i] == 0 ? "" : "8:0 rbytes=0 wbytes=" + written[i] + " rios=0 wios=1\n";
            for (String level :
                    List.of("kubepods.slice", "kubepods.slice/kubepods-burstable.slice", podPath(1), CONTAINER)) {
                node.files.write(level, "io.stat", text);
            }
            node.tick();
            node.shown();
            assertEquals(i, reads(node, "io.stat"));
            long found = node.sampler.sample(
                    SampledNode.CADVISOR,
                    model -> model.shownContainers()
                            .get(0)
                            .cgroup()
                            .sample()
                            .ioStat()
                            .get(IoStat.device(8, 0), IoStat.Key.WBYTES));
            assertEquals(written[i] == 0 ? Value.ABSENT : written[i], found);
            assertEquals(i + 1, reads(node, "io.stat"));
        }
    }

    private static int interfaces(SampledNode node) {
        return node.sampler
                .sample(SampledNode.CADVISOR, NodeModel::shownInterfaces)
                .size();
    }

    @Test
    void skipsFilesThatNoMetricNeeds() {
        SampledNode node = withoutLimit();
        node.files.write(CONTAINER, "io.stat", "8:0 rbytes=0 wbytes=1 rios=0 wios=1\n");
        node.files.network(1, "dev", "  eth0: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16\n");
        assertEquals(0, node.sampler.sample(NodeModel::shownInterfaces).size());
        assertEquals(0, reads(node, "io.stat"));

        node.now += 20 * TENTH;
        assertEquals(1, interfaces(node));
        assertEquals(1, reads(node, "io.stat"));
    }

    /** The kernel may lengthen a quota's period by itself, so cpu.max is read periodically. The other limits are not. */
    @Test
    void limitsOfOneThatIsThrottledAreNotReadForThat() {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        SampledNode node = withoutLimit();
        node.files.write(CONTAINER, "cpu.max", "10000 100000\n");
        for (int i = 0; i < 5; i++) {
            node.tick();
        }
        node.shown();
        node.reads.clear();
        String text = "usage_usec 1\nnr_periods %d\nnr_throttled 1\nthrottled_usec 1\n";
        for (int i = 1; i <= 20 * 16; i++) {
            node.files.write(CONTAINER, "cpu.stat", text.formatted(i));
            node.tick();
            if (i % 16 == 0) {
                node.shown();
            }
        }
        assertTrue(reads(node, "cpu.max") >= 5, "once a minute");
        assertTrue(reads(node, "cpu.max.burst") >= 5, "the kernel lengthens it too");
        assertEquals(1, reads(node, "memory.max"), "like for any container");
    }

    @Test
    void memoryOfAPauseProcessIsReadEveryFiveMinutes() {
        SampledNode node = new SampledNode(directory);
        node.files.cgroup(CONTAINER);
        node.files.init(CONTAINER, 200, "pause");
        node.files.write(CONTAINER, "pids.current", "1\n");
        node.files.write(CONTAINER, "memory.stat", "shmem 0\n");
        node.shown();
        node.reads.clear();

        for (long pause : new long[] {150 * TENTH, 150 * TENTH, Recheck.FIVE_MINUTES}) {
            node.now += pause;
            node.sampler.sample(Set.of(Extra.SANDBOX_MEMORY), model -> model);
            assertEquals(pause == Recheck.FIVE_MINUTES ? 1 : 0, reads(node, "memory.stat"));
        }
    }

    /** Scrapes come every 15 s, and the history needs a value every 10 s. */
    @Test
    void scrapesServeTheMemoryHistory() {
        SampledNode node = withoutLimit();
        node.files.write(CONTAINER, "memory.current", "1000\n");
        node.files.write(CONTAINER, "memory.stat", "active_file 0\ninactive_file 0\n");
        node.shown();
        node.reads.clear();
        for (int second = 1; second <= 10 * 15; second++) {
            node.tick();
            if (second % 15 == 0) {
                node.sampler.sample(model -> 0);
            }
        }
        assertEquals(10, reads(node, "memory.stat"));
        assertEquals(20, reads(node, "memory.current"));
    }

    @Test
    void localEventsAreNotReadAgainWithoutNewEvents() {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        OomNode oom = quiet();
        oom.ownLimit(CONTAINER, 1);
        oom.ticks(20);
        oom.node.reads.clear();
        oom.ticks(60);
        assertEquals(0, reads(oom.node, "memory.events.local"));
    }

    private static long reads(SampledNode node, String file) {
        return node.reads.stream()
                .filter(("cgroup/" + CONTAINER + "/" + file)::equals)
                .count();
    }

    @Test
    void aQuotaThatCouldNotBeReadWhenItWasWritten() {
        SampledNode node = withoutLimit();
        for (int i = 0; i < 12; i++) {
            node.tick();
        }
        node.files.write(CONTAINER, "cpu.max", "10000 100000\n");
        node.unreadable = CONTAINER;
        node.tick();
        node.unreadable = "";
        for (int i = 1; i <= 20; i++) {
            String text = "usage_usec 1\nnr_periods %d\nnr_throttled %d\nthrottled_usec %d\n";
            node.files.write(CONTAINER, "cpu.stat", text.formatted(10 * i, 9 * i, 9_000 * i));
            node.tick();
        }
        assertTrue(node.only().throttle().ratio() > 0.8);
    }
}
