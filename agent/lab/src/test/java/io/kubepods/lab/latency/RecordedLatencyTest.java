package io.kubepods.lab.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of real servers from {@code agent/lab/latency/record}, with the delays that their client saw. */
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

    private Judgement judge(String server, String shape) throws IOException {
        Run run = Run.read(Repository.path("agent/lab/src/test/resources/latency/runs.jsonl.gz")).stream()
                .filter(each -> each.setup().server().equals(server)
                        && each.setup().shape().equals(shape))
                .findFirst()
                .orElseThrow();
        return Judgement.of(run, Duration.ofSeconds(1), directory);
    }
}
