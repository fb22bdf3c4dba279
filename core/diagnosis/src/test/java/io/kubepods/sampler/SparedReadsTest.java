package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.readers.Extra;
import io.kubepods.oom.OomNode;
import io.kubepods.oom.incident.OomCause;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sampler skips reads of unchanged files. These tests change a file at a moment when it is skipped. */
class SparedReadsTest extends DiagnosedScenario {
    private static final String CONTAINER = containerPath(1, 1);

    /** A node with one container that has not changed for a while. */
    private void startUnchangedContainer() {
        node.init(oom.container(1, 1), 301, "java");
        node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        oom.ticks(12);
        oom.shown();
        oom.ticks(12);
    }

    private void assertOneOom() {
        oom.ticks(5);
        assertEquals("2 container_limit=1", oom.shown("shop-0/api"));
        oom.ticks(5);
        assertEquals(1, node.sampler.ooms().size());
        assertEquals(OomCause.CONTAINER_LIMIT, node.sampler.ooms().getFirst().cause());
    }

    /** The slices are read again after the containers. */
    @Test
    void oomDuringAScrape() {
        startUnchangedContainer();
        int[] sliceReads = {0};
        node.clock.advance(Duration.ofSeconds(1));
        node.beforeRead = () -> {
            if (node.isReading("kubepods.slice", "memory.events") && ++sliceReads[0] == 2) {
                oom.killAtOwnLimit(CONTAINER);
            }
        };
        node.sampler.sample(SampledNode.CADVISOR, _ -> 0);
        node.beforeRead = () -> {};
        assertEquals(2, sliceReads[0]);
        assertOneOom();
    }

    /** The second scrape within a second reads only the slices. */
    @Test
    void oomBetweenTwoScrapes() {
        startUnchangedContainer();
        node.clock.advance(Duration.ofSeconds(1));
        node.sampler.sample(_ -> 0);
        node.clock.advance(Duration.ofMillis(100));
        node.sampler.tick();
        oom.killAtOwnLimit(CONTAINER);
        node.clock.advance(Duration.ofMillis(500));
        node.sampler.sample(SampledNode.CADVISOR, _ -> 0);
        assertOneOom();
    }

    @Test
    void oomInAnUnreadableCgroup() {
        startUnchangedContainer();
        oom.killAtOwnLimit(CONTAINER);
        node.unreadable = CONTAINER;
        node.clock.advance(Duration.ofSeconds(1));
        node.sampler.sample(_ -> 0);
        node.unreadable = "";
        assertOneOom();
    }

    /** Writing memory.max can kill before the write returns; inotify reports the change only afterwards. */
    @Test
    void reportsALimitThatIsBeingWritten() throws IOException {
        startUnchangedContainer();
        overwriteFirstByte(CONTAINER, "memory.max", '1'); // 10,971,520
        oom.killAtOwnLimit(CONTAINER);
        oom.ticks(5);
        assertEquals(10_971_520, node.sampler.ooms().getFirst().limitBytes());
    }

    /** The pod was resized, and a scrape has read the new limits. Pod and container have the same limit, and the kernel charges the pod first. */
    @Test
    void reportsALimitThatAScrapeHasRead() {
        startUnchangedContainer();
        for (String level : List.of(podPath(1), CONTAINER)) {
            node.write(level, "memory.max", "41943040\n");
        }
        oom.shown();
        oom.atLimitOf(podPath(1)).killsContainer(CONTAINER);
        oom.remove(CONTAINER);
        assertOneOom();
        assertEquals(41_943_040, node.sampler.ooms().getFirst().limitBytes());
    }

    /** The runtime may write the limit long after it has created the cgroup, and the container may be deleted before the next scrape. */
    @ParameterizedTest
    @CsvSource({"max, 41943040, 0", "max, 41943040, 1", "20971520, 41943040, 1"})
    void reportsALimitThatIsWrittenLate(String first, String written, int ticksBeforeTheKill) {
        assumeFalse(ticksBeforeTheKill > 0 && Boolean.getBoolean("kubepods.unwatched"));
        oom.container(1, 1, written, first);
        node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        oom.ticks(12);
        node.write(CONTAINER, "memory.max", written + "\n");
        oom.ticks(ticksBeforeTheKill);
        oom.atLimitOf(podPath(1)).killsContainer(CONTAINER);
        oom.remove(CONTAINER);
        oom.ticks(5);
        assertEquals(OomCause.CONTAINER_LIMIT, node.sampler.ooms().getFirst().cause());
        long limit = ticksBeforeTheKill == 0 ? Value.ABSENT : Long.parseLong(written);
        assertEquals(limit, node.sampler.ooms().getFirst().limitBytes());
    }

    /** inotify does not report a controller that is added to the top slice, or a limit that the kernel changes. */
    @Test
    void rereadsFilesOfASlicePeriodically() throws IOException {
        startUnchangedContainer();
        node.write(OomNode.KUBEPODS, "cpu.weight", "100\n");
        node.shown();
        overwriteFirstByte(OomNode.KUBEPODS, "cpu.weight", '9');
        node.clock.advanceNanos(Recheck.FIVE_MINUTES);
        long weight = node.sample(
                model -> model.shownSlices().getFirst().cgroup().sample().single(CgroupFile.CPU_WEIGHT));
        assertEquals(900, weight);
    }

    /** Even with long ticks, the CPU usage of a container without a limit is read in time. */
    @Test
    void readsCpuTimeWithoutALimitInTime() {
        addContainerWithoutCpuLimit();
        for (int i = 1; i <= 20; i++) {
            node.write(CONTAINER, "cpu.stat", "usage_usec " + 2_000_000 * i + "\n");
            node.clock.advance(Duration.ofSeconds(3));
            node.tick(); // moves the clock by one more second
        }
        assertEquals(0.5, node.only().history().coresNow(), 0.1);
    }

    /** Changes a file without an inotify event. */
    private void overwriteFirstByte(String cgroup, String file, char first) throws IOException {
        Path path = node.cgroupfs.resolve(cgroup).resolve(file);
        try (FileChannel open = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            open.map(FileChannel.MapMode.READ_WRITE, 0, 1).put(0, (byte) first);
        }
    }

    private void addContainerWithoutCpuLimit() {
        node.cgroup(CONTAINER);
        node.init(CONTAINER, 200, "java");
        node.write(CONTAINER, "cpu.max", "max 100000\n");
    }

    /** The node's own pressure is read last. */
    @Test
    void pressureIsThatOfTheSameScrape() {
        node.cgroup(CONTAINER);
        node.init(CONTAINER, 200, "java");
        List<String> levels =
                List.of("", "kubepods.slice", "kubepods.slice/kubepods-burstable.slice", podPath(1), CONTAINER);
        for (long total : new long[] {0, 0, 0, 1_000_000, 2_000_000, 2_000_000, 3_000_000}) {
            String text = "some total=" + total + "\nfull total=0\n";
            levels.forEach(level -> node.write(level, "memory.pressure", text));
            node.clock.advance(Duration.ofSeconds(15));
            long exported = node.sampler.sample(
                    SampledNode.CADVISOR,
                    model -> model.shownContainers()
                            .getFirst()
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
        addContainerWithoutCpuLimit();
        long[] written = {0, 0, 0, 4_096, 4_096};
        for (int i = 0; i < written.length; i++) {
            String text = written[i] == 0 ? "" : "8:0 rbytes=0 wbytes=" + written[i] + " rios=0 wios=1\n";
            for (String level :
                    List.of("kubepods.slice", "kubepods.slice/kubepods-burstable.slice", podPath(1), CONTAINER)) {
                node.write(level, "io.stat", text);
            }
            node.tick();
            node.shown();
            assertEquals(i, node.readsOf(CONTAINER, "io.stat"));
            long found = node.sampler.sample(SampledNode.CADVISOR, model -> {
                IoStat disks =
                        model.shownContainers().getFirst().cgroup().sample().ioStat();
                return disks.size() == 0 ? Value.ABSENT : disks.value(0, IoStat.Key.WBYTES);
            });
            assertEquals(written[i] == 0 ? Value.ABSENT : written[i], found);
            assertEquals(i + 1, node.readsOf(CONTAINER, "io.stat"));
        }
    }

    private int interfaces() {
        return node.sampler
                .sample(SampledNode.CADVISOR, NodeModel::shownInterfaces)
                .size();
    }

    @Test
    void skipsFilesThatNoMetricNeeds() {
        addContainerWithoutCpuLimit();
        node.write(CONTAINER, "io.stat", "8:0 rbytes=0 wbytes=1 rios=0 wios=1\n");
        node.network(1, "dev", "  eth0: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16\n");
        assertEquals(0, node.sampler.sample(NodeModel::shownInterfaces).size());
        assertEquals(0, node.readsOf(CONTAINER, "io.stat"));

        node.clock.advance(Duration.ofSeconds(2));
        assertEquals(1, interfaces());
        assertEquals(1, node.readsOf(CONTAINER, "io.stat"));
    }

    /** The kernel may lengthen a quota's period by itself, so cpu.max is read periodically. The other limits are not. */
    @Test
    void throttlingRereadsOnlyTheCpuLimit() {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        addContainerWithoutCpuLimit();
        node.write(CONTAINER, "cpu.max", "10000 100000\n");
        node.ticks(5);
        node.shown();
        node.reads.clear();
        String text = "usage_usec 1\nnr_periods %d\nnr_throttled 1\nthrottled_usec 1\n";
        for (int i = 1; i <= 20 * 16; i++) {
            node.write(CONTAINER, "cpu.stat", text.formatted(i));
            node.tick();
            if (i % 16 == 0) {
                node.shown();
            }
        }
        assertTrue(node.readsOf(CONTAINER, "cpu.max") >= 5, "once a minute");
        assertTrue(node.readsOf(CONTAINER, "cpu.max.burst") >= 5, "the kernel lengthens it too");
        assertEquals(1, node.readsOf(CONTAINER, "memory.max"), "like for any container");
    }

    @Test
    void memoryOfAPauseProcessIsReadEveryFiveMinutes() {
        node.cgroup(CONTAINER);
        node.init(CONTAINER, 200, "pause");
        node.write(CONTAINER, "pids.current", "1\n");
        node.write(CONTAINER, "memory.stat", "shmem 0\n");
        node.shown();
        node.reads.clear();

        for (long pause : new long[] {SECONDS.toNanos(15), SECONDS.toNanos(15), Recheck.FIVE_MINUTES}) {
            node.clock.advanceNanos(pause);
            node.sampler.sample(Set.of(Extra.SANDBOX_MEMORY), model -> model);
            assertEquals(pause == Recheck.FIVE_MINUTES ? 1 : 0, node.readsOf(CONTAINER, "memory.stat"));
        }
    }

    /** Scrapes come every 15 s, and the history needs a value every 10 s. */
    @Test
    void scrapesServeTheMemoryHistory() {
        addContainerWithoutCpuLimit();
        node.write(CONTAINER, "memory.current", "1000\n");
        node.write(CONTAINER, "memory.stat", "active_file 0\ninactive_file 0\n");
        node.shown();
        node.reads.clear();
        for (int second = 1; second <= 10 * 15; second++) {
            node.tick();
            if (second % 15 == 0) {
                node.sampler.sample(_ -> 0);
            }
        }
        assertEquals(10, node.readsOf(CONTAINER, "memory.stat"));
        assertEquals(
                10 * 15 + 20,
                node.readsOf(CONTAINER, "memory.current"),
                "each tick reads it for the highest working set");
    }

    @Test
    void localEventsAreNotReadAgainWithoutNewEvents() {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        startUnchangedContainer();
        oom.killAtOwnLimit(CONTAINER);
        oom.ticks(20);
        node.reads.clear();
        oom.ticks(60);
        assertEquals(0, node.readsOf(CONTAINER, "memory.events.local"));
    }

    @Test
    void aQuotaThatCouldNotBeReadWhenItWasWritten() {
        addContainerWithoutCpuLimit();
        node.ticks(12);
        node.write(CONTAINER, "cpu.max", "10000 100000\n");
        node.unreadable = CONTAINER;
        node.tick();
        node.unreadable = "";
        for (int i = 1; i <= 20; i++) {
            String text = "usage_usec 1\nnr_periods %d\nnr_throttled %d\nthrottled_usec %d\n";
            node.write(CONTAINER, "cpu.stat", text.formatted(10 * i, 9 * i, 9_000 * i));
            node.tick();
        }
        assertTrue(node.only().throttleWindow().ratio() > 0.8);
    }
}
