package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The peaks of memory on a real cluster, with scrapes every 30 s. {@code agent/lab/scenarios/spikes/guest.sh} has the steps.
 *
 * <p>docs/benchmarks.md has the main results. A reader of cached files had a ratio of 0.05, although its working set was 90 % of its limit. A temporary
 * file and a growing log caused no peak.
 */
class SpikesLiveTest {
    private static final long SPIKE_BYTES = 40 << 20;
    private static final double LIMIT_OF_KILLED = 32 << 20;

    /** Of the pods with spikes, and of the reader. */
    private static final double LIMIT = 64 << 20;

    /** A scrape within this time must show an event. The previous event of the same pod has expired by its start. */
    private static final int SHOWN_WITHIN_SECONDS = 60;

    private static NodeLab lab;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("spikes");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.shareQuery("increase(kubepods_ooms_total", "ooms.promql");
        lab.shareQuery("unreclaimable_max_ratio", "shares.promql");
        lab.runCluster();
    }

    /** Returns 0 if there is no sample, as in a crash loop. */
    private static double highest(String gauge, String pod, long from, long to) throws IOException {
        return lab.results(gauge + ".json")
                .filter(series -> series.at("/metric/pod").asString().equals(pod))
                .flatMap(series -> series.path("values").valueStream())
                .filter(sample ->
                        sample.get(0).asDouble() >= from && sample.get(0).asDouble() <= to)
                .mapToDouble(sample -> Double.parseDouble(sample.get(1).asString()))
                .max()
                .orElse(0);
    }

    /** Returns the gauge's highest value after each event in the file. */
    private static List<Double> highestAfter(String events, String gauge) throws IOException {
        List<Double> values = new ArrayList<>();
        for (String line : lab.text(events).lines().toList()) {
            String[] podAndTime = line.split(" ", -1);
            long time = Long.parseLong(podAndTime[1]);
            values.add(highest(gauge, podAndTime[0], time, time + SHOWN_WITHIN_SECONDS));
        }
        return values;
    }

    private static long spikesSeenBy(String gauge, double atLeast) throws IOException {
        return highestAfter("spikes", gauge).stream()
                .filter(value -> value >= atLeast)
                .count();
    }

    @Test
    void pageCacheFillsTheLimitBeforeEachSpike() throws IOException {
        for (String line : lab.text("spikes").lines().toList()) {
            String[] podAndTime = line.split(" ", -1);
            long time = Long.parseLong(podAndTime[1]);
            double usage = highest("usage", podAndTime[0], time - 31, time);
            assertTrue(usage > 0.95 * LIMIT, line + ": " + usage);
        }
    }

    @Test
    void showsSpikesOfThreeSeconds() throws IOException {
        long inBytes = spikesSeenBy("working_set_max", SPIKE_BYTES);
        long inShare = spikesSeenBy("share", SPIKE_BYTES / LIMIT);
        System.out.println("Of 20 spikes, the highest working set showed " + inBytes + ", the highest share " + inShare
                + ", and the working set " + spikesSeenBy("working_set", SPIKE_BYTES));

        assertEquals(20, lab.text("spikes").lines().count());
        assertTrue(inBytes >= 19);
        assertTrue(inShare >= 19);
    }

    @Test
    void theReadmesQueryFindsKillsAndSpikesButNoCachedFiles() throws IOException {
        Map<String, Double> shares = lab.results("highest.json")
                .collect(Collectors.toMap(
                        each -> each.at("/metric/pod").asString(),
                        each -> Double.parseDouble(each.at("/value/1").asString())));
        double readersWorkingSet = highest("working_set", "reader", 0, Long.MAX_VALUE) / LIMIT;
        System.out.println("The README's query: " + shares + ". The reader's working set: " + readersWorkingSet);

        assertEquals(1.0, shares.get("kill-1"));
        assertEquals(1.0, shares.get("kill-2"));
        assertEquals(0.7, shares.getOrDefault("spike-1", Double.NaN), 0.1);
        assertTrue(readersWorkingSet > 0.75, "its cache is active");
        assertTrue(shares.getOrDefault("reader", Double.NaN) < 0.5);
    }

    @Test
    void reachesTheLimitAfterEachKill() throws IOException {
        System.out.println("The working set after each kill: " + highestAfter("kills", "working_set"));

        assertEquals(Collections.nCopies(10, LIMIT_OF_KILLED), highestAfter("kills", "working_set_max"));
        assertEquals(Collections.nCopies(10, 1.0), highestAfter("kills", "share"));
    }

    @Test
    void filesAreNoPeaks() throws IOException {
        assertTrue(highest("usage", "log", 0, Long.MAX_VALUE) >= SPIKE_BYTES, "the log is in the page cache");
        for (String pod : List.of("file", "log")) {
            double bytes = highest("working_set_max", pod, 0, Long.MAX_VALUE);
            assertTrue(bytes > 0 && bytes < SPIKE_BYTES / 4, pod + " had " + bytes);
        }
    }

    @Test
    void theReadmesQueryCountsEachKill() throws IOException {
        assertEquals(
                10,
                lab.text("kernel")
                        .lines()
                        .filter(line -> line.contains("oom-kill:"))
                        .count());
        assertEquals(
                List.of("kill-1 5", "kill-2 5"),
                lab.results("ooms.json")
                        .map(each -> each.at("/metric/pod").asString() + " "
                                + each.at("/value/1").asString())
                        .sorted()
                        .toList());
    }
}
