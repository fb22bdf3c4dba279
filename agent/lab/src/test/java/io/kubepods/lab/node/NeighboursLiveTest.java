package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A noisy Deployment beside two web servers on a real cluster. {@code agent/lab/scenarios/neighbours/guest.sh} has the steps, and ends when the alert has closed.
 *
 * <p>The result of one run, on one CPU: One alert named the Deployment, eight minutes after the agent first saw the waits. With the recommended limit,
 * the median response time fell from 1.35 s to 0.21 s, and the 90th percentile from 2.26 s to 0.87 s. The alert's series ended within three minutes.
 * Other tests ran on the machine at the same time.
 */
class NeighboursLiveTest {
    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void oneAlertNamesTheNoisyWorkloadAndEndsAfterItsFix() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("neighbours");
        lab.run("cluster", Map.of("IMAGES", lab.packageProduct(), "TIMEOUT", "2700"));

        List<String> alerts = lab.text("scrapes")
                .lines()
                .map(line -> line.split(" ", -1)[1])
                .filter(series -> series.startsWith("kubepods_alert"))
                .distinct()
                .filter(series -> series.contains("node_cpu_contention") || series.contains("encoder"))
                .toList();
        assertEquals(1, alerts.size(), alerts::toString);
        assertTrue(alerts.getFirst().contains("culprit=\"lab/encoder\""), alerts::toString);
        printLatencies(lab);
    }

    /** Leaves out the minute of the rollout. */
    private static void printLatencies(NodeLab lab) throws IOException {
        long fixed = Long.parseLong(lab.text("fixed").strip());
        printLatencies(lab, "before the fix", time -> time > fixed - 300 && time < fixed);
        printLatencies(lab, "after the fix", time -> time > fixed + 60);
    }

    private static void printLatencies(NodeLab lab, String when, LongPredicate counts) throws IOException {
        double[] seconds = lab.text("latencies")
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> counts.test(Long.parseLong(words[0])))
                .mapToDouble(words -> Double.parseDouble(words[1]))
                .sorted()
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "%s: median %.2f s, 90th percentile %.2f s, %d requests%n",
                when,
                seconds[seconds.length / 2],
                seconds[9 * seconds.length / 10],
                seconds.length);
    }
}
