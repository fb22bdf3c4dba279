package io.kubepods.lab.alerts;

import io.kubepods.PlainNode;
import io.kubepods.Repository;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * The real agent in simulated time, and promtool with the rules of each kind of store. Minutes count from the start of the trouble.
 *
 * <p>The tests simulate what differs in Mimir, Grafana, Thanos and hosted services: no staleness markers, samples that are a minute late, scrapes every
 * 60 s, and a ruler that adds a label.
 */
class PrometheusStoresLiveTest {
    private static final int MINUTE = 60;
    private static final int CALM = 6 * MINUTE;

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init") // each test calls play first
    private SimulatedRuler ruler;

    private interface Trouble {
        void happen(AlertNode node, TestPod pod) throws IOException;
    }

    private void play(Store store, Trouble trouble) throws IOException {
        play(store, Rules.WORKLOADS, "verdicts", trouble);
    }

    private void play(Store store, Path rules, String profile, Trouble trouble) throws IOException {
        try (AlertNode node = new AlertNode(directory.resolve("node"), profile, store.scrapeSeconds)) {
            TestPod pod = node.run("shop", "api-0");
            node.pass(CALM);
            trouble.happen(node, pod);
            node.pass(70 * MINUTE);
            ruler = new SimulatedRuler(store, rules);
            node.scrapes.forEach(each -> ruler.add(each, node.start));
        }
    }

    /** The alert fires once and without a gap. It begins within two minutes from the first time, and ends within three before the second. */
    private void expectOnce(String alert, int from, int to) {
        String name = "alertname=~'(Kubepods)?" + alert + "'";
        String first = SimulatedRuler.firing("min", name);
        String last = SimulatedRuler.firing("max", name);
        ruler.expect("count(%s >= %d <= %d)".formatted(first, CALM + from * MINUTE, CALM + (from + 2) * MINUTE), "{}");
        ruler.expect("count(%s >= %d <= %d)".formatted(last, CALM + (to - 3) * MINUTE, CALM + to * MINUTE), "{}");
        ruler.expect("count(%s - %s < 30 * %s)".formatted(last, first, SimulatedRuler.firing("count", name)), "{}");
    }

    private void expectOnly(String alerts) throws IOException, InterruptedException {
        ruler.expect("last_over_time(ALERTS{alertstate='firing', alertname!~'Kubepods(" + alerts + ")'}[1d])");
        ruler.check(directory);
    }

    @ParameterizedTest
    @EnumSource
    void anOomKillAlertsForFortyMinutesDespiteARestart(Store store) throws Exception {
        play(store, (node, pod) -> {
            node.repeat(1, 3 * MINUTE, pod::oomKill);
            node.agent.stop();
            node.pass(2 * MINUTE);
            node.startAgent();
        });

        expectOnce("Oom", 0, 40);
        expectOnly("Oom");
    }

    @ParameterizedTest
    @EnumSource
    void sevenMinutesOfThrottlingDoNotAlert(Store store) throws Exception {
        play(store, (node, pod) -> node.repeat(7 * MINUTE, 1, () -> pod.throttle(10)));

        expectOnly("");
    }

    @ParameterizedTest
    @EnumSource
    void killsEvery18MinutesAreCriticalFromTheThirdUntilTheyEnd(Store store) throws Exception {
        play(store, (node, pod) -> node.repeat(6, 18 * MINUTE, pod::oomKill));

        expectOnce("OomLoop", 36, 131);
        expectOnly("Oom|OomLoop");
    }

    @ParameterizedTest
    @EnumSource
    void aLongDelayEveryNineMinutesAlertsFromTheFifthTime(Store store) throws Exception {
        play(store, (node, pod) -> node.repeat(7, 9 * MINUTE, () -> pod.throttle(14)));

        expectOnce("ThrottledTooLong", 36, 106);
        expectOnly("ThrottledTooLong");
    }

    @ParameterizedTest
    @EnumSource
    void aLoopAndRecurringBurstsAlertWithinTwelveMinutes(Store store) throws Exception {
        play(store, (node, pod) -> {
            TestPod other = node.run("shop", "search-0");
            node.repeat(20, MINUTE, () -> {
                pod.throttle(10);
                if (node.second() % (4 * MINUTE) == 2 * MINUTE) {
                    other.oomKill();
                }
            });
        });

        expectOnce("OomLoop", 8, 31);
        expectOnce("ThrottledTooLong", 9, 58);
        expectOnly("Oom|OomLoop|ThrottledTooLong");
    }

    @ParameterizedTest
    @EnumSource
    void noAlertBeginsAfterALoopingPodIsDeleted(Store store) throws Exception {
        play(store, (node, pod) -> {
            node.repeat(22, MINUTE, pod::oomKill);
            pod.delete();
        });

        expectOnce("Oom", 0, 29);
        expectOnce("OomLoop", 2, 29);
        expectOnly("Oom|OomLoop");
    }

    private Path rulesOfTheManual() throws IOException {
        String rules = Pattern.compile("(?s)```yaml\nprometheusRule:\n  additionalRules:\n(.*?)```")
                .matcher(Files.readString(Repository.path("docs/alerts.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining("", Files.readString(Rules.PLAIN) + "- name: own\n  rules:\n", ""));
        return Files.writeString(directory.resolve("own.yaml"), rules);
    }

    @Test
    void eachRuleOfTheManualFiresDespiteFailedScrapes() throws Exception {
        Path file = rulesOfTheManual();
        play(Store.PROMETHEUS, file, "essential", (node, pod) -> {
            node.repeat(20 * MINUTE, 1, () -> pod.throttle(10));
            pod.oomKill();
            for (int outage = 0; outage < 3; outage++) {
                node.repeat(1, 9 * MINUTE, () -> node.setScraperUp(true));
                node.repeat(1, 30, () -> node.setScraperUp(false));
            }
            node.setScraperUp(true);
        });
        expectOnce("ThrottleRatioHigh", 15, 26);
        expectOnce("OomKill", 20, 27);
        for (JsonNode rule : Rules.all(file)) {
            ruler.expect("group(" + SimulatedRuler.firing("min", "alertname=" + rule.path("alert")) + ")", "{}");
        }
        ruler.check(directory);
    }

    /** The gauge is 0 in three minutes of four, but over a third of all periods are throttled. */
    @Test
    void thePlainRatioSeesAQuietServerThatIsThrottledWhileItWorks() throws Exception {
        play(Store.PROMETHEUS, Rules.PLAIN, "essential", (node, pod) -> {
            for (int round = 0; round < 7; round++) {
                pod.throttle(150);
                node.repeat(4 * MINUTE, 1, () -> pod.main.addWork(1, 1));
            }
        });

        expectOnce("ThrottleRatioHigh", 15, 30);
        expectOnly("ThrottleRatioHigh");
    }

    /** The gauge is 1 in most minutes, but these have few periods. Less than a tenth of all periods are throttled. */
    @Test
    void thePlainRatioIgnoresAServerThatIsOnlyThrottledWhileNearlyIdle() throws Exception {
        play(Store.PROMETHEUS, Rules.PLAIN, "essential", (node, pod) -> {
            for (int round = 0; round < 6; round++) {
                node.repeat(MINUTE, 1, () -> pod.main.addSteadyWork(10, 1));
                node.repeat(4 * MINUTE / 5, 5, () -> pod.throttle(1));
            }
        });

        expectOnly("");
    }

    @Test
    void thePlainAlertFiresForEachOfTwoKills() throws Exception {
        play(Store.PROMETHEUS, Rules.PLAIN, "essential", (node, pod) -> node.repeat(2, 18 * MINUTE, pod::oomKill));

        String isFiring = "(count(ALERTS{alertname='KubepodsOomKill'}) or vector(0))";
        ruler.expect("resets(" + isFiring + "[1d:30s]) == bool 2", "{}");
        ruler.check(directory);
    }

    @Test
    void theRulesOfTheManualCoverThePodsOwnCgroup() throws Exception {
        play(Store.PROMETHEUS, rulesOfTheManual(), "essential", (node, _) -> {
            TestPod pod = node.runWithSidecar("shop", "web-0");
            String cgroup = PlainNode.podPath(3);
            pod.resize(0, 256);
            node.node.write(cgroup, "cpu.max", "20000 100000\n");
            node.node.write(PlainNode.containerPath(3, 5), "cpu.stat.local", "throttled_usec 0\n");
            node.repeat(20 * MINUTE, 1, () -> {
                long seconds = (long) node.second() - CALM;
                node.node.write(
                        cgroup,
                        "cpu.stat",
                        PlainNode.cpuStat(200_000 * seconds, 10 * seconds, 10 * seconds, 800_000 * seconds));
                node.node.write(
                        PlainNode.containerPath(3, 4), "cpu.stat.local", "throttled_usec " + 800_000 * seconds + "\n");
                pod.main.run(200, 800);
            });
            node.node.count(cgroup, PlainNode.Event.OOM, 1);
            node.node.count(cgroup, PlainNode.Event.OOM_KILL, 1);
        });
        expectOnce("ThrottleRatioHigh", 15, 26);
        expectOnce("OomKill", 21, 28);
        ruler.expect("ALERTS{container!='', alertname='KubepodsOomKill'} offset 65m");
        ruler.check(directory);
    }

    @Test
    void alertsKeepALabelThatTheRulerAdds() throws Exception {
        play(Store.ADDS_LABEL, (node, pod) -> {
            pod.use(250);
            node.repeat(20 * MINUTE, 1, () -> pod.throttle(10));
        });

        ruler.expect(
                "count by (alertname, ruler) ("
                        + SimulatedRuler.firing("min", "alertname=~'Kubepods(ThrottledTooLong|MemoryNearLimit)'") + ")",
                "{alertname='KubepodsThrottledTooLong', ruler='a'}",
                "{alertname='KubepodsMemoryNearLimit', ruler='a'}");
        ruler.check(directory);
    }
}
