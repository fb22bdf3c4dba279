package io.kubepods.lab.alerts;

import io.kubepods.Repository;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The counters of terminations and of the delay, with Prometheus' own engine on the scrapes of the real agent. */
class PrometheusCountersLiveTest {
    private final Path directory;
    private final AlertNode node;
    private final TestPod evicted;
    private final TestPod server;

    PrometheusCountersLiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node = new AlertNode(directory.resolve("node"), "lean", Store.PROMETHEUS.scrapeSeconds);
        evicted = node.run("shop", "cache-0");
        server = node.run("web", "suggest-0").withPort();
        node.pass(60);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** A Prometheus that gets every nth scrape, from the given one on. */
    private SimulatedRuler ruler(Store store, int first) {
        SimulatedRuler ruler = new SimulatedRuler(store);
        for (int i = first; i < node.scrapes.size(); i += store.scrapeSeconds / node.scrapeSeconds) {
            List<Sample> counters = node.scrapes.get(i).stream()
                    .filter(each -> each.name().matches(".*_(terminations|evictions|delayed_seconds)_total"))
                    .toList();
            ruler.add(counters, node.start);
        }
        return ruler;
    }

    private void evictAndCrash() throws IOException {
        evicted.evict();
        server.restart(1, "Error");
        node.pass(20);
    }

    /** Each of two servers scrapes once a minute. A range of five minutes must see the rise, and no range may see two. Beside a failed scrape, increase() extrapolates one to 1.5. */
    private void expectEachOnce() throws IOException, InterruptedException {
        node.pass(600);
        for (int first = 0; first < 2; first++) {
            SimulatedRuler ruler = ruler(Store.HOSTED, first);
            for (String series :
                    List.of("kubepods_pod_evictions_total", "kubepods_container_terminations_total{cause='error'}")) {
                ruler.expect("sum(round(increase(" + series + "[1h]))) == bool 1", "{}");
                ruler.expect("max_over_time(sum(floor(increase(" + series + "[5m])))[1h:1m]) == bool 1", "{}");
            }
            ruler.check(directory);
        }
    }

    @Test
    void withTwoScrapers() throws IOException, InterruptedException {
        evictAndCrash();
        expectEachOnce();
    }

    @Test
    void ifThePodsAreDeleted() throws IOException, InterruptedException {
        evictAndCrash();
        evicted.delete();
        server.delete();
        expectEachOnce();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 90, 200})
    void ifTheAgentRestarts(int seconds) throws IOException, InterruptedException {
        evictAndCrash();
        node.pass(seconds);
        node.agent.crash();
        node.pass(40);
        node.startAgent();
        expectEachOnce();
    }

    @Test
    void inAGapOfThirteenMinutes() throws IOException, InterruptedException {
        node.setScraperUp(false);
        evictAndCrash();
        evicted.delete();
        node.pass(760);
        node.setScraperUp(true);
        expectEachOnce();
    }

    private static String inManual(String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(Repository.path("docs/queries.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("container=\"suggest\"", "container=\"main\"");
    }

    @Test
    void theManualsSloSeesSixOverloadedMinutesOfSixty() throws IOException, InterruptedException {
        node.pass(1_500);
        server.throttle(3_600);
        node.pass(2_400);

        SimulatedRuler ruler = ruler(Store.PROMETHEUS, 0);
        String slo = inManual("(?s)(1 - avg_over_time.*?)\n```").replace("7d", "1h");
        // In Prometheus 3, rate() lacks one scrape of each range, and estimates that part. 30 s of an hour are 0.8
        // points.
        ruler.expect("abs(100 * sum(" + slo + ") - 90) < bool 1", "{}");
        ruler.check(directory);
    }
}
