package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * Compares the README's query for OOM kills with the kernel's log of a real node. {@code agent/lab/scenarios/counter/guest.sh} has the steps.
 *
 * <p>In one run of 12 minutes, the README's query counted each of 18 kills once, with the recommended chart and Prometheus 2.42. Six kills happened
 * while no agent ran. One of these had no pod's name, and one no container's name.
 */
class OomCounterLiveTest {
    private static NodeLab lab;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("counter");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.shareQuery("increase(kubepods_ooms_total", "query");
        lab.runCluster();
    }

    /** A pod that comes and goes while no agent runs has no name, so its key is "". */
    private static Map<String, Long> killsInKernelLog() throws IOException {
        Map<String, Long> kills = new TreeMap<>();
        for (String line : lab.text("pods").lines().toList()) {
            String[] uidAndName = line.split(" ", -1);
            Pattern kill = Pattern.compile("oom-kill:.*task_memcg=.*" + uidAndName[0].replace('-', '_'));
            kills.put(
                    line.contains("during-job") ? "" : uidAndName[1],
                    kill.matcher(lab.text("kernel")).results().count());
        }
        return kills;
    }

    private static String pod(JsonNode result) {
        return result.path("metric").has("namespace") ? result.at("/metric/pod").asString("") : "";
    }

    private static Map<String, Long> byPod(String file) throws IOException {
        return lab.results(file)
                .collect(Collectors.toMap(
                        OomCounterLiveTest::pod,
                        each -> Long.parseLong(each.at("/value/1").asString()),
                        Long::sum,
                        TreeMap::new));
    }

    private static Set<String> podsWith(String alert) throws IOException {
        return lab.results("alerts.json")
                .filter(each -> each.at("/metric/alertname").asString().equals(alert))
                .map(OomCounterLiveTest::pod)
                .collect(Collectors.toSet());
    }

    @Test
    void theQueryCountsEachKillOnce() throws IOException {
        Map<String, Long> kills = killsInKernelLog();
        assertTrue(kills.values().stream().mapToLong(Long::longValue).sum() >= 15, kills::toString);
        assertEquals(kills, byPod("agent.json"));
    }

    /** The Jobs among these pods are killed as soon as they start. */
    @Test
    void theCounterOfProcessesRisesForEachKilledPod() throws IOException {
        assertEquals(
                killsInKernelLog().keySet(),
                lab.results("processes.json").map(OomCounterLiveTest::pod).collect(Collectors.toSet()));
    }

    @Test
    void bothPlainAlertsFire() throws IOException {
        assertEquals(killsInKernelLog().keySet(), podsWith("KubepodsOomKill"));
        assertEquals(Set.of("busy"), podsWith("KubepodsThrottleRatioHigh"));
    }
}
