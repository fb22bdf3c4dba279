package io.kubepods.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.check.Scene;
import io.kubepods.plugin.fetch.ObjectSource;
import io.kubepods.plugin.fetch.RolloutCollector;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate in simulated time. Each test gives the cluster's objects for any second; @-30 is the second 30. */
@Tag("long")
class RolloutWatcherTest {
    private static final String PROBED = "readinessProbe: {}";

    private int second;

    private static String workload(String kind, String spec, int nodes) {
        return "{kind: %s, metadata: {namespace: shop, name: web}, spec: {template: {spec: {hostname: v2}}, %s}, status: {desiredNumberScheduled: %d}},"
                .formatted(kind, spec, nodes);
    }

    private static String revision(int number) {
        return """
                {kind: ReplicaSet, metadata: {name: web-%d, annotations: {deployment.kubernetes.io/revision: %<d},
                  ownerReferences: [{kind: Deployment, name: web, controller: true}]}, spec: {template: {spec: {hostname: v%<d}}}},
                """.formatted(number);
    }

    private static String pod(String app, int revision, String container, int readyAt, String status) {
        return """
                {kind: Pod, metadata: {namespace: shop, name: %1$s-%4$d, uid: u, creationTimestamp: @0, labels: {pod-template-hash: '%2$d'},
                  ownerReferences: [{kind: ReplicaSet, name: %1$s-%2$d, controller: true}]}, spec: {nodeName: oak, containers: [{name: app, %3$s}]},
                  status: {phase: Running, conditions: [{type: Ready, status: '%6$s', lastTransitionTime: @-%4$d}], containerStatuses: [{name: app, %5$s}]}},
                """.formatted(
                        app, revision, container, readyAt, status, status.contains("ready: true") ? "True" : "False");
    }

    private static String running(int startedAt) {
        return "ready: true, state: {running: {startedAt: @-" + startedAt + "}}";
    }

    private static String crashed(int at) {
        return "restartCount: 3, state: {waiting: {}}, lastState: {terminated: {containerID: 'c://a', exitCode: 1, startedAt: @-%d, finishedAt: @-%<d}}"
                .formatted(at);
    }

    /** @param objects "" while the API server is away */
    private Gate.State await(Supplier<String> objects) throws IOException, InterruptedException {
        ObjectSource cluster = (resource, _, _, _, items) -> {
            if (objects.get().isEmpty()) {
                throw new IOException("Connection refused.");
            }
            Scene.yaml("[" + objects.get() + "]")
                    .valueStream()
                    .filter(each ->
                            resource.endsWith(each.path("kind").asString().toLowerCase(Locale.ROOT) + "s"))
                    .forEach(items);
        };
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return new RolloutWatcher(
                        new RolloutCollector(cluster, () -> Scene.NOW.plusSeconds(second)),
                        new Terminal(nowhere, nowhere, false, Map.of()),
                        millis -> second += (int) (millis / 1_000))
                .await(Target.parse("web", "shop"), Duration.ofMinutes(6))
                .state();
    }

    @Test
    void recreateWaitsForTheOldPod() throws Exception {
        assertEquals(
                Gate.State.PASSED,
                await(() -> workload("Deployment", "strategy: {type: Recreate}", 0)
                        + revision(1)
                        + (second < 20 ? "" : revision(2) + pod("web", 2, PROBED, 20, running(20)))));
    }

    @ParameterizedTest
    @CsvSource({"2, PASSED", "1, WAITING"})
    void aPausedDeploymentPassesIfNothingIsLeftToRollOut(int revision, Gate.State expected) throws Exception {
        assertEquals(
                expected,
                await(() -> workload("Deployment", "paused: true", 0)
                        + revision(revision)
                        + pod("web", revision, PROBED, 0, running(0))));
    }

    @Test
    void aPausedDeploymentMayBeResumed() throws Exception {
        assertEquals(
                Gate.State.PASSED,
                await(() -> workload("Deployment", "paused: " + (second < 20), 0)
                        + revision(1)
                        + (second < 20 ? "" : revision(2) + pod("web", 2, PROBED, 20, running(20)))));
    }

    @Test
    void theApiServerMayBeAway() throws Exception {
        assertEquals(
                Gate.State.PASSED,
                await(() -> second > 5 && second < 95
                        ? ""
                        : workload("Deployment", "", 0) + revision(2) + pod("web", 2, PROBED, 0, running(0))));
    }

    @ParameterizedTest
    @CsvSource({
        "2, true, 200, PASSED",
        "2, true, 999, FAILED",
        "2, false, 200, FAILED",
        "1, false, 200, PASSED",
        "1, false, 999, FAILED"
    })
    void anApplicationMayCrashUntilItsDatabaseIsReady(
            int revision, boolean hasDatabase, int readyAt, Gate.State expected) throws Exception {
        Supplier<String> database =
                () -> pod("db", 9, PROBED, 130, second < 130 ? "state: {waiting: {}}" : running(100));
        assertEquals(
                expected,
                await(() -> workload("Deployment", "", 0)
                        + revision(revision)
                        + (hasDatabase ? database.get() : "")
                        + pod(
                                "web",
                                revision,
                                PROBED,
                                readyAt,
                                second < readyAt ? crashed(second / 100 * 100) : running(readyAt))));
    }

    @Test
    void aDaemonSetMayGainNodes() throws Exception {
        String revision =
                "{kind: ControllerRevision, revision: 2, metadata: {name: web-2, ownerReferences: [{kind: DaemonSet, name: web, controller: true}]}},";
        assertEquals(
                Gate.State.PASSED,
                await(() -> workload("DaemonSet", "", 1 + second / 40)
                        + revision
                        + IntStream.rangeClosed(0, second / 40)
                                .mapToObj(node -> pod("web", 2, "", 40 * node, running(40 * node))
                                        .replace("ReplicaSet, name: web-2", "DaemonSet, name: web"))
                                .collect(Collectors.joining())));
    }

    /** After many failures of the startup probe, the kubelet drops the Events of the liveness probe. */
    @ParameterizedTest
    @CsvSource({"Liveness, 1", "Startup, 25"})
    void theLivenessProbeBeginsAfterTheStartupProbe(String probe, int count) throws Exception {
        String event =
                "{kind: Event, involvedObject: {uid: u, fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: '%s probe failed: 404', count: %d, firstTimestamp: @-80},"
                        .formatted(probe, count);
        second = 70;
        assertEquals(
                Gate.State.FAILED,
                await(() -> workload("Deployment", "", 0)
                        + revision(2)
                        + (second < 80 ? "" : event)
                        + pod(
                                "web",
                                2,
                                "startupProbe: {}, livenessProbe: {}",
                                70,
                                second < 105 ? running(0) : crashed(105))));
    }
}
