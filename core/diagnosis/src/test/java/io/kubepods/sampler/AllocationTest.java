package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.kubelet.PodSource;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node of 50 pods, each of two containers and a sandbox, or of 1,000 containers, without new or removed ones. The least
 * of many windows counts: the JVM itself sometimes allocates on a thread, and code allocates more until it is compiled.
 */
class AllocationTest {
    private static final int PODS = 50;
    private static final int CONTAINERS = 3 * PODS;
    private static final int MOST_WINDOWS = 1_000;
    /** In each window all cgroups are searched at least twice. */
    private static final int TICKS = 24;

    private static final int SAMPLES = 4;

    /** Throttled time, throttled periods and periods of a second. */
    private static final int[] FACTORS = {10_000, 5, 10};

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private byte[] escaping = new byte[0];
    private SimulatedNode node;

    @BeforeEach
    void makeNode(@TempDir Path directory) throws IOException {
        node = Diagnosed.node(directory);
        Files.writeString(node.procfs.resolve("stat"), "cpu  1 2 3 4 5 6 7 8 0 0\n");
        pods(0, PODS);
    }

    private void pods(int from, int to) {
        int pid = 1_000 * (1 + from);
        for (int pod = from; pod < to; pod++) {
            for (int container = 0; container < 3; container++) {
                String path = containerPath(pod, 10 * pod + container);
                node.cgroup(path);
                node.init(path, pid++, container == 0 ? "pause" : "java");
                write(path);
            }
            write(podPath(pod));
        }
    }

    private void write(String path) {
        node.write(path, "cpu.stat", "usage_usec 412451\nuser_usec 397315\nnr_periods 21\nthrottled_usec 1589570\n");
        node.write(path, "pids.current", "1\n");
        node.write(path, "cpu.max", "20000 100000\n");
        node.write(path, "memory.current", "33325056\n");
        node.write(path, "memory.max", "max\n");
        node.write(path, "memory.stat", "anon 33325056\nfile 4096\ninactive_file 4096\nnew_key 1\n");
        node.write(path, "memory.events", "low 0\nhigh 0\nmax 12\noom 1\noom_kill 1\n");
        node.write(path, "memory.pressure", "some avg10=0.00 avg60=0.00 avg300=0.00 total=226\n");
    }

    private NodeSampler sampler(UnaryOperator<KernelFiles> files) {
        return node.samplerBuilder().files(files).build(PodSource.NONE);
    }

    private long allocated(int repetitions, Runnable work) {
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < repetitions; i++) {
            node.clock.advanceSeconds(1);
            work.run();
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** Returns the least that a window allocates, or the first value that is not more than expected. */
    private long least(long expected, int repetitions, Runnable work) {
        long least = Long.MAX_VALUE;
        for (int window = 0; window < MOST_WINDOWS && least > expected; window++) {
            least = Math.min(least, allocated(repetitions, work));
        }
        return least;
    }

    @Test
    void aSteadyTickAllocatesNothing() {
        NodeSampler sampler = node.sampler(PodSource.NONE);
        allocated(TICKS, sampler::tick);
        assertEquals(
                CONTAINERS, (int) sampler.sample(model -> model.containers().size()));
        assertEquals(0, least(0, TICKS, sampler::tick), "bytes in " + TICKS + " ticks");
    }

    @Test
    void samplingPeriodsAllocatesNothing() {
        NodeSampler sampler = node.sampler(PodSource.NONE);
        allocated(TICKS, sampler::tick);
        Runnable second = () -> {
            for (int i = 0; i < 10; i++) {
                node.clock.advanceNanos(100_000_000L);
                sampler.samplePeriods();
            }
        };
        assertEquals(0, least(0, TICKS, second), "bytes in " + TICKS + " seconds");
    }

    @Test
    void aTickInWhichAllContainersHitTheirLimitsAllocatesNothing() {
        byte[] text = "oom_kill 0\nmax 000000000\n".getBytes(StandardCharsets.US_ASCII);
        long[] hits = {0};
        long[] readsOfStat = {0};
        NodeSampler sampler = sampler(real -> (file, offset, into) -> {
            readsOfStat[0] += file.name().equals("memory.stat") ? 1 : 0;
            if (!file.name().equals("memory.events")) {
                return real.read(file, offset, into);
            }
            put(hits[0], text, text.length - 1);
            System.arraycopy(text, 0, into, 0, text.length);
            return text.length;
        });
        Runnable tick = () -> {
            hits[0]++;
            sampler.tick();
        };
        allocated(TICKS, tick);
        assertTrue(readsOfStat[0] >= TICKS * 2 * PODS, "each tick reads memory.stat");
        assertEquals(0, least(0, TICKS, tick), "bytes in " + TICKS + " ticks");
    }

    /** All of them are throttled in every tick. */
    @Test
    @Tag("stress")
    void aTickWithAThousandThrottledContainersAllocatesNothing() {
        pods(PODS, 334);
        byte[] text = """
                usage_usec 412451
                user_usec 397315
                nr_periods 000000000
                nr_throttled 000000000
                throttled_usec 000000000
                """.getBytes(StandardCharsets.US_ASCII);
        long[] seconds = {0};
        NodeSampler sampler = sampler(real -> (file, offset, into) -> {
            if (!file.name().equals("cpu.stat")) {
                return real.read(file, offset, into);
            }
            int end = text.length - 1;
            for (int factor : FACTORS) {
                put(seconds[0] * factor, text, end);
                end = previousNumber(text, end);
            }
            System.arraycopy(text, 0, into, 0, text.length);
            return text.length;
        });
        Runnable tick = () -> {
            seconds[0]++;
            sampler.tick();
        };
        allocated(100, tick);
        ContainerState any = sampler.sample(model -> model.containers().get(500));
        assertEquals(1_002, (int) sampler.sample(model -> model.containers().size()));
        assertEquals(0.5, any.throttleWindow().ratio(), 1e-9);
        assertEquals(0, least(0, TICKS, tick), "bytes in " + TICKS + " ticks");
    }

    /** Nine digits before {@code end}. */
    private static void put(long number, byte[] text, int end) {
        long left = number;
        for (int at = end - 1; at >= end - 9; at--) {
            text[at] = (byte) ('0' + left % 10);
            left /= 10;
        }
    }

    private static int previousNumber(byte[] text, int end) {
        int at = end - 1;
        while (text[at] != '\n') {
            at--;
        }
        return at;
    }

    @Test
    void detectsOneArrayPerTick() {
        boolean[] first = {true};
        NodeSampler sampler = sampler(real -> (file, offset, into) -> {
            if (first[0]) {
                first[0] = false;
                escaping = new byte[16];
            }
            return real.read(file, offset, into);
        });
        Runnable tick = () -> {
            first[0] = true;
            sampler.tick();
        };
        long expected = TICKS * 32L; // header and 16 bytes a tick
        assertEquals(expected, least(expected, TICKS, tick));
        assertEquals(16, escaping.length);
    }

    /** At this size not all descriptors of files and processes stay open. Processes are then recognised by their start time. */
    @Test
    void readingEverythingAllocatesLittle() {
        NodeSampler sampler = node.sampler(PodSource.NONE);
        Runnable sample = () -> sampler.sample(model -> model);
        long expected = 64L * SAMPLES * CONTAINERS;
        long bytes = least(expected, SAMPLES, sample);
        assertTrue(bytes <= expected, bytes + " bytes in " + SAMPLES + " samples");
    }
}
