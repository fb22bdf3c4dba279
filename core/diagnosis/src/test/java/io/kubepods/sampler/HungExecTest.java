package io.kubepods.sampler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.measure.readers.Extra;
import io.kubepods.model.kubelet.PodSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Some files of a process block while it hangs in execve. The container is busy and its /dev/shm is full, so the agent wants them all. */
class HungExecTest {
    private static final String CONTAINER = PlainNode.containerPath(1, 1);

    private final Set<String> blocking = new TreeSet<>();

    @ParameterizedTest
    @CsvSource({"0, ''", "20, 70/root 70/task/70/stat"})
    void suchFilesAreReadOnlyOutsideExecve(int programKilobytes, String expected, @TempDir Path root)
            throws IOException {
        SimulatedNode node = Diagnosed.nodeWithKubepods(root);
        node.add(PlainNode.uid(1), PlainNode.id(1));
        node.init(CONTAINER, 70, "server");
        node.write(CONTAINER, "cgroup.threads", "70\n");
        node.write(CONTAINER, "cpu.max", "400000 100000\n");
        PlainNode.upwards(CONTAINER).forEach(cgroup -> node.write(cgroup, "memory.stat", "shmem 67108864\n"));
        Path process = node.procfs.resolve("70");
        String status =
                Files.readString(process.resolve("status")) + "Tgid:\t70\nVmExe:\t   " + programKilobytes + " kB\n";
        Files.writeString(process.resolve("status"), status);
        Files.writeString(Files.createDirectories(process.resolve("task/70")).resolve("status"), status);
        Files.writeString(process.resolve("mountinfo"), "731 722 0:61 / /dev/shm rw - tmpfs shm rw,size=65536k\n");

        try (NodeSampler sampler = node.samplerBuilder().files(this::watched).build(PodSource.NONE)) {
            sampler.sample(_ -> 0);
            for (long second = 0; second < 90; second++) {
                node.write(CONTAINER, "cpu.stat", PlainNode.cpuStat(1_000_000 * second, 10 * second, 0, 0));
                node.ticks(sampler, 1);
            }
            boolean isFound = sampler.sample(
                    Set.of(Extra.values()),
                    model -> model.containers().getFirst().init() != null);
            assertEquals(expected, String.join(" ", blocking).replace(node.procfs + "/", ""));
            assertTrue(isFound);
        }
    }

    private KernelFiles watched(KernelFiles real) {
        return new KernelFiles() {
            @Override
            public int read(KernelFile file, long offset, byte[] into) {
                if (file.toString().matches(".*/70/(stat|io|wchan|stack|syscall|exe|cwd|ns/.*)")) {
                    blocking.add(file.toString());
                }
                return real.read(file, offset, into);
            }

            @Override
            public long tmpfsUsage(KernelDirectory root, String path, int major, int minor) {
                blocking.add(root.toString());
                return 0;
            }
        };
    }
}
