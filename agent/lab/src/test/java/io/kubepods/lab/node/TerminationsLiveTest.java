package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * An eviction and a restart of the agent on a real cluster. {@code agent/lab/scenarios/terminations/guest.sh} has the steps. The exam has the verdicts
 * for all kinds of ends.
 */
@Order(SharedCluster.BETWEEN)
class TerminationsLiveTest {
    private static NodeLab lab;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("terminations");
        SharedCluster.run("terminations", lab);
    }

    private static List<TerminationReport.Entry> ends(String file) throws IOException {
        return ReportJson.read(lab.text(file), TerminationReport.class).terminations();
    }

    /** The kubelet's garbage collection can remove a container before its end is reported, which leaves the cause unknown. */
    @Test
    void eachPodGetsItsCauseAndNoOther() throws IOException {
        assertEquals(
                List.of("ends/crashing error", "ends/crashing evicted", "ends/victim evicted"),
                ends("terminations").stream()
                        .map(end -> end.podPath() + " " + end.cause())
                        .filter(end -> end.startsWith("ends/") && !end.equals("ends/crashing unknown"))
                        .distinct()
                        .sorted()
                        .toList(),
                lab.text("terminations"));
    }

    @Test
    void theEvictedPodIsInMetricsTopAndExplain() throws IOException {
        String series =
                "kubepods_pod_evictions_total{namespace=\"ends\",pod=\"victim\",resource=\"memory\",workload=\"victim\",workload_kind=\"Pod\"}";
        assertTrue(lab.text("metrics").contains(series + " 0.0\n"), "the first scrape has 0, for increase()");
        assertTrue(lab.text("counted").contains(series + " 1.0\n"), "it rises even though the pod is deleted");
        assertTrue(ReportJson.read(lab.text("node"), NodeReport.class).containers().stream()
                .anyMatch(row -> row.pod().equals("victim") && row.trouble() > 0));
        List<Problem> problems =
                ReportJson.read(lab.text("explain"), PodReport.class).problems();
        assertEquals(List.of("evicted"), problems.stream().map(Problem::id).toList());
        for (String fact : List.of("100Mi", "50Mi", "ends/hog")) {
            assertTrue(problems.toString().contains(fact), fact + " is not in " + problems);
        }
    }

    @Test
    void aRestartKeepsTheRecords() throws IOException {
        assertEquals(ends("terminations"), ends("restarted"));
    }

    /** The kubelet ranks by statistics that can be 15 s old, so its order must be one of the agent's since then. */
    @Test
    void theEvictionRankIsTheKubelets() throws IOException {
        NavigableMap<Long, List<String>> ours = ranks();
        Matcher logged = Pattern.compile("(?m)^(\\d+).*pods ranked for eviction\" pods=\\[(.*)]")
                .matcher(lab.text("kubelet-ranks"));
        List<List<String>> orders = new ArrayList<>();
        while (logged.find()) {
            long second = Long.parseLong(logged.group(1));
            List<String> order = Pattern.compile("\"ends/([^\"]*)")
                    .matcher(logged.group(2))
                    .results()
                    .map(pod -> pod.group(1))
                    .toList();
            Map<Long, List<String>> around = ours.subMap(second - 15, true, second + 2, true);
            assertTrue(around.containsValue(order), order + " is not in " + around);
            orders.add(order);
            // The kubelet evicts the first pod and ranks the rest at once, so there may be no scrape in between.
            ours.replaceAll((_, pods) ->
                    pods.stream().filter(pod -> !pod.equals(order.getFirst())).toList());
        }
        assertEquals(List.of("crashing", "victim"), orders.getFirst().subList(0, 2), orders.toString());
    }

    @Test
    void anEvictedPodLosesItsRank() throws IOException {
        String metrics = lab.text("metrics");
        assertTrue(metrics.contains("kubepods_pod_eviction_rank{namespace=\"ends\",pod=\"modest\""));
        assertFalse(metrics.contains("kubepods_pod_eviction_rank{namespace=\"ends\",pod=\"crashing\""));
    }

    /** Returns the agent's order of the test's pods, by the second. */
    private static NavigableMap<Long, List<String>> ranks() throws IOException {
        TreeMap<Long, List<String>> orders = new TreeMap<>();
        for (String scrape : lab.text("ranks").split("(?m)^time ", -1)) {
            String[] parts = scrape.split("\n", 2);
            if (parts.length == 2) {
                orders.put(
                        Long.valueOf(parts[0]),
                        NodeLabSeries.parse(parts[1]).entrySet().stream()
                                .filter(rank -> rank.getKey().label("namespace").equals("ends"))
                                .sorted(Map.Entry.comparingByValue())
                                .map(rank -> rank.getKey().label("pod"))
                                .toList());
            }
        }
        return orders;
    }
}
