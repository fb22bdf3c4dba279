package io.kubepods.lab.replay;

import io.kubepods.Diagnosed;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Rules;
import io.kubepods.lab.alerts.SimulatedRuler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the alerts on the metrics of the exam's healthy software. */
class PrometheusHealthyWaveLiveTest {
    private static final String FIRED = "last_over_time(ALERTS{alertstate='firing', %s}[1d])";

    /** The exam's node has too little CPU for all its pods. The kernel's own counter must show five minutes of waiting. */
    private static final String HELD_BACK = "(" + FIRED.formatted("alertname=~'Kubepods(Node)?CpuContention'")
            + " and on (namespace) max_over_time(kubepods_pod_pressure_waiting_seconds_total{resource='cpu'}[1d]) > 300)";

    /** Its recorded cpu.stat.local has more than 40 single pauses of 150 to 240 ms, under a limit of 150m. */
    private static final String DELAYED =
            FIRED.formatted("alertname='KubepodsThrottledTooLong', namespace='redis-bound-in-config-file'");

    static Stream<Recording> waves() throws IOException {
        return Recording.all().stream().filter(Recording::isHealthyWave);
    }

    @ParameterizedTest
    @MethodSource("waves")
    void onlyLeaksAndStarvedPodsAlert(Recording wave, @TempDir Path directory) throws Exception {
        SimulatedRuler ruler = new SimulatedRuler(Rules.WORKLOADS);
        Replay.watch(
                wave,
                directory,
                (plain, now) -> ruler.scrapeIfDue(new NodeMetrics(Diagnosed.of(plain.agent.sampler())), now));

        ruler.expect("group(count_over_time(kubepods_container_memory_working_set_bytes[1d:1m]) > 15)", "{}");
        ruler.expect(FIRED.formatted("namespace!~'leak-of-an-hour|files-grow-for-an-hour'") + " unless " + HELD_BACK
                + " unless " + DELAYED);
        ruler.check(directory);
    }
}
