package io.kubepods.agent.view;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.PodsFileScenario;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What pods that come and go leave in the recommendations. Memory is in MiB. */
class AdviceOfRunsTest extends PodsFileScenario {
    private static final long MIB = 1 << 20;

    private static String pod(int pod, String kind, int memory, String failure) {
        String policy = kind.equals("StatefulSet") || kind.equals("DaemonSet") ? "Always" : "Never";
        String state = failure.isEmpty() ? "" : "\"terminated\": {\"exitCode\": 137, \"reason\": \"" + failure + "\"}";
        return """
            {"kind": "Pod", "metadata": {"namespace": "s", "name": "p%d", "uid": "%s",
              "ownerReferences": [{"kind": "%s", "name": "w", "controller": true}]},
             "spec": {"restartPolicy": "%s",
              "containers": [{"name": "a", "env": [], "resources": {"requests": {"memory": "%dMi"}, "limits": {"memory": "%dMi"}}}]},
             "status": {"containerStatuses": [{"name": "a", "containerID": "containerd://%s", "state": {%s}}]}},
            """.formatted(pod, uid(pod), kind, policy, memory, memory, id(pod), state);
    }

    private void pods(String pods) throws IOException {
        list(pods + """
            {"kind": "Node", "metadata": {"name": "oak"}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}""");
    }

    private void start(int pod) throws IOException {
        sampler.tick();
        node.add(uid(pod), id(pod));
    }

    private void use(int pod, int seconds, long anon, long cache, long peak) throws IOException {
        String path = PlainNode.containerPath(uid(pod), id(pod));
        node.write(path, "memory.current", (anon + cache) * MIB + "\n");
        node.write(path, "memory.peak", peak * MIB + "\n");
        node.write(path, "memory.stat", "active_file 0\ninactive_file " + cache * MIB + "\n");
        ticks(seconds);
    }

    private void end(int pod) throws IOException {
        node.remove(PlainNode.podPath(uid(pod)));
        sampler.tick();
    }

    private void run(int pod, int seconds, long anon) throws IOException {
        start(pod);
        use(pod, seconds, anon, 0, anon);
        end(pod);
    }

    private double limit(int pod) throws IOException {
        return RandomAdvice.gauges(sampler).getOrDefault("p" + pod + "/a/memory_recommended_limit_bytes", Double.NaN)
                / MIB;
    }

    @Test
    void aPeakOfTenSecondsCountsBelowAnOlderPeakOfCache() throws IOException {
        pods(pod(1, "StatefulSet", 2048, ""));
        start(1);
        use(1, 100, 150, 850, 1000);
        use(1, 325, 150, 0, 1000);
        use(1, 10, 900, 0, 1000);
        use(1, 240, 150, 0, 1000);
        assertEquals(1088, limit(1));
    }

    @Test
    void theLastPeakOfAJobCountsIfCacheHadFilledItsLimit() throws IOException {
        pods(pod(1, "Job", 400, ""));
        start(1);
        use(1, 60, 2, 398, 400);
        node.count(PlainNode.containerPath(uid(1), id(1)), PlainNode.Event.MAX, 9);
        node.write(PlainNode.podPath(uid(1)), "memory.stat", "active_file 0\ninactive_file " + 150 * MIB + "\n");
        node.remove(PlainNode.containerPath(uid(1), id(1)));
        sampler.tick();
        assertEquals(288, limit(1));
    }

    @ParameterizedTest
    @CsvSource({"60, 100", "150, 176", "250, NaN"})
    void aJobWithAnInitContainerMayPeakInItsLastSecond(long podPeak, double expected) throws IOException {
        pods(pod(1, "Job", 400, "").replace("\"spec\": {", "\"spec\": {\"initContainers\": [{\"name\": \"i\"}], "));
        start(1);
        node.write(PlainNode.podPath(uid(1)), "memory.peak", 60 * MIB + "\n");
        use(1, 60, 2, 0, 2);
        node.write(PlainNode.podPath(uid(1)), "memory.peak", podPeak * MIB + "\n");
        node.remove(PlainNode.containerPath(uid(1), id(1)));
        sampler.tick();
        assertEquals(expected, limit(1));
    }

    @ParameterizedTest
    @CsvSource({"10, 176", "200, NaN"})
    void filesOfAnEarlierContainerWithholdLowerValues(long tmpfs, double expected) throws IOException {
        pods(pod(1, "StatefulSet", 1024, ""));
        start(1);
        node.write(PlainNode.podPath(uid(1)), "memory.stat", "shmem " + tmpfs * MIB + "\n");
        use(1, 610, 150, 0, 150);
        assertEquals(expected, limit(1));
    }

    @ParameterizedTest
    @CsvSource({"124, 0, spec.resources.limits.memory 144Mi, 144", "20, 107, '', NaN"})
    void aPodsOwnLimitRisesBeforeAKillButNotForCache(long anon, long hot, String expected, double series)
            throws IOException {
        pods(pod(1, "StatefulSet", 128, "")
                .replaceFirst(", \"resources\".*\\]", "}], \"resources\": {\"limits\": {\"memory\": \"128Mi\"}}"));
        start(1);
        use(1, 1, anon, hot, anon + hot);
        String container = PlainNode.containerPath(uid(1), id(1));
        node.write(container, "memory.stat", "inactive_file 0\nactive_file " + hot * MIB + "\n");
        ticks(610);
        assertEquals(
                expected,
                Diagnosed.reports(sampler).advice().containers().getFirst().podSettings().stream()
                        .map(each -> each.setting() + " " + each.recommended())
                        .collect(Collectors.joining()));
        assertEquals(
                series,
                RandomAdvice.gauges(sampler).getOrDefault("p1//memory_recommended_limit_bytes", Double.NaN) / MIB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ScaledJob", "CronWorkflow", "Task", "SparkApplication", "AutoscalingRunnerSet"})
    void aWholeRunIsEnough(String kind) throws IOException {
        pods(pod(1, kind, 2048, ""));
        run(1, 60, 200);
        assertEquals(232, limit(1));
        assertEquals(1, Diagnosed.reports(sampler).advice().containers().size());
    }

    @ParameterizedTest
    @CsvSource({"2048, 4096", "4096, NaN"})
    void aKillBeforeTheAgentCountsForTheNextRun(int limit, double expected) throws IOException {
        pods(pod(1, "Job", 2048, "OOMKilled") + pod(2, "Job", limit, ""));
        run(2, 60, 200);
        assertEquals(expected, limit(2));
    }

    @Test
    void theKillOfARunThatIsOlderThanTheAgentCountsForTheRetry() throws IOException {
        pods(pod(1, "Job", 2048, "") + pod(2, "Job", 2048, ""));
        node.add(uid(1), id(1));
        node.write(PlainNode.containerPath(uid(1), id(1)), "memory.max", 2048 * MIB + "\n");
        node.oomKills(uid(1), id(1), 0);
        use(1, 30, 2000, 0, 2000);
        node.oomKills(uid(1), id(1), 1);
        use(1, 5, 2000, 0, 2048);
        end(1);
        start(2);
        use(2, 30, 200, 0, 200);
        assertEquals(4096, limit(2));
        end(2);
        assertEquals(4096, limit(2));
    }

    @Test
    void aFailedRunCountsForTheMaximum() throws IOException {
        pods(pod(1, "Job", 2048, ""));
        run(1, 120, 1800);
        pods(pod(1, "Job", 2048, "Error") + pod(2, "Job", 2048, ""));
        run(2, 60, 200);
        assertEquals(2048, limit(2));
        assertEquals(
                1, Diagnosed.reports(sampler).advice().containers().getFirst().observedMinutes());
    }

    @Test
    void aReplicaThatIsGoneCountsForTheMaximumOnly() throws IOException {
        pods(pod(1, "StatefulSet", 2048, ""));
        run(1, 540, 1800);
        pods("");
        assertEquals(2048, limit(1));
        assertEquals(
                Duration.ZERO,
                Diagnosed.of(sampler).advisor().recommendations().getFirst().observed());
        assertFalse(RandomAdvice.gauges(sampler).containsKey("p1/a/requests.cpu"), "is withheld");
    }

    @ParameterizedTest
    @CsvSource({"StatefulSet, '', 5", "StatefulSet, OOMKilled, 60", "Job, '', 60"})
    void theSeriesOfADeletedPodGo(String kind, String failure, int minutes) throws IOException {
        pods(pod(1, kind, 2048, failure));
        run(1, 60, 200);
        pods("");
        node.clock.advance(Duration.ofMinutes(minutes - 1));
        assertEquals(failure.isEmpty() ? 232 : 4096, limit(1));
        node.clock.advance(Duration.ofMinutes(2));
        assertEquals(Map.of(), RandomAdvice.gauges(sampler));
    }

    @Test
    void theKillOfAChildCounts() throws IOException {
        pods(pod(1, "Job", 2048, "OOMKilled").replace("137", "0"));
        run(1, 60, 200);
        assertEquals(4096, limit(1));
    }

    @ParameterizedTest
    @CsvSource({"oak, 7680, 1", "elm, NaN, 0"})
    void aKillOnAnotherNodeIsNotReportedHere(String nodeName, double expected, int terminations) throws IOException {
        node.clock.setTime(Instant.parse("2026-03-01T10:00:00Z"));
        String killed =
                pod(1, "Job", 5900, "OOMKilled").replace("137", "137, \"finishedAt\": \"2026-03-01T10:00:00Z\"");
        pods(on(nodeName, killed) + on("oak", pod(2, "DaemonSet", 500, "")));
        start(2);
        use(2, 20, 100, 0, 100);
        assertEquals(expected, limit(1));
        assertEquals(terminations, sampler.terminations(Terminations::log).all().size());
    }

    private static String on(String nodeName, String pod) {
        return pod.replace("\"spec\": {", "\"spec\": {\"nodeName\": \"" + nodeName + "\", ");
    }

    @Test
    void otherNodesAddTheKillsOfAJobButNotTheirDaemons() throws IOException {
        pods(on("elm", pod(1, "Job", 7168, "OOMKilled") + pod(2, "DaemonSet", 500, ""))
                + on("oak", pod(3, "Job", 7168, "") + pod(4, "DaemonSet", 500, "")));
        start(4);
        run(3, 5, 100);
        assertEquals(7680, limit(3));
    }

    @Test
    void aRaiseLeavesRoomForDaemonSets() throws IOException {
        pods(pod(1, "Job", 7168, "OOMKilled") + pod(2, "DaemonSet", 500, ""));
        start(2);
        run(1, 5, 100);
        assertEquals(7680, limit(1));
    }

    @Test
    void aLimitInTheEnvironmentIsWithheld() throws IOException {
        pods(pod(1, "Job", 2048, "")
                .replace("[]", "[{\"valueFrom\": {\"resourceFieldRef\": {\"resource\": \"limits.memory\"}}}]"));
        run(1, 60, 200);
        assertEquals(1.0, RandomAdvice.gauges(sampler).get("p1/a/limits.memory"));
    }
}
