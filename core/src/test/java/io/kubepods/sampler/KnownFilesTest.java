package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryEvents;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A scrape does not read unchanged files again, but reads all changed ones. */
class KnownFilesTest extends NodeScenario {
    private static final String KUBEPODS = "kubepods.slice";
    private static final String BURSTABLE = "kubepods.slice/kubepods-burstable.slice";
    private static final String POD = podPath(1);
    private static final String CONTAINER = containerPath(1, 1);
    private static final List<String> LEVELS = List.of(CONTAINER, POD, BURSTABLE, KUBEPODS);

    @BeforeEach
    void makeNode() {
        node.cgroup(CONTAINER);
        node.init(CONTAINER, 200, "java");
        for (String level : LEVELS) {
            node.write(level, "cpu.max", "max 100000\n");
            node.write(level, "cpu.stat.local", "throttled_usec 0\n");
            node.write(level, "memory.max", "67108864\n");
            node.write(level, "memory.swap.current", "0\n");
            count(level, 0);
        }
    }

    private void count(String level, int times) {
        node.write(level, "memory.events", "max " + times + "\n");
        node.write(level, "memory.events.local", "max " + (level.equals(CONTAINER) ? times : 0) + "\n");
        node.write(level, "memory.pressure", "some total=" + 10 * times + "\nfull total=" + times + "\n");
    }

    private long valueAfterScrape(ToLongFunction<CgroupSample> value) {
        node.reads.clear();
        return node.sample(model ->
                value.applyAsLong(model.shownContainers().getFirst().cgroup().sample()));
    }

    private boolean wasRead(String level, String file) {
        return node.reads.contains("cgroup/" + level + "/" + file);
    }

    private long max() {
        return valueAfterScrape(sample -> sample.single(CgroupFile.MEMORY_MAX));
    }

    @Test
    void readsLimitsAfterAWrite() {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        max();
        long reads = 0;
        for (int i = 0; i < 300; i++) {
            assertEquals(67_108_864, max());
            reads += wasRead(CONTAINER, "memory.max") ? 1 : 0;
        }
        assertEquals(1, reads, "rechecked periodically");
        node.write(CONTAINER, "memory.max", "134217728\n");
        assertEquals(134_217_728, max());
    }

    /** Switching a controller off and on resets its files. */
    @Test
    void readsLimitsAfterAChangeOfControllers() throws IOException {
        assumeFalse(Boolean.getBoolean("kubepods.unwatched"));
        max();
        Path file = node.cgroupfs.resolve(CONTAINER).resolve("memory.max");
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            open.map(FileChannel.MapMode.READ_WRITE, 0, 1).put(0, (byte) '1'); // causes no inotify event
        }
        node.write(POD, "cgroup.subtree_control", "+memory\n");
        assertEquals(17_108_864, max());
    }

    @Test
    void readsEventsAndPressureIfTheParentsHaveRisen() {
        ToLongFunction<CgroupSample> events = sample -> sample.memoryEvents(MemoryEvents.MAX)
                + sample.memoryEventsLocal(MemoryEvents.MAX)
                + sample.pressure(CgroupFile.MEMORY_PRESSURE).someMicros();
        valueAfterScrape(events);
        assertEquals(0, valueAfterScrape(events));
        for (String file : List.of("memory.events", "memory.events.local", "memory.pressure")) {
            assertTrue(!wasRead(CONTAINER, file) && !wasRead(POD, file), file);
        }
        LEVELS.forEach(level -> count(level, 3));
        assertEquals(3 + 3 + 30, valueAfterScrape(events));
        LEVELS.forEach(level -> count(level, 4));
        node.tick(); // which reads some of them
        assertEquals(4 + 4 + 40, valueAfterScrape(events));
    }

    /** The slices' counters rise, but not the container's. */
    @Test
    void findsTheCgroupWhoseCountersHaveRisen() {
        max();
        max();
        count(BURSTABLE, 9);
        count(KUBEPODS, 9);
        max();
        assertTrue(wasRead(POD, "memory.events"));
        assertTrue(!wasRead(CONTAINER, "memory.events"), "its pod's has not risen");
    }

    /** With the mount option memory_localevents. */
    @Test
    void readsEventsEachTimeWithMemoryLocalevents() throws IOException {
        Files.createDirectories(node.procfs.resolve("self"));
        Files.writeString(
                node.procfs.resolve("self/mounts"),
                "cgroup2 /sys/fs/cgroup cgroup2 rw,nosuid,memory_localevents,memory_recursiveprot 0 0\n");
        node.restart();
        max();
        count(CONTAINER, 5);
        assertEquals(5, valueAfterScrape(sample -> sample.memoryEvents(MemoryEvents.MAX)));
    }

    @Test
    void readsThrottledTimeUnderAQuota() {
        ToLongFunction<CgroupSample> held = sample -> sample.stalledMicros();
        valueAfterScrape(held);
        valueAfterScrape(held);
        assertTrue(!wasRead(CONTAINER, "cpu.stat.local"));
        node.write(KUBEPODS, "cpu.max", "50000 100000\n");
        node.write(CONTAINER, "cpu.stat.local", "throttled_usec 5\n");
        assertEquals(5, valueAfterScrape(held));
    }

    @Test
    void readsSwapIfTheNodeHasAny() throws IOException {
        ToLongFunction<CgroupSample> swap = sample -> sample.single(CgroupFile.MEMORY_SWAP_CURRENT);
        Path memInfo = node.procfs.resolve("meminfo");
        Files.writeString(memInfo, "MemTotal: 1024 kB\nMemAvailable: 512 kB\nSwapTotal: 0 kB\n");
        valueAfterScrape(swap);
        assertEquals(0, valueAfterScrape(swap));
        assertTrue(!wasRead(CONTAINER, "memory.swap.current"));
        Files.writeString(memInfo, "MemTotal: 1024 kB\nMemAvailable: 512 kB\nSwapTotal: 8 kB\n");
        node.write(CONTAINER, "memory.swap.current", "4096\n");
        assertEquals(4_096, valueAfterScrape(swap));
        Files.writeString(memInfo, "MemTotal: 1024 kB\nMemAvailable: 512 kB\nSwapTotal: 0 kB\n");
        node.write(CONTAINER, "memory.swap.current", "0\n");
        assertEquals(0, valueAfterScrape(swap), "read once more after swapoff");
    }
}
