package io.kubepods.lab.alerts;

import io.kubepods.Repository;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's queries and KubepodsOomKill at the worst moments, with Prometheus' own engine on the scrapes of the real agent. */
class PrometheusFirstKillLiveTest {
    private static final String FIRED =
            "group(max_over_time(ALERTS{alertname='KubepodsOomKill', alertstate='firing'}[1d]))";

    private final Path directory;
    private final AlertNode node;
    private final TestPod pod;

    PrometheusFirstKillLiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node = new AlertNode(directory.resolve("node"), "essential", Store.PROMETHEUS.scrapeSeconds);
        pod = node.run("shop", "api-0").withEventFiles();
        node.idle(3_600);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Returns the query after a comment. */
    private static String query(String page, String comment) throws IOException {
        return Files.readString(Repository.path(page))
                .lines()
                .dropWhile(line -> !line.startsWith(comment))
                .skip(1)
                .takeWhile(line -> !line.isEmpty() && !line.startsWith("```"))
                .collect(Collectors.joining(" "));
    }

    /** @param sees whether the Prometheus gets the scrape with this number */
    private SimulatedRuler ruler(Store store, IntPredicate sees) {
        SimulatedRuler ruler = new SimulatedRuler(store, Rules.PLAIN);
        for (int i = 0; i < node.scrapes.size(); i += store.scrapeSeconds / node.scrapeSeconds) {
            List<Sample> counters = node.scrapes.get(i).stream()
                    .filter(each -> each.name().matches("kubepods_(ooms|container_oom_kills)_total"))
                    .toList();
            ruler.add(sees.test(i) ? counters : List.of(), node.start);
        }
        return ruler;
    }

    private void expectKills(int kills, SimulatedRuler ruler) throws IOException, InterruptedException {
        String counted = "sum(" + query("README.md", "# The OOM kills") + ")";
        ruler.expect(counted + " == bool " + kills, "{}");
        ruler.expect("max_over_time(" + counted + "[20m:5s]) == bool " + kills, "{}");
        String killed = query("README.md", "# The containers that were OOM-killed");
        ruler.expect("count(max_over_time((" + killed + ")[20m:5s]))", "{}");
        ruler.expect(FIRED, "{}");
        ruler.check(directory);
    }

    @Test
    void theNodeIsRemovedAMinuteAfterTheKill() throws IOException, InterruptedException {
        pod.oomKill();
        node.pass(60);
        node.agent.stop();
        node.pass(300);

        expectKills(1, ruler(Store.PROMETHEUS, _ -> true));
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

        expectKills(1, ruler(Store.PROMETHEUS, _ -> true));
    }

    @Test
    void theKillOfADeletedPodCountsForItsTeam() throws IOException, InterruptedException {
        TestPod orders = node.create("StatefulSet", "shop", "orders-0")
                .withTeam("orders")
                .start();
        node.pass(120);
        orders.killProcess().delete();
        node.idle(1_200);

        SimulatedRuler ruler = new SimulatedRuler(Rules.PLAIN);
        node.scrapes.forEach(scrape -> ruler.add(scrape, node.start));
        ruler.expect("(" + query("docs/queries.md", "# needs the label team") + ") > 0", "{label_team=\"orders\"}");
        ruler.check(directory);
    }

    @Test
    void runsThatEndBeforeTheirFirstScrapeCountForTheirTeam() throws IOException, InterruptedException {
        for (int secondsToKill : new int[] {100, 3, 3, 3}) {
            node.pass(Store.PROMETHEUS.scrapeSeconds + 1 - node.second() % Store.PROMETHEUS.scrapeSeconds);
            TestPod run = node.create("CronJob", "shop", "report-" + node.second())
                    .withTeam("orders")
                    .startNow();
            node.pass(secondsToKill);
            run.killProcess().fail(137, "OOMKilled");
            node.pass(300);
            run.delete();
        }
        node.idle(1_200);

        SimulatedRuler ruler = new SimulatedRuler(Rules.PLAIN);
        node.scrapes.forEach(scrape -> ruler.add(scrape, node.start));
        String byTeam = query("docs/queries.md", "# needs the label team");
        ruler.expect("((" + byTeam + ") > 0) == bool 4", "{label_team=\"orders\"}");
        ruler.check(directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theHighestShareOfTheLimitSeesAKillBeforeALongBackOff(boolean wasScraped)
            throws IOException, InterruptedException {
        node.pass(1);
        TestPod killed = wasScraped ? pod : node.run("shop", "new-0");
        node.pass(2);
        killed.killProcess().main.backOff(137, "OOMKilled");
        node.pass(300);

        SimulatedRuler ruler = new SimulatedRuler(Rules.PLAIN);
        node.scrapes.forEach(scrape -> ruler.add(scrape, node.start));
        ruler.expect("max(" + query("README.md", "# The ten highest shares") + ")", "{}");
        ruler.check(directory);
    }

    /** increase() extrapolates a series that is younger than the range. */
    @Test
    void anOldContainerBeginsACrashLoopWithScrapesEachMinute() throws IOException, InterruptedException {
        node.repeat(5, 15, pod::oomKill);
        node.pass(300);

        expectKills(5, ruler(Store.HOSTED, _ -> true));
    }
}
