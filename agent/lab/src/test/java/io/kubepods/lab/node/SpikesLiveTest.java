package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The highest working set on a real cluster, with scrapes every 30 s. {@code agent/lab/spikes/guest.sh} has the steps. */
class SpikesLiveTest {
    private static final long SPIKE_BYTES = 40 << 20;
    private static final long LIMIT_BYTES = 32 << 20;

    /** A scrape within this time must show an event. The previous event of the same pod has expired by its start. */
    private static final int SHOWN_WITHIN_SECONDS = 60;

    private static NodeLab lab;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("spikes");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.shareOomQuery();
        lab.runCluster();
    }

    /** Returns 0 if there is no sample, as in a crash loop. */
    private static long highest(String gauge, String pod, long from, long to) throws IOException {
        return lab.results(gauge + ".json")
                .filter(series -> series.at("/metric/pod").asString().equals(pod))
                .flatMap(series -> series.path("values").valueStream())
                .filter(sample ->
                        sample.get(0).asDouble() >= from && sample.get(0).asDouble() <= to)
                .mapToLong(sample -> Long.parseLong(sample.get(1).asString()))
                .max()
                .orElse(0);
    }

    /** Returns the gauge's highest value after each event in the file. */
    private static List<Long> highestAfter(String events, String gauge) throws IOException {
        List<Long> values = new ArrayList<>();
        for (String line : lab.text(events).lines().toList()) {
            String[] podAndTime = line.split(" ", -1);
            long time = Long.parseLong(podAndTime[1]);
            values.add(highest(gauge, podAndTime[0], time, time + SHOWN_WITHIN_SECONDS));
        }
        return values;
    }

    private static long spikesSeenBy(String gauge) throws IOException {
        return highestAfter("spikes", gauge).stream()
                .filter(bytes -> bytes >= SPIKE_BYTES)
                .count();
    }

    @Test
    void showsSpikesOfThreeSeconds() throws IOException {
        System.out.println("Of 20 spikes, the highest working set showed " + spikesSeenBy("working_set_max")
                + ", and the working set " + spikesSeenBy("working_set"));

        assertEquals(20, lab.text("spikes").lines().count());
        assertTrue(spikesSeenBy("working_set_max") >= 19);
    }

    @Test
    void reachesTheLimitAfterEachKill() throws IOException {
        System.out.println("The working set after each kill: " + highestAfter("kills", "working_set"));

        assertEquals(Collections.nCopies(10, LIMIT_BYTES), highestAfter("kills", "working_set_max"));
    }

    @Test
    void filesAreNoPeaks() throws IOException {
        assertTrue(highest("usage", "log", 0, Long.MAX_VALUE) >= SPIKE_BYTES, "the log is in the page cache");
        for (String pod : List.of("file", "log")) {
            long bytes = highest("working_set_max", pod, 0, Long.MAX_VALUE);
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
