package io.kubepods.agent.metrics;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestContainer;
import io.kubepods.agent.support.TestPod;
import io.kubepods.linux.cgroup.CgroupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** kubepods_container_memory_working_set_max_bytes, for a container that uses 80Mi of its 256Mi. */
class HighestWorkingSetTest {
    private final AlertNode node;
    private final TestPod pod;

    HighestWorkingSetTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
        pod = node.run("shop", "api-0").withEventFiles();
        node.pass(5);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Returns the MiB of each series, by pod and container. */
    private Map<String, Long> scrape() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_container_memory_working_set_max_bytes").stream()
                .collect(Collectors.toMap(
                        each -> each.label("pod") + "/" + each.label("container"), each -> (long) each.value() >> 20));
    }

    private void expectAfter(int seconds, long mebibytes) throws IOException {
        node.pass(seconds);
        assertEquals(Map.of("api-0/main", mebibytes), scrape());
    }

    private void spike(TestPod of, long mebibytes) throws IOException {
        of.use(mebibytes);
        node.pass(1);
        of.use(80);
    }

    private void use(long anonymous, long cache) {
        pod.main.useWithCache(anonymous, 0, cache);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 21, 22, 23, 24})
    void aSpikeOfOneSecondStaysFor70Seconds(int startsAfter) throws IOException {
        expectAfter(startsAfter, 80);
        spike(pod, 200);
        expectAfter(70, 200);
        expectAfter(5, 80);
    }

    @Test
    void aLowerSpikeShowsWhenTheHigherOneHasExpired() throws IOException {
        spike(pod, 200);
        node.pass(40);
        spike(pod, 120);
        expectAfter(40, 120);
    }

    @Test
    void aTemporaryFileIsNoPeak() throws IOException {
        for (int cache : new int[] {1, 2, 150, 100, 0, 150, 0}) {
            use(80, cache);
            node.pass(1);
        }
        expectAfter(0, 80);
    }

    @Test
    void aSpikeAfterADeletedFileCountsInFull() throws IOException {
        use(80, 150);
        node.pass(2);
        use(80, 0);
        node.pass(1);
        spike(pod, 200);
        expectAfter(1, 200);
    }

    /** The kernel frees cache as fast as the program grows, so the usage stays the same. */
    @ParameterizedTest
    @CsvSource({"container, max", "pod, max", "container, high"})
    void aSpikeShowsWhilePageCacheFillsTheLimit(String limitOf, String event) throws IOException {
        List<String> counting = PlainNode.upwards(pod.main.path());
        use(80, 175);
        expectAfter(80, 80);
        for (int spike = 1; spike <= 13; spike++) {
            for (String cgroup : counting.subList(limitOf.equals("pod") ? 1 : 0, counting.size())) {
                node.node.write(cgroup, "memory.events", event + " " + 100 * spike + "\noom_kill 0\n");
            }
            use(200, 55);
            node.pass(3);
            use(80, 175);
            expectAfter(1, 200);
            expectAfter(93, 80);
        }
    }

    /** Only the cgroup kubepods counts the hits of that limit. */
    @Test
    void aSpikeShowsWhilePageCacheFillsTheLimitOfAllPods() throws IOException {
        Files.writeString(node.node.procfs.resolve("meminfo"), "MemTotal: 4194304 kB\n");
        pod.resize(200, 0);
        use(80, 3_000);
        expectAfter(80, 80);
        for (int spike = 0; spike < 5; spike++) {
            use(1_080, 2_000);
            node.pass(3);
            use(80, 3_000);
            expectAfter(1, 1_080);
            expectAfter(93, 80);
        }
    }

    @Test
    void allContainersOfAFullNodeShowTheirSpikesWhileTheyGrow() throws IOException {
        List<TestContainer> containers = IntStream.range(0, 110)
                .mapToObj(number -> node.runWithSidecar("shop", "web-" + number))
                .flatMap(each -> each.containers.stream())
                .toList();
        for (int mebibytes : new int[] {40, 42, 40, 42, 40, 55, 40}) {
            containers.forEach(each -> each.use(mebibytes));
            node.pass(1);
        }
        assertEquals(220, Collections.frequency(scrape().values(), 55L));
    }

    @Test
    void itIsNeverBelowTheWorkingSetOfTheSameScrape() throws IOException {
        use(80, 150);
        node.pass(2);
        use(230, 0); // the usage stays the same
        expectAfter(1, 230);
    }

    @Test
    void aSuddenKillHasReachedTheLimit() throws IOException {
        pod.oomKill();
        expectAfter(3, 256);
        expectAfter(67, 256);
        expectAfter(10, 80);
    }

    @Test
    void aKillByTheNodeHasNot() throws IOException {
        pod.main.killForNode();
        expectAfter(20, 80);
    }

    @Test
    void itSpansARestartAndABackOff() throws IOException {
        spike(pod, 200);
        pod.main.backOff(1, "Error");
        expectAfter(20, 200);
        pod.main.startAgain();
        expectAfter(20, 200);
        expectAfter(40, 80);
    }

    @Test
    void anOldCgroupThatStaysCountsUntilItWasReplaced() throws IOException {
        pod.use(200);
        node.pass(1);
        pod.main.restartAndLeaveCgroup();
        expectAfter(60, 200);
        expectAfter(20, 80);
    }

    @Test
    void aShortJobKeepsItsPeakFor70Seconds() throws IOException {
        node.setScraperUp(false);
        TestPod job = node.runJob("ci", "build-1");
        spike(job, 150);
        job.succeed();
        node.pass(70);
        assertEquals(Map.of("api-0/main", 80L, "build-1/main", 150L), scrape());
        expectAfter(5, 80);
    }

    @Test
    void aJobGetsItsNameAfterItsEnd() throws IOException {
        node.setApiUp(false);
        TestPod job = node.runJob("ci", "build-1");
        spike(job, 150);
        job.succeed();
        expectAfter(5, 80);
        node.setApiUp(true);
        node.pass(1);
        assertEquals(Map.of("api-0/main", 80L, "build-1/main", 150L), scrape());
    }

    @Test
    void aScrapeBeforeTheStatusGetsNoRowUnderTheContainersId() throws IOException {
        node.setApiUp(false);
        spike(node.runJob("ci", "build-1"), 150);
        expectAfter(2, 80);

        node.setApiUp(true);
        node.pass(1);
        assertEquals(Map.of("api-0/main", 80L, "build-1/main", 150L), scrape());
    }

    @Test
    void aContainerWaitsForItsNameForAtMostAMinute() throws IOException {
        node.setApiUp(false);
        spike(node.runJob("ci", "build-1"), 150);
        expectAfter(58, 80);

        node.pass(2);
        assertEquals(Set.of(80L, 150L), Set.copyOf(scrape().values()));
    }

    @Test
    void aShortJobThatAScrapeHasSeenStartingKeepsItsPeak() throws IOException {
        node.setApiUp(false);
        TestPod job = node.runJob("ci", "build-1");
        node.node.init(job.main.path(), 77, "runc:[2:INIT]");
        expectAfter(1, 80);
        spike(job, 150);
        job.succeed();
        node.pass(1);

        node.setApiUp(true);
        node.pass(1);
        assertEquals(Map.of("api-0/main", 80L, "build-1/main", 150L), scrape());
    }

    @Test
    void theGraphOfARunningContainerHasItsSpikes() throws IOException {
        node.pass(122);
        spike(pod, 200);
        node.pass(200);

        assertEquals(
                200,
                LongStream.of(node.report("api-0")
                                        .history()
                                        .getFirst()
                                        .workingSetBytes()
                                        .values())
                                .max()
                                .orElseThrow()
                        >> 20);
    }

    @Test
    void aTickReadsMemoryStatOnlyAfterGrowth() throws IOException {
        node.setScraperUp(false);
        node.pass(600);
        long before = readsOfMemoryStat();
        node.pass(20);
        assertTrue(readsOfMemoryStat() - before <= 3, "only for the history and the recommendations");
    }

    @Test
    void anIdleContainerWithAFullCacheCostsNoRead() throws IOException {
        node.setScraperUp(false);
        use(80, 175);
        node.node.count(pod.main.path(), PlainNode.Event.MAX, 500);
        node.pass(600);
        long before = readsOfMemoryStat();
        node.pass(20);
        assertTrue(readsOfMemoryStat() - before <= 3, "only for the history and the recommendations");
    }

    private long readsOfMemoryStat() {
        return requireNonNull(node.agent.sampler().status().files().get(CgroupFile.MEMORY_STAT))
                .reads();
    }
}
