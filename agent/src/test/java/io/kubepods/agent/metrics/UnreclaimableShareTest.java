package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The highest share of the limit without page cache, for a container that uses 80Mi of its 256Mi. */
class UnreclaimableShareTest {
    private static final String METRIC = "kubepods_container_memory_unreclaimable_max_ratio";
    private static final double USUAL = 0.3125;

    private final AlertNode node;
    private final TestPod pod;

    UnreclaimableShareTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
        pod = node.run("shop", "api-0").withEventFiles();
        node.pass(5);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Returns the shares by pod and container. */
    private Map<String, Double> scrapeAfter(int seconds) throws IOException {
        node.pass(seconds);
        return Exposition.of(node.scrapeNow(), METRIC).stream()
                .collect(Collectors.toMap(
                        each -> each.label("pod") + "/" + each.label("container"), Exposition.Sample::value));
    }

    private void expectAfter(int seconds, double share) throws IOException {
        assertEquals(Map.of("api-0/main", share), scrapeAfter(seconds));
    }

    private void spike(TestPod of, long mebibytes) throws IOException {
        of.use(mebibytes);
        node.pass(1);
        of.use(80);
    }

    @Test
    void everyProfileWithTheWorkingSetHasIt() {
        for (String name : List.of("full", "lean", "essential", "verdicts")) {
            Profile profile = Profile.of(name, List.of());
            assertEquals(profile.has("kubepods_container_memory_working_set_bytes"), profile.has(METRIC), name);
        }
    }

    @Test
    void aSpikeOfOneSecondStaysFor70Seconds() throws IOException {
        spike(pod, 192);
        expectAfter(70, 0.75);
        expectAfter(5, USUAL);
    }

    @Test
    void aDatabaseWhoseActiveCacheFillsItsLimitIsLow() throws IOException {
        node.node.write(pod.main.path(), "memory.current", (255 << 20) + "\n");
        node.node.write(
                pod.main.path(),
                "memory.stat",
                "active_file %d\ninactive_file %d\nslab_reclaimable %d\n".formatted(200 << 20, 15 << 20, 8 << 20));
        expectAfter(80, 0.125);
    }

    @Test
    void aSpikeShowsWhileActiveCacheFillsTheLimit() throws IOException {
        pod.main.useWithCache(80, 175, 0);
        expectAfter(2, USUAL);
        pod.main.useWithCache(192, 63, 0);
        node.node.count(pod.main.path(), PlainNode.Event.MAX, 900);
        node.pass(1);
        pod.main.useWithCache(80, 175, 0);
        expectAfter(1, 0.75);
    }

    /** The usage falls, and memory.stat is not read again. */
    @Test
    void aDeletedFileGivesNoNegativeShare() throws IOException {
        node.setScraperUp(false);
        pod.main.useWithCache(0, 200, 0);
        node.pass(2);
        pod.main.useWithCache(0, 0, 0);
        node.pass(80);
        node.node.delete(pod.main.path(), "memory.stat");
        expectAfter(1, 0);
    }

    @Test
    void aShortJobKeepsItsShareFor70Seconds() throws IOException {
        node.setScraperUp(false);
        TestPod job = node.create("Job", "ci", "build-1").withLimits(200, 100).startNow();
        spike(job, 88);
        job.succeed();
        assertEquals(Map.of("api-0/main", USUAL, "build-1/main", 0.88), scrapeAfter(70));
        expectAfter(5, USUAL);
    }

    @Test
    void aSuccessorsLowerLimitDoesNotDivideTheOldUse() throws IOException {
        pod.use(150);
        node.pass(2);
        pod.replace(200, 96).use(48);
        expectAfter(10, 0.585_937);
        expectAfter(70, 0.5);
    }

    /** This sampler has no inotify, so only the read itself can find the new limit. */
    @Test
    void aSpikeAfterAResizeHasTheNewLimit() throws IOException {
        node.setScraperUp(false);
        pod.resize(200, 1_024);
        spike(pod, 512);
        expectAfter(1, 0.5);
    }

    @Test
    void aLowerLimitOfThePodCounts() throws IOException {
        node.node.write(PlainNode.upwards(pod.main.path()).get(1), "memory.max", (160 << 20) + "\n");
        expectAfter(1, 0.5);
    }

    @Test
    void aUsageAboveTheLimitCountsAsTheLimit() throws IOException {
        spike(pod, 300);
        expectAfter(1, 1);
    }

    @Test
    void aContainerWithoutALimitHasNoSeries() throws IOException {
        node.runUnlimited("StatefulSet", "shop", "free-0", 100);
        expectAfter(5, USUAL);
    }

    @Test
    void aSuddenKillHasReachedTheLimit() throws IOException {
        pod.oomKill();
        expectAfter(3, 1);
        expectAfter(67, 1);
        expectAfter(10, USUAL);
    }

    @Test
    void aKillByTheNodeHasNot() throws IOException {
        pod.main.killForNode();
        expectAfter(20, USUAL);
    }

    @Test
    void aKillAtThePodsLimitCountsForItsVictim() throws IOException {
        TestPod shared = node.runWithSidecar("shop", "web-0").withEventFiles();
        node.pass(5);
        shared.main.killProcessAtPodsLimit();
        shared.restart(137, "OOMKilled");
        assertEquals(Map.of("api-0/main", USUAL, "web-0/main", 1.0, "web-0/proxy", 0.166_666), scrapeAfter(5));
    }

    /** No agent has read its memory, and the pod's limit says nothing about its bytes. */
    @Test
    void aVictimOfItsPodsLimitHasASeriesWhileItIsDown() throws IOException {
        TestPod shared = node.runWithSidecar("shop", "web-0").withEventFiles();
        node.pass(5);
        shared.main.killProcessAtPodsLimit();
        shared.main.backOff(137, "OOMKilled");
        node.pass(20);
        restartAgent();
        assertEquals(1.0, scrapeAfter(5).get("web-0/main"));
    }

    @Test
    void oneSeriesEndsWhileAnotherBegins() throws IOException {
        expectAfter(0, USUAL);
        node.setScraperUp(false);
        pod.delete();
        node.run("shop", "web-0");
        assertEquals(Map.of("web-0/main", USUAL), scrapeAfter(80));
    }

    /** The kernel log has the kill's true time, which can be more than 70 s ago. */
    @ParameterizedTest
    @CsvSource({"10, false", "10, true", "120, false", "120, true"})
    void aKillWhileTheAgentRestartsShowsOnce(int secondsAfterKill, boolean hasLog) throws IOException {
        if (hasLog) {
            Files.writeString(node.node.kmsg, "6,1,1000,-;booted\n");
        }
        restartAgent();
        node.pass(20);

        node.agent.stop();
        node.pass(5);
        pod.main.killProcessAtPodsLimit();
        pod.restart(137, "OOMKilled");
        node.pass(secondsAfterKill);
        node.startAgent();
        expectAfter(10, 1);
        expectAfter(60, 1);
        expectAfter(15, USUAL);

        restartAgent();
        expectAfter(10, USUAL);
    }

    private void restartAgent() {
        node.agent.stop();
        node.startAgent();
    }
}
