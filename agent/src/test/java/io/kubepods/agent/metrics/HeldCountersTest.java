package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The counters of terminations, evictions and the agent's errors are scraped at 0 before they rise. */
class HeldCountersTest {
    private static final String TERMINATIONS = "kubepods_container_terminations_total";

    private final AlertNode node;
    private final TestPod pod;

    HeldCountersTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "lean", 15);
        pod = node.run("shop", "api-0");
        node.pass(30);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private double increase(String name) {
        Increases increases = new Increases();
        node.scrapes.forEach(increases::add);
        return increases.of(name);
    }

    private static List<Double> values(List<Sample> scrape, String name) {
        return Exposition.of(scrape, name).stream().map(Sample::value).toList();
    }

    @Test
    void anEvictionIsAnIncrease() throws IOException {
        pod.evict();
        node.pass(120);

        assertEquals(1, increase("kubepods_pod_evictions_total"));
        assertEquals(1, increase(TERMINATIONS));
    }

    /** Each round ends a gap. In the last case, each scrape does. */
    @ParameterizedTest
    @CsvSource({"300, 1", "300, 20", "300, 60", "600, 20", "600, 300"})
    void eachOfTwoSlowScrapersCountsEachEventOnce(int interval, int apart) throws IOException {
        TestPod killed = node.run("shop", "db-0");
        node.setScraperUp(false);
        List<Increases> scrapers = List.of(new Increases(), new Increases());
        for (int round = 0; round < 6; round++) {
            node.idle(interval - apart);
            scrapers.get(0).add(node.scrapeNow());
            node.idle(apart);
            scrapers.get(1).add(node.scrapeNow());
            if (round == 1) {
                killed.oomKill();
                pod.evict();
            }
        }

        for (Increases scraper : scrapers) {
            assertEquals(1, scraper.of("kubepods_ooms_total"));
            assertEquals(1, scraper.of("kubepods_pod_evictions_total"));
            assertEquals(2, scraper.of(TERMINATIONS));
        }
    }

    @Test
    void onlyTheFirstCrashWaits() throws IOException {
        pod.restart(1, "Error");
        node.pass(60);
        assertEquals(List.of(0.0), values(node.scrapeNow(), TERMINATIONS));
        node.pass(60);
        pod.restart(1, "Error");
        node.pass(16);

        assertEquals(List.of(2.0), values(node.scrapeNow(), TERMINATIONS));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 70, 80, 90, 100, 120})
    void aCrashOfTheAgentNeitherLosesNorRepeatsATermination(int seconds) throws IOException {
        pod.restart(1, "Error");
        node.pass(seconds);
        node.scrapes.add(node.scrapeNow());
        node.agent.crash();
        node.startAgent();
        node.pass(180);

        assertEquals(1, increase(TERMINATIONS));
    }

    /** Scrapers may have it from the previous agent. */
    @Test
    void aTerminationFromBeforeAnAgentWithoutAStateDoesNotRiseAgain() throws IOException {
        pod.restart(1, "Error");
        node.pass(120);
        node.agent.crash();
        node.agent.deleteState();
        node.startAgent();
        node.pass(180);

        assertEquals(1, increase(TERMINATIONS));
    }

    @Test
    void anOrphanedPodBeginsAgainAtZero() throws IOException {
        pod.restart(1, "Error");
        node.pass(120);
        pod.orphan();
        node.pass(2);
        assertEquals(List.of(0.0), values(node.scrapeNow(), TERMINATIONS));
        pod.restart(1, "Error");
        node.pass(120);

        assertEquals(2, increase(TERMINATIONS));
    }

    @Test
    void theAgentsErrorsBeginAtZero() throws IOException {
        Path unreadable = node.node.cgroupfs.resolve(pod.main.path()).resolve("memory.current");
        Files.delete(unreadable);
        Files.createDirectory(unreadable);
        node.node.write(pod.main.path(), "cpu.stat", "usage_usec many\n");
        node.agent.stop();
        node.startAgent();
        node.pass(2);

        try (AgentMetrics own = new AgentMetrics(node.agent.sampler(), "1", "", List.of(), Profile.FULL)) {
            List<Sample> first = ServedCounters.read(own, Format.TEXT);
            node.pass(71);
            List<Sample> later = ServedCounters.read(own, Format.TEXT);
            for (String name : List.of("kubepods_agent_read_errors_total", "kubepods_agent_malformed_files_total")) {
                assertEquals(List.of(0.0), values(first, name), name);
                assertTrue(values(later, name).getFirst() > 0, name);
            }
        }
    }
}
