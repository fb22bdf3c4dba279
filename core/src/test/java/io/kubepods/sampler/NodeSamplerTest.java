package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files are read when, and which are closed. */
class NodeSamplerTest extends NodeScenario {
    private static final String CONTAINER = containerPath(1, 1);

    @BeforeEach
    void makeNode() {
        node.cgroup(CONTAINER);
        node.init(CONTAINER, 200, "java");
    }

    private long usage() {
        return node.sampler.sample(
                model -> model.containers().getFirst().cgroup().sample().cpuStat(CpuStat.USAGE_USEC));
    }

    /** memory.events is not read below a slice without new events. */
    @Test
    void quietNodeReadsFewFiles() {
        for (String at : List.of("kubepods.slice", "kubepods.slice/kubepods-burstable.slice", podPath(1), CONTAINER)) {
            node.write(at, "memory.events", "max 3\noom_kill 0\n");
            node.write(at, "cpu.max", at.equals(CONTAINER) ? "20000 100000\n" : "max 100000\n");
        }
        for (int i = 0; i < 12; i++) { // new cgroups are read more often
            node.tick();
        }
        node.reads.clear();
        node.ticks(5);
        Map<String, Long> times =
                node.reads.stream().collect(Collectors.groupingBy(read -> read, Collectors.counting()));
        if (Boolean.getBoolean("kubepods.unwatched")) { // only periods would then show a new limit of the pod
            assertEquals(5L, times.remove("cgroup/" + podPath(1) + "/cpu.stat"));
        }
        assertEquals(
                Map.of(
                        "cgroup/cpu.pressure",
                        5L,
                        "cgroup/kubepods.slice/memory.events",
                        5L,
                        "cgroup/" + CONTAINER + "/cpu.stat",
                        5L,
                        "cgroup/" + CONTAINER + "/memory.current",
                        5L),
                times);
    }

    @Test
    void aTickReadsBothLevelsOfCrun() {
        node.cgroup(CONTAINER + "/container");
        node.tick();
        assertTrue(node.reads.contains("cgroup/" + CONTAINER + "/container/cpu.stat"));
        assertTrue(node.reads.contains("cgroup/" + CONTAINER + "/cpu.stat"));
    }

    @Test
    void readsAllFilesAtMostOnceASecond() {
        assertEquals(1, usage());
        node.write(CONTAINER, "cpu.stat", "usage_usec 5\n");
        node.reads.clear();
        node.clock.advanceNanos(999_999_999);
        assertEquals(1, usage());
        assertEquals(0, node.reads.size());
        node.clock.advanceNanos(1);
        assertEquals(5, usage());
        assertTrue(node.reads.contains("cgroup/" + CONTAINER + "/memory.stat"));
    }

    @Test
    void firstSampleReadsAtAnyTime() {
        node.clock.setNanos(0);
        assertEquals(1, usage());
    }

    @Test
    void sampleShowsTheLastTick() {
        usage();
        node.write(CONTAINER, "cpu.stat", "usage_usec 9\n");
        node.sampler.tick();
        assertEquals(9, usage());
    }

    @Test
    void searchesForNewTreesEveryTenTicks() {
        node.tick();
        node.cgroup("kubelet/kubepods");
        int ticks = 0;
        while (node.sampler.status().kubepodsTrees() < 2) {
            node.tick();
            ticks++;
            assertTrue(ticks <= 11);
        }
        assertTrue(ticks >= 10);
    }

    @Test
    void searchesInEachTickWithoutATree() {
        node.remove("kubepods.slice");
        node.ticks(12);
        assertEquals(0, node.sampler.status().kubepodsTrees());
        node.cgroup("kubelet/kubepods");
        node.tick();
        assertEquals(1, node.sampler.status().kubepodsTrees());
    }

    @Test
    void closesTheFilesOfRemovedCgroups() {
        node.cgroup(containerPath(1, 2) + "/container");
        node.init(containerPath(1, 2) + "/container", 300, "sh");
        assertEquals(2, node.shown().size());
        long two = node.openDescriptors();
        node.remove(containerPath(1, 2));
        node.tick();
        assertEquals(1, node.count(model -> model.containers().size()));
        assertTrue(node.openDescriptors() < two);
        node.remove("kubepods.slice");
        node.tick();
        assertEquals(
                0,
                node.count(model -> model.containers().size()
                        + model.pods().size()
                        + model.slices().size()));
        assertEquals(0, node.sampler.status().cgroups());
        assertEquals(1, node.openDescriptors(), "the root's directory");
        assertEquals(0, node.sampler.status().openFiles());
        assertEquals(1, node.sampler.status().openDirectories());
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void readsLimitsAboveTheKubepodsTree() {
        node.remove("kubepods.slice");
        String path = "kubelet/" + CONTAINER;
        node.cgroup(path);
        node.write("kubelet", "cpu.max", "150000 100000\n");
        assertEquals(1.5, node.only().effectiveCpuLimit());
    }

    @Test
    void readsLimitsAboveAMisplacedContainer() {
        node.remove("kubepods.slice");
        String name = "kubepods-burstable-pod" + PlainNode.uid(1).replace('-', '_') + ".slice:cri-containerd:"
                + PlainNode.id(1);
        node.cgroup("system.slice/containerd.service/" + name);
        node.write("system.slice", "cpu.max", "50000 100000\n");
        assertEquals(0.5, node.only().effectiveCpuLimit());
    }

    @Test
    void findsANewInitProcess() throws IOException {
        ContainerState container = node.only();
        assertNotNull(container.init());
        assertEquals(200, container.init().pid());
        assertEquals(-997, container.init().oomScoreAdj());
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "5\n");
        Files.writeString(node.procfs.resolve("200/oom_score"), "670\n");
        node.only();
        assertEquals(5, container.init().oomScoreAdj());

        container.init().close(node.posix); // like after ESRCH
        node.end(200);
        assertNull(node.only().init());
        node.init(CONTAINER, 300, "java");
        node.only();
        assertNotNull(container.init());
        assertEquals(300, container.init().pid());
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void findsTheLateInnerCgroupOfCrun() {
        node.write(CONTAINER, "cgroup.procs", "");
        ContainerState container = node.only();
        assertNull(container.init());
        node.cgroup(CONTAINER + "/container");
        node.init(CONTAINER + "/container", 300, "java");
        node.only();
        assertNotNull(container.inner());
        assertNotNull(container.init());
        assertEquals(300, container.init().pid());
    }

    @Test
    void missingFilesLeakNoDescriptor() throws IOException {
        node.cgroup(containerPath(1, 2)); // no process
        node.cgroup(containerPath(1, 3));
        node.init(containerPath(1, 3), 300, "java");
        Files.delete(node.procfs.resolve("300/oom_score"));
        node.cgroup(containerPath(1, 4));
        node.write(containerPath(1, 4), "cgroup.procs", "400\n"); // and no such process
        node.cgroup(containerPath(1, 5) + "/init.scope");
        for (int i = 0; i < 10; i++) { // the descriptors of files that are read often stay open
            node.shown();
        }
        long before = node.openDescriptors();
        for (int i = 0; i < 20; i++) {
            node.shown();
        }
        assertEquals(before, node.openDescriptors());
        assertEquals(before, node.keptDescriptors());
    }

    @Test
    void detectsItsOwnPidNamespace() {
        assertFalse(node.sampler.status().hiddenByPidNamespace());
        node.write(CONTAINER, "cgroup.procs", "0\n0\n");
        node.only();
        assertTrue(node.sampler.status().hiddenByPidNamespace());
        assertFalse(node.sampler.status().hiddenByCgroupNamespace());
    }

    @Test
    void detectsItsOwnCgroupNamespace(@TempDir Path other) throws IOException {
        new PlainNode(other).write("", "cgroup.events", "populated 1\n");
        SampledNode namespaced = new SampledNode(other, _ -> {});
        namespaced.tick();
        assertTrue(namespaced.sampler.status().hiddenByCgroupNamespace());
        namespaced.cgroup("kubelet/kubepods"); // as in a node of kind
        namespaced.tick();
        assertFalse(namespaced.sampler.status().hiddenByCgroupNamespace());
    }

    @Test
    void sampleSkipsExpensiveFilesOfSlices() {
        node.write("kubepods.slice", "memory.current", "4096\n");
        long current = node.sample(model -> {
            Cgroup slice = model.slices().getFirst();
            return slice.sample().single(CgroupFile.MEMORY_CURRENT);
        });
        assertEquals(4_096, current);
        assertFalse(node.reads.contains("cgroup/kubepods.slice/cpu.stat"));
    }

    /** The cgroup is removed after it was listed and before its files are read. */
    @Test
    void hidesAContainerRemovedDuringTheRead() {
        for (int i = 2; i <= 6; i++) {
            node.cgroup(containerPath(1, i));
        }
        node.tick();
        for (long bytes = 6; bytes > 1; bytes--) {
            List<ContainerState> before = List.copyOf(node.sampler.sample(NodeModel::containers));
            assertEquals(bytes, before.size());
            for (ContainerState container : before) {
                node.write(container.cgroup().path().substring(1), "memory.current", bytes + "\n");
            }
            node.goesWhenRead = before.getFirst().cgroup().path().substring(1);
            List<ContainerState> after = List.copyOf(node.sample(NodeModel::containers));
            assertEquals(before.subList(1, before.size()), after);
            for (ContainerState container : after) {
                assertEquals(
                        bytes, container.cgroup().sample().single(CgroupFile.MEMORY_CURRENT), "all others were read");
            }
        }
        assertEquals(Map.of(), node.errors());
    }

    /** The same for a container with a known process, whose directory is not listed again. */
    @Test
    void hidesAPodRemovedDuringTheRead() {
        node.only();
        node.goesWhenRead = podPath(1);
        assertEquals(0, node.count(model -> model.pods().size()));
        assertEquals(
                0, node.sampler.sample(model -> model.shownContainers().size()).intValue());
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void missingFileHasNoValue() {
        Cgroup cgroup = node.only().cgroup();
        assertEquals(Value.ABSENT, cgroup.sample().single(CgroupFile.MEMORY_CURRENT));
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void closeReleasesAllDescriptors() {
        node.cgroup(containerPath(1, 1));
        node.init(containerPath(1, 1), 4_711, "java");
        node.sample(model -> model);
        assertTrue(node.openDescriptors() > 0);
        node.sampler.close();
        assertEquals(0, node.openDescriptors());
        assertEquals(0, node.keptDescriptors());
    }
}
