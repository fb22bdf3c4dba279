package io.kubepods.agent.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.Seed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Lets each single read of a tick and its scrapes fail. No other value may be lost, no new series may appear, the error must be counted
 * once, and a second later everything must be as before.
 */
@Tag("runs-once")
@Tag("stress")
class ReadFaultsTest {
    private static final int[] ERRNOS = {
        Errno.EPERM,
        Errno.EIO,
        Errno.ENXIO,
        Errno.EAGAIN,
        Errno.ENOMEM,
        Errno.EACCES,
        Errno.EINVAL,
        Errno.ENFILE,
        Errno.EMFILE,
        Errno.ELOOP
    };

    /** A failed file may remove only series of one container or one pod. */
    private static final int SERIES_OF_ONE_FILE = 150;

    /** Ranks may change, because only containers with data are ranked. */
    private static boolean isRank(String series) {
        return series.contains("_eviction_rank{") || series.contains("_oom_rank{");
    }

    /** Drift must be confirmed by two scrapes in a row again. */
    private static boolean isDrift(String series) {
        return series.contains("_drift{") || series.contains("problem=\"drift\"");
    }

    /**
     * @param reads number of reads from the second tick to the end of its scrapes
     * @param during output of those scrapes
     * @param after output of the scrapes a second later
     */
    private record Outcome(int reads, String during, String after, Map<String, Long> errors) {}

    /** A fixture node. Some of its reads fail, from the second tick to the end of the scrapes. */
    private static final class FaultyNode implements KernelFiles {
        private final SimulatedNode node;
        private final PosixFiles posix;
        private final NodeSampler sampler;
        private final NodeMetrics metrics;
        private final CadvisorMetrics cadvisor;
        private final IntUnaryOperator errnoOfRead;
        private final List<KernelFile> failed = new ArrayList<>();
        private boolean mayFail;
        private int reads;

        /** @param errnoOfRead the errno for each read, by its number; 0 for success */
        FaultyNode(Path root, PodsFile pods, IntUnaryOperator errnoOfRead) {
            this.errnoOfRead = errnoOfRead;
            node = Diagnosed.node(root);
            SimulatedNode.SamplerBuilder builder = node.samplerBuilder();
            posix = builder.posix;
            sampler = builder.files(_ -> this).build(pods);
            metrics = new NodeMetrics(Diagnosed.of(sampler));
            cadvisor = new CadvisorMetrics(sampler, InstantSource.fixed(Instant.EPOCH));
        }

        @Override
        public int read(KernelFile file, long offset, byte[] into) {
            int errno = mayFail ? errnoOfRead.applyAsInt(reads++) : 0;
            if (errno == 0) {
                return posix.read(file, offset, into);
            }
            failed.add(file);
            posix.close(file); // as after every failed read
            return -errno;
        }

        private String second() throws IOException {
            node.ticks(sampler, 1);
            return Exposition.text(metrics, cadvisor);
        }

        Outcome run() throws IOException {
            second();
            mayFail = true;
            String during = second();
            mayFail = false;
            String after = second();
            Map<String, Long> errors = new HashMap<>();
            for (ErrorCounts counts :
                    List.of(sampler.status().readErrors(), sampler.status().malformedFiles())) {
                counts.forEach((kind, count) -> errors.put(kind.toString(), count));
            }
            sampler.close();
            assertEquals(0, posix.keptFiles() + posix.keptDirectories());
            return new Outcome(reads, during, after, errors);
        }
    }

    /** Returns the series of one output that the other one does not have. */
    private static List<String> without(String output, String other) {
        if (output.equals(other)) {
            return List.of(); // most are
        }
        Set<String> others = other.lines().collect(Collectors.toSet());
        return output.lines()
                .filter(line -> !line.startsWith("#") && !others.contains(line) && !isRank(line))
                .filter(line -> !line.startsWith("kubepods_node_problems "))
                .toList();
    }

    private static void assertNothingElse(Outcome whole, Outcome faulty, String which) {
        assertEquals(List.of(), without(faulty.during(), whole.during()), () -> "told only with " + which);
        assertEquals(List.of(), without(faulty.after(), whole.after()), () -> "told only after " + which);
        List<String> lost = without(whole.after(), faulty.after()).stream()
                .filter(each -> !isDrift(each))
                .toList();
        assertEquals(List.of(), lost, () -> "not told after " + which);
    }

    @ParameterizedTest
    @CsvSource({"kubeadm, 13", "crio-crun, 5", "worked-examples, 24"})
    void everyReadFailsOnce(String name, int errno) throws IOException {
        Path node = Fixtures.node(name);
        PodsFile pods = Fixtures.pods(node);
        Outcome whole = new FaultyNode(node, pods, _ -> 0).run();
        assertTrue(whole.reads() > 300, () -> whole.reads() + " reads");
        assertEquals(Map.of(), whole.errors());
        for (int i = 0; i < whole.reads(); i++) {
            int at = i;
            FaultyNode faultyNode = new FaultyNode(node, pods, read -> read == at ? errno : 0);
            Outcome faulty = faultyNode.run();
            KernelFile file = faultyNode.failed.getFirst();
            assertNothingElse(whole, faulty, Errno.name(errno) + " of " + file);
            assertTrue(
                    without(whole.during(), faulty.during()).size() < SERIES_OF_ONE_FILE,
                    () -> without(whole.during(), faulty.during()) + " are lost with " + file);
            assertEquals(List.of(1L), List.copyOf(faulty.errors().values()), () -> "counts of " + file);
            assertTrue(
                    faulty.errors().keySet().toString().contains(Errno.name(errno)),
                    () -> faulty.errors() + " with " + file);
        }
    }

    /** A missing file is not an error. */
    @Test
    void everyFileIsMissingOnce() throws IOException {
        Path node = Fixtures.node("kubeadm");
        PodsFile pods = Fixtures.pods(node);
        Outcome whole = new FaultyNode(node, pods, _ -> 0).run();
        for (int i = 0; i < whole.reads(); i++) {
            int at = i;
            FaultyNode faultyNode = new FaultyNode(node, pods, read -> read == at ? Errno.ENOENT : 0);
            Outcome faulty = faultyNode.run();
            KernelFile file = faultyNode.failed.getFirst();
            assertNothingElse(whole, faulty, "no " + file);
            boolean isProc = !file.toString().contains("/cgroup/");
            assertTrue(isProc || faulty.errors().isEmpty(), () -> faulty.errors() + " without " + file);
        }
    }

    @Test
    void manyReadsFailAtOnce() throws IOException {
        Random random = Seed.random(getClass());
        Path node = Fixtures.node("crio-crun");
        PodsFile pods = Fixtures.pods(node);
        Outcome whole = new FaultyNode(node, pods, _ -> 0).run();
        for (int i = 0; i < 300; i++) {
            int percent = 1 + random.nextInt(60);
            FaultyNode faultyNode = new FaultyNode(
                    node, pods, _ -> random.nextInt(100) < percent ? ERRNOS[random.nextInt(ERRNOS.length)] : 0);
            Outcome faulty = faultyNode.run();
            assertNothingElse(whole, faulty, faultyNode.failed.toString());
            assertEquals(
                    faultyNode.failed.size(),
                    faulty.errors().values().stream().mapToLong(Long::longValue).sum(),
                    () -> faulty.errors() + " of " + faultyNode.failed);
        }
    }
}
