package io.kubepods.lab.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of real servers and of models on 16 CPUs, from {@code agent/lab/latency}, with the delays that their client saw. */
@Tag("long")
class RecordedLatencyTest {
    @TempDir
    Path directory;

    /** The JVM has only its pod's limit. The fan-out ran on four CPUs. */
    @ParameterizedTest
    @CsvSource({"go, rare-bursts", "jvm, sparse", "go, fan-out"})
    void aDelayedServerGetsAnEstimateAndAWarning(String server, String shape) throws IOException {
        Judgement agent = judge(server, shape);

        assertTrue(
                agent.isWithinFactorOfTwo(),
                agent.estimate() + " s for " + agent.run().delay());
        assertTrue(
                agent.isShareWithinFactorOfTwo(),
                agent.delayedShare() + " for " + agent.run().delayedShare());
        assertTrue(agent.warns());
    }

    @Test
    void steadyLoadJustBelowTheLimitGetsNoWarning() throws IOException {
        assertFalse(judge("nginx", "steady").hasWarned());
    }

    @Test
    void aServerThatNeverCatchesUpGetsAWarningWithoutATime() throws IOException {
        Judgement agent = judge("go", "steady");

        assertEquals(Double.NaN, agent.estimate());
        assertTrue(agent.warns());
    }

    /** The limits that are enough come from further runs. */
    @ParameterizedTest
    @CsvSource({"web, 970, 1382", "collector, 1140, 3921", "scraped, 120, 434"})
    void aRecommendedLimitFitsOnManyCpus(String load, long limitMillis, long enoughMillis) throws IOException {
        Judgement agent = judgeModel(load, run -> run.limitMillis() == limitMillis);

        assertTrue(
                agent.advisedMillis() >= enoughMillis && agent.advisedMillis() <= 2.5 * enoughMillis,
                agent.advisedMillis() + "m");
        assertEquals(Double.NaN, agent.contentionEstimate());
    }

    /** Without CPU burst, the same limit delays a request by 92 ms. */
    @Test
    void useAboveTheLimitByCpuBurstIsNoDelay() throws IOException {
        Judgement agent =
                judgeModel("scraped", run -> run.line().path("burst_usec").asLong(0) > 0);

        assertEquals(0, agent.run().delay(), 0.01);
        assertEquals(Double.NaN, agent.estimate());
        assertFalse(agent.hasWarned());
    }

    @Test
    void burstsOfANeighbourGetAnEstimateAndAWarning() throws IOException {
        Judgement agent = judgeModel("collector", run -> run.hasNeighbour() && run.requestMillis() == 100);

        assertTrue(
                agent.isWithinFactorOfTwo(),
                agent.contentionEstimate() + " s for " + agent.run().delay());
        assertTrue(
                agent.isShareWithinFactorOfTwo(),
                agent.delayedShare() + " for " + agent.run().delayedShare());
        assertTrue(agent.warns());
    }

    @Test
    void aHighRequestBesideTheSameNeighbourGetsNoWarning() throws IOException {
        assertFalse(judgeModel("collector", run -> run.requestMillis() == 2_000).hasWarned());
    }

    /** Without the neighbour, its limit of two cores delays no request by 100 ms. */
    @Test
    void catchingUpAfterANeighbourDoesNotBlameTheLimit() throws IOException {
        Judgement agent = judgeFirst("both.jsonl.gz", "web", Run::hasNeighbour);

        assertTrue(agent.estimate() > 0.15);
        assertFalse(agent.blamesLimit());
        assertEquals(
                "shop/batch", agent.asking("batch", "limits.cpu").orElseThrow().culprit());
    }

    private Judgement judgeModel(String load, Predicate<Run> which) throws IOException {
        return judgeFirst("models.jsonl.gz", load, which);
    }

    private Judgement judge(String server, String shape) throws IOException {
        return judgeFirst("runs.jsonl.gz", shape, run -> run.setup().server().equals(server));
    }

    private Judgement judgeFirst(String file, String shape, Predicate<Run> which) throws IOException {
        Run run = Run.read(Repository.path("agent/lab/src/test/resources/latency/" + file)).stream()
                .filter(each -> each.setup().shape().equals(shape))
                .filter(which)
                .findFirst()
                .orElseThrow();
        return Judgement.of(run, Duration.ofSeconds(1), directory);
    }
}
