package io.kubepods.diagnosis.readers;

import static io.kubepods.PlainNode.containerPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.reporter.PodReporter;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A container with a CPU limit of 4 that uses one core. */
class ThreadsTest {
    private static final String CONTAINER = containerPath(1, 1);
    private static final int PID = 1_000;

    private final SimulatedNode node;
    private final NodeSampler sampler;
    private int threadReads;

    ThreadsTest(@TempDir Path directory) {
        node = Diagnosed.nodeWithKubepods(directory);
        node.cgroup(CONTAINER);
        node.write(CONTAINER, "cpu.max", "400000 100000\n");
        sampler = node.samplerBuilder()
                .files(real -> (file, offset, into) -> {
                    threadReads += file.toString().contains("/task/") ? 1 : 0;
                    return real.read(file, offset, into);
                })
                .build(PodSource.NONE);
    }

    @AfterEach
    void close() {
        sampler.close();
    }

    /** The second thread has this name and share of the core, and the first has the rest. */
    private void run(String program, int threads, String name, int percent) throws IOException {
        node.init(CONTAINER, PID, program);
        node.write(
                CONTAINER,
                "cgroup.threads",
                IntStream.range(PID, PID + threads).mapToObj(id -> id + "\n").collect(Collectors.joining()));
        for (int id = PID; id < PID + threads; id++) {
            thread(id, "idle", 0);
        }
        for (long seconds = 0; seconds <= 120; seconds++) {
            node.write(CONTAINER, "cpu.stat", PlainNode.cpuStat(seconds * 1_000_000, seconds * 10, 0, 0));
            thread(PID, "a) b (c", seconds * (100 - percent));
            thread(PID + 1, name, seconds * percent);
            sampler.tick();
            if (seconds % 30 == 0) {
                sampler.sample(_ -> 0);
            }
            node.clock.advanceSeconds(1);
        }
    }

    private void thread(int id, String name, long ticks) throws IOException {
        Path directory = Files.createDirectories(node.procfs.resolve(id + "/task/" + id));
        Files.writeString(
                directory.resolve("stat"),
                id + " (" + name + ") S 1 1 1 0 -1 4194368 9 0 0 0 " + ticks + " 0 0 0 20 0 25 0\n");
    }

    private ThreadUse use() {
        RuntimeFacts facts = sampler.sample(model -> Objects.requireNonNull(
                ContainerDiagnostics.of(model.containers().getFirst()).runtimeFacts()));
        return Objects.requireNonNull(facts.threads());
    }

    @ParameterizedTest
    @CsvSource({
        "GC Thread#0, 89, heap_full",
        "GC task thread#, 89, heap_full",
        "Gang worker#0 (, 89, heap_full",
        "Concurrent Mark, 89, heap_full",
        "G1 Concurrent R, 59, ''",
        "VM Thread, 59, heap_full",
        "GC Thread#0, 16, ''",
        "G1 Refine#0, 59, ''",
        "worker, 89, ''"
    })
    void theCollectorIsKnownByItsThreads(String name, int percent, String problem) throws IOException {
        run("java", 20, name, percent);
        List<Problem> problems =
                Diagnosed.reports(sampler).node().containers().getFirst().problems();
        assertEquals(problem, problems.stream().map(Problem::id).collect(Collectors.joining()));
    }

    @Test
    void findsTheBusiestThreadOfAnyProgram() throws IOException {
        run("server", 3, "worker", 5);
        assertEquals(0.95, use().busiestCores(), 0.01);
    }

    @ParameterizedTest
    @CsvSource({"max, one_busy_thread", "120000, one_busy_thread", "400000, one_busy_thread", "100000, ''"})
    void oneBusyThreadIsANoteUnlessItsLimitHoldsItBack(String quota, String note) throws IOException {
        node.write(CONTAINER, "cpu.max", quota + " 100000\n");
        run("server", 3, "worker", 1);

        PodReport report = sampler.sample(model -> sampler.terminations(ends -> Diagnosed.reports(sampler)
                .withAlerts(all -> PodReporter.report(all, model.shownPods().getFirst(), null, ends), null)));
        assertEquals(note, report.notes().stream().map(Problem::id).collect(Collectors.joining()));
    }

    @Test
    @Tag("stress")
    void manyThreadsAreReadLessOften() throws IOException {
        run("server", 3_000, "worker", 5);
        assertTrue(threadReads > 512 && threadReads <= 1_000 + 120 * 40 + 512, threadReads + " reads");
    }
}
