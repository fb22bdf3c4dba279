package io.kubepods.lab.alerts;

import io.kubepods.PlainNode;
import io.kubepods.Repository;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's query and KubepodsOomKill at the worst moments, with Prometheus' own engine on the scrapes of the real agent. */
class PrometheusFirstKillLiveTest {
    private static final String FIRED =
            "group(max_over_time(ALERTS{alertname='KubepodsOomKill', alertstate='firing'}[1d]))";

    private final Path directory;
    private final AlertNode node;
    private final TestPod pod;

    PrometheusFirstKillLiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node = new AlertNode(directory.resolve("node"), "essential", Store.PROMETHEUS.scrapeSeconds);
        pod = node.run("shop", "api-0");
        PlainNode.upwards(pod.main.path()).forEach(node.node::writeEvents);
        node.idle(3_600);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** @param sees whether the Prometheus gets the scrape with this number */
    private SimulatedRuler ruler(Store store, IntPredicate sees) {
        SimulatedRuler ruler = new SimulatedRuler(store, Repository.path("deploy/rules/plain.rules.yaml"));
        for (int i = 0; i < node.scrapes.size(); i += store.scrapeSeconds / node.scrapeSeconds) {
            ruler.add(sees.test(i) ? Exposition.of(node.scrapes.get(i), "kubepods_ooms_total") : List.of(), node.start);
        }
        return ruler;
    }

    private void expectKills(int kills, SimulatedRuler ruler) throws IOException, InterruptedException {
        ruler.expect("sum(round(increase(kubepods_ooms_total[1h]))) == bool " + kills, "{}");
        ruler.expect(FIRED, "{}");
        ruler.check(directory);
    }

    @Test
    void theNodeIsRemovedAMinuteAfterTheKill() throws IOException, InterruptedException {
        pod.oomKill();
        node.pass(60);
        node.agent.stop();
        node.pass(300);

        expectKills(1, ruler(Store.PROMETHEUS, scrape -> true));
    }

    @Test
    void oneOfTwoServersRestartsForThreeMinutes() throws IOException, InterruptedException {
        int first = node.scrapes.size();
        pod.oomKill();
        node.pass(400);

        expectKills(1, ruler(Store.PROMETHEUS, scrape -> scrape < first || scrape >= first + 6));
    }

    @Test
    void aJobIsKilledInAGapOfThirteenMinutes() throws IOException, InterruptedException {
        TestPod job = node.runJob("ci", "build-1");
        node.pass(300);
        node.setScraperUp(false);
        job.killProcess().delete();
        node.pass(780);
        node.setScraperUp(true);
        node.pass(300);

        expectKills(1, ruler(Store.PROMETHEUS, scrape -> true));
    }

    /** increase() extrapolates a series that is younger than the range. */
    @Test
    void anOldContainerBeginsACrashLoopWithScrapesEachMinute() throws IOException, InterruptedException {
        node.repeat(5, 15, pod::oomKill);
        node.pass(50);

        expectKills(5, ruler(Store.HOSTED, scrape -> true));
    }
}
