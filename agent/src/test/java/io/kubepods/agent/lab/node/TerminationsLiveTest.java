package io.kubepods.agent.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.ProblemLine;
import io.kubepods.report.NodeReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import io.kubepods.termination.TerminationCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers that end in many ways on a real cluster. {@code src/test/lab/terminations/guest.sh} has the steps. */
class TerminationsLiveTest {
    private static NodeLab lab;
    private static List<TerminationReport.Entry> ends;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("terminations");
        Files.copy(Path.of(System.getProperty("kubepods.jar")), lab.share.resolve("kubepods-exporter.jar"));
        lab.run("cluster", Map.of());
        ends = ReportJson.read(lab.text("terminations"), TerminationReport.class).terminations().stream()
                .filter(end -> !isSkippedByStatus(end))
                .toList();
    }

    /** The kubelet's garbage collection can remove a container before its end is reported. */
    private static boolean isSkippedByStatus(TerminationReport.Entry end) {
        return end.cause().is(TerminationCause.UNKNOWN)
                && Set.of("lab/crashing", "lab/probed").contains(end.podPath());
    }

    @Test
    void eachPodGetsItsVerdictAndNoOther() {
        assertEquals(
                List.of(
                        "crashing error",
                        "crashing evicted",
                        "drained drained",
                        "exit137 killed",
                        "killed killed",
                        "oom oom",
                        "preempted preempted",
                        "probed killed",
                        "victim evicted"),
                ends.stream()
                        .map(end -> end.pod() + " " + end.cause())
                        .distinct()
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "oom     | .*the container reached its memory limit of 32Mi.*working set [a-z ]+ from .* to 32Mi.*",
                "probed  | .*137.*counted no OOM kill. It was throttled in .*liveness probe with a timeout of 1 s. Suspicion: the CPU limit made.*",
                "exit137 | .*137.*counted no OOM kill.*Suspicion: a process sent that signal, or the program exited with this code.*",
                "killed  | .*137.*counted no OOM kill.*Suspicion: a process sent that signal.*",
                "victim  | .*below the threshold of 100Mi.*above its request of 50Mi.*before, lab/hog grew by 4..Mi.*Suspicion: others caused.*",
            })
    void theEvidenceIsInTheSentence(String pod, String pattern) {
        String line = ProblemLine.of(
                pod,
                ends.stream()
                        .filter(end -> pod.equals(end.pod()))
                        .findFirst()
                        .orElseThrow()
                        .problems()
                        .get(0));
        assertTrue(line.matches(pattern), line);
    }

    @Test
    void theEvictedPodIsInMetricsTopAndExplain() throws IOException {
        assertTrue(lab.text("metrics")
                .contains("kubepods_pod_evictions_total{namespace=\"lab\",pod=\"victim\",resource=\"memory\"} 1"));
        assertTrue(ReportJson.read(lab.text("node"), NodeReport.class).containers().stream()
                .anyMatch(row -> row.pod().equals("victim") && row.trouble() > 0));
        assertEquals(
                1,
                ReportJson.read(lab.text("explain"), PodReport.class).history().size());
    }

    @Test
    void aRestartKeepsTheRecords() throws IOException {
        assertEquals(lab.text("terminations"), lab.text("restarted"));
    }

    /** The kubelet's order is compared with the agent's last ones before that moment, and the first after it. */
    @Test
    void theEvictionRankIsTheKubelets() throws IOException {
        TreeMap<Long, String> ours = new TreeMap<>();
        lab.text("ranks")
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> ours.put(Long.valueOf(words[0]), words[1]));
        Matcher logged = Pattern.compile("(?m)^(\\d+).*pods ranked for eviction\" pods=\\[(.*)]")
                .matcher(lab.text("kubelet-ranks"));
        List<String> orders = new ArrayList<>();
        while (logged.find()) {
            long second = Long.parseLong(logged.group(1));
            String order = logged.group(2).replaceAll("\"|lab/", "").replace(',', ' ');
            Map<Long, String> around = ours.subMap(ours.lowerKey(second), second + 2);
            assertTrue(around.containsValue(order), order + " is not in " + around);
            orders.add(order);
        }
        assertTrue(orders.get(0).startsWith("crashing victim "), orders.toString());
    }
}
