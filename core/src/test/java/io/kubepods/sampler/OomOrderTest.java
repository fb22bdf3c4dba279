package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In which order the kernel would kill. */
class OomOrderTest extends NodeScenario {

    @BeforeEach
    void makeNode() throws IOException {
        meminfo("MemTotal: 8388608 kB\nSwapTotal: 0 kB\n");
    }

    private void meminfo(String text) throws IOException {
        Files.writeString(node.procfs.resolve("meminfo"), text);
    }

    private void container(int number, String name) {
        String path = containerPath(number, number);
        node.cgroup(path);
        node.write(path, "pids.current", "1\n");
        node.name(uid(number), "pod-" + name, Map.of(id(number), name));
    }

    private void process(int container, int pid, int parent, long kilobytes, int adjustment) throws IOException {
        String inContainer = parent == 1 ? "\t1" : "\t7";
        node.process(
                containerPath(container, container),
                pid,
                new io.kubepods.PlainNode.ProcessFiles("app", parent, pid + inContainer));
        rewrite(pid, kilobytes, adjustment);
    }

    private void rewrite(int pid, long kilobytes, int adjustment) throws IOException {
        Path proc = node.procfs.resolve("" + pid);
        Files.writeString(proc.resolve("oom_score_adj"), adjustment + "\n");
        String status = Files.readString(proc.resolve("status")).replaceAll("Vm.*\n", "");
        Files.writeString(
                proc.resolve("status"), status + "VmRSS:\t" + kilobytes + " kB\nVmSwap:\t0 kB\nVmPTE:\t0 kB\n");
    }

    private Map<String, Integer> ranks() {
        Map<String, Integer> ranks = new TreeMap<>();
        node.shown().values().forEach(container -> ranks.put(container.name(), container.oomRank()));
        return ranks;
    }

    @Test
    void byMemoryAndAdjustmentTogether() throws IOException {
        container(1, "large");
        process(1, 101, 1, 4_000_000, 500); // 1,000,000 + 500 * 2,097 pages
        container(2, "small");
        process(2, 102, 1, 4_000, 985); // 1,000 + 985 * 2,097
        container(3, "kept");
        process(3, 103, 1, 6_000_000, -997);
        container(4, "never");
        process(4, 104, 1, 6_000_000, -1_000);
        container(5, "empty");
        assertEquals(Map.of("small", 1, "large", 2, "kept", 3, "never", 0, "empty", 0), ranks());
        rewrite(101, 4_200_000, 500);
        assertEquals(Map.of("large", 1, "small", 2, "kept", 3, "never", 0, "empty", 0), ranks());
    }

    /** The first process of many containers is a shell that waits for its child. */
    @Test
    void theWorstProcessCountsNotTheFirst() throws IOException {
        container(1, "shell");
        process(1, 101, 1, 1_000, 985);
        process(1, 111, 101, 2_000_000, 985);
        node.write(containerPath(1, 1), "pids.current", "2\n");
        container(2, "plain");
        process(2, 102, 1, 1_000_000, 985);
        assertEquals(Map.of("shell", 1, "plain", 2), ranks());
        rewrite(111, 2_000_000, -997);
        assertEquals(Map.of("shell", 2, "plain", 1), ranks());
    }

    @Test
    void ofEqualOnesTheNewest() throws IOException {
        container(1, "a");
        process(1, 101, 1, 1_000, 985);
        container(2, "b");
        process(2, 102, 1, 1_000, 985);
        assertEquals(Map.of("a", 2, "b", 1), ranks());
    }

    /** As if the agent ran in its own pid namespace. */
    @Test
    void whereProcessesAreHiddenNobodyHasARank() throws IOException {
        container(1, "agent");
        process(1, 1, 0, 1_000, 985);
        container(2, "hidden");
        node.write(containerPath(2, 2), "cgroup.procs", "0\n");
        assertEquals(Map.of("agent", 0, "hidden", 0), ranks());
    }

    @Test
    void ofAMachineOfUnknownSizeNothingIsKnown() throws IOException {
        container(1, "a");
        process(1, 101, 1, 1_000, 985);
        meminfo("MemAvailable: 8 kB\n");
        assertEquals(Map.of("a", 0), ranks());
    }
}
