package io.kubepods.lab.node;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The image and the chart on a real cluster with Prometheus. {@code agent/lab/scenarios/cluster/guest.sh} has the steps. {@code -Dkubepods.image=FILE}
 * takes a ready archive of the image.
 */
class ClusterLiveTest {

    private static NodeLab lab;
    private static List<String> paths;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("cluster");
        paths = lab.sharePaths();
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        Files.writeString(lab.share.resolve("remove-state.sh"), commandsThatRemoveTheState());
        lab.runCluster();
    }

    private static String commandsThatRemoveTheState() throws IOException {
        return Pattern.compile("(?s)## Uninstall.*?```sh\n(.*?)```")
                .matcher(Files.readString(Repository.path("docs/install.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void theManualsCommandsRemoveTheState() throws IOException {
        assertTrue(lab.text("state-before").contains("state.json"), lab.text("state-before"));
        assertEquals("", lab.text("state-after"));
    }

    @Test
    void theCommandInAnAlertNamesTheCause() throws IOException {
        assertTrue(lab.text("cause").matches("(?s).*Pod lab/first on node .*OOM.* 32Mi.*"), lab.text("cause"));
    }

    @Test
    void thePackagedChartAndARemoteBaseOfKustomizeStartTheAgent() throws IOException {
        String images = lab.text("installations");
        assertTrue(
                images.matches("package kubepods-exporter:.+\nkustomize docker.io/library/kubepods-exporter:.+\n"),
                images);
    }

    @Test
    void helmTestSucceeds() throws IOException {
        assertTrue(lab.text("helm").matches("(?s).*Phase: +Succeeded.*"), lab.text("helm"));
    }

    @Test
    void firstOomOfAPodAlertsButNoneFromBeforeTheInstallation() throws IOException {
        assertEquals(Set.of("first"), killed("installed"));
        assertEquals(List.of(), oomSeries("installed", "old"));
        assertTrue(
                lab.text("installed/metrics").contains("pod=\"old\",problem=\"oom_killed\""),
                "the agent knows of the old kill");
    }

    /** The API server enforces baseline, and limits the critical priority classes as GKE does. */
    @Test
    void theAgentNeedsTheLabelAndTheQuotaOfTheReadme() throws IOException {
        assertTrue(lab.text("without-label").contains("violates PodSecurity"), lab.text("without-label"));
        assertTrue(
                lab.text("without-quota").contains("insufficient quota to match these scopes"),
                lab.text("without-quota"));
    }

    @Test
    void theRulesByWorkloadReportBothKillsWithTheirLimit() throws IOException {
        assertEquals(
                List.of("* first 32Mi", "* meanwhile 32Mi"),
                json("upgraded/alerts").findValues("metric").stream()
                        .filter(labels -> labels.path("alert").asString("").equals("oom"))
                        .map(labels -> labels.path("workload").asString() + " "
                                + labels.path("container").asString() + " "
                                + labels.path("limit").asString(""))
                        .sorted()
                        .toList());
    }

    @Test
    void aLabelThatNoPrometheusSelectsIsRefused() throws IOException {
        assertTrue(lab.text("wrong-label").contains("Set commonLabels.release to stack."), lab.text("wrong-label"));
    }

    @Test
    void otherPodsGetNoReports() throws IOException {
        assertTrue(lab.text("private").contains("web.privateReports=false"), lab.text("private"));
    }

    @Test
    void aDelayAlertsAndEachThrottledPodGetsOneAlert() throws IOException {
        List<String> throttled = json("delayed").findValues("labels").stream()
                .map(labels -> labels.path("alertname").asString() + " "
                        + labels.path("workload").asString(""))
                .filter(alert -> alert.contains("Throttled"))
                .sorted()
                .toList();
        assertEquals(List.of("KubepodsThrottledTooLong bursts", "KubepodsThrottledTooLong spinner"), throttled);
        assertTrue(lab.text("delayed").contains("Each delay lasts up to about"), lab.text("delayed"));
    }

    @Test
    void theDashboardsAreInstalled() throws IOException {
        assertEquals(6, lab.text("dashboards").lines().count());
    }

    @Test
    void upgradeKeepsCountsAndTimes() throws IOException {
        assertEquals(3, oomSeries("installed", "first").size(), "OOMs, kills and the time");
        assertEquals(oomSeries("installed", "first"), oomSeries("upgraded", "first"));
        assertEquals(oomSeries("installed", "old"), oomSeries("upgraded", "old"));
        assertEquals(
                json("installed/oom").requiredAt("/incidents/0"),
                json("upgraded/oom").at("/incidents/1"));
    }

    @Test
    void oomDuringAnUpgradeAlertsWithItsOwnTime() throws IOException {
        assertEquals(Set.of("first", "meanwhile"), killed("upgraded"));
        JsonNode incident = json("upgraded/oom").at("/incidents/0");
        assertEquals("meanwhile", incident.path("pod").asString());
        long time = Instant.parse(incident.path("time").asString()).getEpochSecond();
        List<Long> ran = lab.text("meanwhile").lines().map(Long::valueOf).toList();
        assertTrue(ran.get(0) <= time && time <= ran.get(1), time + " is not in " + ran);
    }

    @Test
    void onlyTheProbesAreOpen() throws IOException {
        assertTrue(paths.contains("/api/v1/oom"), paths.toString());
        Set<String> probes = Set.of("/healthz", "/readyz");
        assertEquals(
                paths.stream()
                        .map(path -> path + (probes.contains(path) ? " 200 200 200" : " 401 403 200"))
                        .toList(),
                lab.text("access").lines().toList());
    }

    @Test
    void metricsAtAPublicPathOfTheApiServerAreNotOpen() throws IOException {
        assertEquals("/version 401 403 200\n", lab.text("moved"));
    }

    private static JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(lab.text(file));
    }

    /** The containers for which KubepodsOom has fired so far. */
    private static Set<String> killed(String step) throws IOException {
        return json(step + "/alerts").findValues("metric").stream()
                .filter(labels -> labels.path("alertname").asString().equals("KubepodsOom"))
                .map(labels -> labels.path("container").asString())
                .collect(toSet());
    }

    /** The pod's OOM series that are not 0. */
    private static List<String> oomSeries(String step, String pod) throws IOException {
        return lab.text(step + "/metrics")
                .lines()
                .filter(line -> line.matches("\\w+_oom(s|_kills|_last)_.*pod=\"" + pod + "\".*} [1-9].*"))
                .toList();
    }
}
