package io.kubepods.plugin.check.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.check.Scene;
import io.kubepods.plugin.command.FixCommands;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The cases that the exam's wave rollouts lacks. */
class RolloutTest {
    private static final String RUNS = "ready: true, state: {running: {startedAt: @500}}";
    private static final String DOWN = "restartCount: 4, state: {waiting: {}}";
    private static final Problem CRASH = Problem.titled("failed")
            .id("error")
            .severity(80)
            .container("app", "a")
            .time(Scene.NOW)
            .build();

    private static ApiPod pod(int revision, String status, Event... events) {
        JsonNode json = Scene.yaml("""
                metadata: {namespace: shop, name: web-%1$d, uid: u, creationTimestamp: @600, labels: {pod-template-hash: '%1$d'}}
                spec: {nodeName: oak, containers: [{name: app, livenessProbe: {}}], volumes: [{persistentVolumeClaim: {claimName: data}}]}
                status: {phase: Pending, conditions: [{type: Ready, status: '%2$s', lastTransitionTime: @100}], containerStatuses: [{name: app, %3$s}]}
                """.formatted(revision, status.contains("ready: true") ? "True" : "False", status));
        return ApiPod.of(json, Events.of(List.of(events)), Scene.NOW).orElseThrow();
    }

    private static Rollout rollout(int age, String newest, ApiPod... pods) {
        List<Revision> revisions = Stream.of(3, 2, 1)
                .map(number -> new Revision(
                        number,
                        "web-" + number,
                        Scene.yaml(number == 3 ? newest : "spec: {}"),
                        Scene.NOW.minusSeconds(age)))
                .toList();
        return new Rollout(
                new Controller("Deployment", Scene.yaml("metadata: {namespace: shop, name: web}")),
                revisions,
                List.of(pods));
    }

    private static Optional<List<String>> commands(Rollout rollout) {
        return RolloutVerdict.of(rollout, pod -> pod.isReady() ? List.of() : List.of(CRASH), Scene.NOW)
                .map(verdict ->
                        FixCommands.forActions(verdict.addTo(CRASH, "web-3")).commands());
    }

    private static Event event(String reason, String message, int age) {
        return Event.of(Scene.yaml(
                "{involvedObject: {uid: u, fieldPath: 'spec.containers{app}'}, reason: %s, message: %s, firstTimestamp: @%d}"
                        .formatted(reason, message, age)));
    }

    @Test
    void theUndoSkipsARevisionThatFailsToo() {
        assertEquals(
                Optional.of(List.of("kubectl rollout undo deploy/web -n shop --to-revision=1")),
                commands(rollout(60, "spec: {hostNetwork: true}", pod(1, RUNS), pod(2, DOWN), pod(3, DOWN))));
    }

    @Test
    void anOldRolloutOrAMereRestartIsNotUndone() {
        assertEquals(Optional.empty(), commands(rollout(900_000, "spec: {hostNetwork: true}", pod(3, DOWN))));
        assertEquals(
                Optional.of(List.of()),
                commands(rollout(
                        60,
                        "metadata: {annotations: {kubectl.kubernetes.io/restartedAt: now}}",
                        pod(2, RUNS),
                        pod(3, DOWN))));
    }

    @Test
    void changesHaveNoValueThatCanBeASecret() {
        String template = """
                metadata: {annotations: {token: sX}}
                spec:
                  volumes: [{name: keys, secret: {secretName: sX}}]
                  containers:
                  - {name: proxy, image: 'proxy:X'}
                  - name: app
                    args: [sX]
                    env: [{name: PASSWORD, value: sX}, {name: SAME, value: a}]
                    resources: {limits: {memory: XGi}}
                    livenessProbe: {exec: {command: [sX]}, timeoutSeconds: X}
                    readinessProbe: {httpGet: {path: /sX, httpHeaders: [{value: sX}]}}
                """;
        assertEquals(
                "args; PASSWORD; limits.memory 1Gi → 2Gi; livenessProbe.exec; livenessProbe.timeoutSeconds 1 → 2; readinessProbe.httpGet.path; "
                        + "readinessProbe.httpGet.httpHeaders; container proxy: image proxy:1 → proxy:2; volume keys; annotation token",
                String.join(
                        "; ",
                        TemplateChanges.between(
                                Scene.yaml(template.replace('X', '1')),
                                Scene.yaml(template.replace('X', '2')),
                                "app")));
    }

    /** The last run took 40 s. */
    @ParameterizedTest
    @CsvSource({
        "1, running, true, 60, WAITING",
        "1, running, true, 90, PASSED",
        "1, running, false, 300, WAITING",
        "1, waiting, false, 10, WAITING",
        "2, running, false, 50, FAILED",
        "2, running, true, 90, PASSED",
        "2, running, false, 90, WAITING",
        "2, waiting, false, 1, FAILED",
        "9, running, false, 90000, WAITING"
    })
    void theGateAfterCrashes(int restarts, String state, boolean isReady, int age, Gate.State expected) {
        ApiPod pod = pod(
                3,
                "restartCount: %d, ready: %s, state: {%s: {startedAt: @%d}}, lastState: {terminated: {containerID: 'containerd://a', exitCode: 1, startedAt: @%d, finishedAt: @%d}}"
                        .formatted(restarts, isReady, state, age, age + 40, age));
        assertEquals(
                expected,
                Gate.of(Snapshot.of(rollout(60, "{}", pod), List.of(), Scene.NOW))
                        .state());
    }

    @ParameterizedTest
    @CsvSource({"90, FAILED", "70, WAITING"})
    void theGateWaitsForAPullThatStillRuns(int pullAge, Gate.State expected) {
        ApiPod pod = pod(
                3,
                "state: {waiting: {reason: ImagePullBackOff}}",
                event("Failed", "timeout", 80),
                event("Pulling", "image", pullAge));
        assertEquals(
                expected,
                Gate.of(Snapshot.of(rollout(60, "{}", pod), List.of(), Scene.NOW))
                        .state());
    }

    @ParameterizedTest
    @CsvSource({"web-2, true", "backup, false"})
    void aVolumeOnAnotherNodeIsADeadlockIfTheOldPodHasIt(String holder, boolean isDeadlock) {
        ApiPod waiting = pod(
                3,
                "state: {waiting: {}}",
                event(
                        "FailedAttachVolume",
                        "Multi-Attach error for volume a Volume is already used by pod(s) " + holder,
                        60));
        assertEquals(
                isDeadlock,
                VolumeDeadlock.of(rollout(60, "{}", pod(2, RUNS), waiting), waiting)
                        .isPresent());
    }

    @Test
    void theCrashOfAnEarlierPodDoesNotUndoAnUndo() {
        Problem earlier = CRASH.toBuilder().time(Scene.NOW.minusSeconds(700)).build();
        assertEquals(
                Optional.empty(),
                RolloutVerdict.of(rollout(60, "{}", pod(3, "state: {waiting: {}}")), _ -> List.of(earlier), Scene.NOW));
    }

    @ParameterizedTest
    @CsvSource({"5, WAITING", "400, PASSED"})
    void theGateWaitsWhileTheLivenessProbeFails(int age, Gate.State expected) {
        ApiPod pod = pod(3, RUNS, event("Unhealthy", "'Liveness probe failed: 404'", age));
        assertEquals(
                expected,
                Gate.of(Snapshot.of(rollout(60, "{}", pod), List.of(), Scene.NOW))
                        .state());
    }

    @Test
    void aRevisionThatHasWorkedForHoursIsNotBlamed() {
        ApiPod pod = pod(3, DOWN);
        pod.json()
                .withObject("/metadata")
                .put("creationTimestamp", Scene.NOW.minusSeconds(72_000).toString());
        assertEquals(Optional.empty(), commands(rollout(72_000, "spec: {hostNetwork: true}", pod)));
    }

    @Test
    void aRollbackIsNotUndone() {
        Rollout plain = rollout(60, "spec: {hostNetwork: true}", pod(3, DOWN));
        Revision left = new Revision(2, "web-2", Scene.yaml("spec: {}"), Scene.NOW.minusSeconds(30));
        assertEquals(Optional.of(1), commands(plain).map(List::size));
        assertEquals(
                Optional.of(List.of()),
                commands(new Rollout(plain.workload(), List.of(plain.revisions().getFirst(), left), plain.pods())));
    }

    @Test
    void aPodThatHasRecoveredIsNoReasonToGoBack() {
        assertEquals(
                Optional.empty(), RolloutVerdict.of(rollout(60, "{}", pod(3, RUNS)), _ -> List.of(CRASH), Scene.NOW));
    }
}
