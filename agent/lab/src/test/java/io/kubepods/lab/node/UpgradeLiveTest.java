package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.lab.Lab;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Upgrades the release 40012ceb on a real cluster, as {@code agent/lab/upgrade/guest.sh} describes. {@code -Dkubepods.old.image=FILE} takes a ready archive of its image. */
class UpgradeLiveTest {
    private static NodeLab lab;

    @BeforeAll
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("upgrade");
        String script = """
                mkdir "$0/old"
                git archive 40012ceb | tar -x -C "$0/old"
                if [ -n "$1" ]; then cp "$1" "$0/old.tar"; else "$0/old/deploy/check-image" --archive "$0/old.tar"; fi
                """;
        Lab.run(
                new ProcessBuilder(
                                "sh", "-ec", script, lab.share.toString(), System.getProperty("kubepods.old.image", ""))
                        .directory(Repository.path(".").toFile()),
                lab.share.resolve("old.log"));
        lab.shareInstallCommands(lab.share.resolve("old/README.md"), "old-readme.sh");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.run("cluster", Map.of("IMAGES", lab.packageProduct(), "TIMEOUT", "2700"));
    }

    /** Returns when each alert began, by its name and its workload. */
    private static Map<String, String> alerts(String step) throws IOException {
        return JsonMapper.shared()
                .readTree(lab.text(step + ".alerts"))
                .requiredAt("/data/alerts")
                .valueStream()
                .collect(Collectors.toMap(
                        each -> (each.at("/labels/alertname").asString() + " "
                                        + each.at("/labels/workload").asString(""))
                                .strip(),
                        each -> each.path("activeAt").asString()));
    }

    private static List<String> series(String step, String regex) throws IOException {
        return Pattern.compile("(?m)^" + regex)
                .matcher(lab.text(step + ".metrics"))
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }

    @Test
    void withoutTheOperatorHelmSaysWhatToDo() throws IOException {
        assertTrue(lab.text("without-operator").contains("Install kube-prometheus-stack first"));
    }

    @Test
    void anOldImageGetsAnAlertAndAWarning() throws IOException {
        assertEquals(Set.of("KubepodsAgentWithoutAlerts"), alerts("old-image").keySet());
        assertTrue(lab.text("notes").contains("keep their old image"));
    }

    @Test
    void theNewAgentRunsAndAlerts() throws IOException {
        assertEquals(
                1,
                series("new-image", "kubepods_agent_build_info.*revision=\"\\p{XDigit}{8}")
                        .size());
        assertFalse(alerts("new-image").containsKey("KubepodsAgentWithoutAlerts"));
        assertTrue(alerts("new-image").containsKey("KubepodsOom oom-killed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"new-image", "standard", "standard-upgraded"})
    void countsContinue(String step) throws IOException {
        String counts = "kubepods_container_oom_(kills|incidents|last_timestamp).*pod=\"before\".*";
        assertEquals(3, series(step, counts).size());
        assertEquals(series("old-image", counts), series(step, counts));
    }

    @Test
    void theSamplesGiveTwoAlerts() throws IOException {
        assertEquals(
                List.of("KubepodsOom oom-killed", "KubepodsThrottledTooLong throttled"),
                alerts("standard").keySet().stream()
                        .filter(each -> each.matches(".* (oom-killed|throttled)"))
                        .sorted()
                        .toList());
    }

    /** It also compares the series, because the rules' range would hide for a while that one has ended. */
    @Test
    void anUpgradeAtStandardNeitherResolvesNorRepeatsAnAlert() throws IOException {
        Map<String, String> after = new HashMap<>(alerts("standard-upgraded"));
        assertNotNull(after.remove("KubepodsOom meanwhile"));
        assertEquals(alerts("standard"), after);
        String open = "kubepods_alert\\{.*workload=\"(loop|throttled)\".*}";
        assertEquals(3, series("standard", open).size());
        assertEquals(series("standard", open), series("standard-upgraded", open));
    }
}
