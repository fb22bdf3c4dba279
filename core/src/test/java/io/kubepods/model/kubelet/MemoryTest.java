package io.kubepods.model.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Converts memory of a spec to the values of the kernel's files. */
class MemoryTest {
    private static final long KIB = 1_024;
    private static final long MIB = KIB * KIB;
    private static final long GIB = KIB * MIB;

    @ParameterizedTest
    @CsvSource({
        "170000000, 4096, 169996288",
        "178257920, 4096, 178257920",
        "178257920, 16384, 178257920",
        "178257920, 65536, 178257920",
        "170000000, 65536, 169934848",
        "4095, 4096, 0",
    })
    void aLimitReadsBackInWholePages(long bytes, long pageSize, long readBack) {
        assertEquals(readBack, Memory.wholePages(bytes, pageSize));
    }

    @Test
    void memoryHigh() {
        assertEquals(993_210_368, Memory.high(256 * MIB, GIB, 0, Memory.DEFAULT_THROTTLING_FACTOR, 4 * KIB));
        assertEquals(0, Memory.high(GIB, GIB, 4 * GIB, 0.9, 4 * KIB), "a Guaranteed container has none");
        assertEquals(
                Memory.wholePages((long) (256 * MIB + (4 * GIB - 256 * MIB) * 0.9), 4 * KIB),
                Memory.high(256 * MIB, 0, 4 * GIB, 0.9, 4 * KIB),
                "without a limit the node's is taken");
        assertEquals(0, Memory.high(0, 0, 4 * GIB, 0.9, 4 * KIB), "nothing and nothing are the same");
        assertEquals(0, Memory.high(256 * MIB, 0, 0, 0.9, 4 * KIB));
        assertEquals(0, Memory.high(GIB, GIB + 1, 0, 0.9, 4 * KIB), "not above the request");
    }

    @Test
    void limitedSwap() {
        assertEquals(13_850_577, Memory.limitedSwap(64 * MIB, 10_404_995_072L, 2 * GIB));
        assertEquals(0, Memory.limitedSwap(2 * GIB, GIB, GIB));
        assertEquals(0, Memory.limitedSwap(GIB, 0, GIB));
    }

    @Test
    void kubepodsLimit() {
        assertEquals(14 * GIB, KubeletText.config("reserved=2048").allocatableMemory(16 * GIB));
        assertEquals(0, KubeletText.config("reserved=2048").allocatableMemory(GIB));
    }

    @Test
    void theEvictionThreshold() {
        long mib = 1L << 20;
        Quantities all = new Quantities(4_000, 8_192 * mib);
        NodeStatus open = KubeletText.node(all, new Quantities(4_000, 7_000 * mib), 512 * mib, 34, null);
        assertEquals(100 * mib, Memory.evictionThreshold(open, 8_192 * mib, 7_612 * mib));
        assertEquals(0, Memory.evictionThreshold(open, 8_192 * mib, 7_512 * mib), "kind evicts by no memory");
        assertEquals(-1, Memory.evictionThreshold(open, 8_192 * mib, Long.MAX_VALUE));
        assertEquals(-1, Memory.evictionThreshold(open, 8_192 * mib, -1));
        assertEquals(-1, Memory.evictionThreshold(NodeStatus.UNKNOWN, 8_192 * mib, 7_612 * mib));
        assertEquals(300 * mib, Memory.evictionThreshold(told(all, 300), 8_192 * mib, 7_612 * mib));
        assertEquals(429_496_729, Memory.evictionThreshold(told(all, 0.05), 8_192 * mib, -1), "5 %, cut off");
        assertEquals(0, Memory.evictionThreshold(told(all, 0), 8_192 * mib, 7_612 * mib));
        assertEquals(-1, Memory.evictionThreshold(told(all, 0.05), -1, 7_612 * mib));
    }

    /** If node allocatable is not enforced, memory.max of kubepods is all memory. What is reserved is not a threshold then. */
    @ParameterizedTest
    @CsvSource({
        // allocatable CPU and memory, memory.max, threshold, reserved
        "4000, 8092, 8192, 100, 0", // kubeadm reserves nothing
        "4000, 7692, 8192, 500, 0",
        "4000, 8192, 8192, 0, 0",
        "4000, 6044, 8192, -1, -1",
        "3800, 7592, 8192, -1, -1",
        "3800, 7592, 7692, 100, 500",
        "4000, 6044, 6144, 100, 2048",
    })
    void reservedMemoryIsNoThreshold(long cpu, long allocatable, long limit, long threshold, long reserved) {
        NodeStatus node = KubeletText.node(
                new Quantities(4_000, 8_192 * MIB), new Quantities(cpu, allocatable * MIB), 0, 36, null);
        long bytes = Memory.evictionThreshold(node, 8_192 * MIB, limit * MIB);
        assertEquals(threshold, bytes < 0 ? bytes : bytes / MIB);
        assertEquals(threshold > 0, Memory.untilEviction(node, bytes, GIB, limit * MIB, GIB) >= 0);
        long withheld = Memory.reserved(node, 8_192 * MIB, limit * MIB, bytes);
        assertEquals(reserved, withheld < 0 ? withheld : withheld / MIB);
    }

    @ParameterizedTest
    @CsvSource({
        // evictionHard and evictionSoft in MiB or as a fraction, enforced, available, working set of kubepods, left
        "100, 0, true, 2000, 4000, 1900",
        "100, 0, true, 2000, 6000, 44",
        "100, 0, true, 2000, 6093, 0",
        "100, 0, false, 2000, 6093, 1900",
        "100, 500, true, 2000, 4000, 1500", // soft thresholds are only for memory.available
        "100, 500, true, 2000, 6000, 44",
        "0, 500, true, 2000, 6140, 1500",
        "0.5, 0, true, 8000, 3000, 72", // half of memory.max of kubepods
        "0, 0, true, 2000, 6000, -1",
        "100, 0, true, -1, 6000, -1",
        "100, 0, true, 2000, -1, 1900",
    })
    void untilEviction(double hard, double soft, boolean enforced, long available, long workingSet, long left) {
        KubeletConfig config =
                KubeletText.config("enforcePods=" + enforced + " evictionHard=" + hard + " evictionSoft=" + soft);
        NodeStatus node = KubeletText.node(Quantities.NONE, Quantities.NONE, 0, 36, config);
        long threshold = Memory.evictionThreshold(node, 8_192 * MIB, 6_144 * MIB);
        long bytes = Memory.untilEviction(node, threshold, available * MIB, 6_144 * MIB, workingSet * MIB);
        assertEquals(left, bytes < 0 ? bytes : bytes / MIB);
    }

    private static NodeStatus told(Quantities capacity, double evictionHard) {
        return KubeletText.node(capacity, Quantities.NONE, 0, 34, KubeletText.config("evictionHard=" + evictionHard));
    }
}
