package io.kubepods.plugin.check;

import io.kubepods.plugin.objects.Inventory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes outside the failing program: its image, its limit, a sidecar or a ConfigMap. */
class CauseElsewhereTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            anonymous token: 403 Forbidden | []          | Pulling                         | has no imagePullSecrets
            401 Unauthorized               | [{name: a}] | Pulling                         | Check the pull Secret a
            401 Unauthorized               | [{name: a}] | FailedToRetrieveImagePullSecret | A pull Secret is missing
            app:2: not found               | [{name: a}] | FailedToRetrieveImagePullSecret | no such image or tag
            """)
    void aFailedPullGetsOneFix(String message, String secrets, String event, String part) {
        new Scene()
                .set("/spec", "imagePullSecrets: " + secrets)
                .notReadySince(90)
                .status("state: {waiting: {reason: ErrImagePull, message: '" + message + "'}}")
                .event(event, "a", 80, 80, 1)
                .expect("not_started", part);
    }

    @Test
    void theRuntimeNeedsMemoryToo() {
        new Scene()
                .spec("resources: {limits: {memory: 2Mi}}")
                .notReadySince(90)
                .status("state: {waiting: {reason: ContainerCreating}}")
                .event("FailedCreatePodSandBox", "container init was OOM-killed", 80, 5, 6)
                .expect("not_started", "2Mi is too low to start", "Raise limits.memory from 2Mi");
    }

    @Test
    void aCrashLoopWithoutAnExitIsAProblem() {
        new Scene()
                .status("restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}")
                .expect("not_started", "--previous");
    }

    @ParameterizedTest
    @CsvSource({"8443, Fix proxy first", "8080, !Fix proxy first"})
    void aProbeFailsWithItsSidecar(int port, String part) {
        new Scene()
                .set(
                        "/spec",
                        "containers: [{name: app, readinessProbe: {httpGet: {port: " + port
                                + "}}}, {name: proxy, ports: [{containerPort: 8443}]}]")
                .notReadySince(90)
                .set(
                        "/status",
                        "containerStatuses: [{name: app, ready: false, state: {running: {startedAt: @500}}}, {name: proxy, ready: false, state: {waiting: {reason: ErrImagePull}}}]")
                .expect("not_started not_ready", part);
    }

    /** Both containers run again. The sidecar was OOM-killed before the kubelet killed the other one for its probe. */
    private static Scene killedBesideSidecar(String type, int port, String sidecarPorts, String output) {
        String status = """
                {name: %s, containerID: 'c://new%1$s', ready: true, restartCount: 2, state: {running: {startedAt: @50}},
                 lastState: {terminated: {containerID: 'c://old%1$s', startedAt: @400, finishedAt: @%d, exitCode: 137, reason: %s}}}""";
        return new Scene()
                .set("/spec", """
                        containers: [{name: app, ports: [{containerPort: 8080}], readinessProbe: {httpGet: {port: 8080}},
                                      %sProbe: {httpGet: {port: %d}}},
                                     {name: proxy, ports: %s}]""".formatted(type, port, sidecarPorts))
                .set(
                        "/status",
                        "containerStatuses: [%s, %s]"
                                .formatted(
                                        status.formatted("app", 60, "Error"),
                                        status.formatted("proxy", 95, "OOMKilled")))
                .event("Unhealthy", type + " probe failed: " + output, 90, 61, 3)
                .event("Killing", "Container app failed " + type + " probe, will be restarted", 61, 61, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "liveness, 15020, '[{containerPort: 15020}]'",
        "liveness, 15020, []",
        "liveness, 9901, '[{containerPort: 9901}]'",
        "startup, 15020, []"
    })
    void aSidecarThatHasRefusedAProbeIsTheCause(String type, int port, String sidecarPorts) {
        killedBesideSidecar(type, port, sidecarPorts, "connection refused")
                .expect("oom_killed probe_failed", "Fix proxy first", "!probe's port", "!declares only");
    }

    @ParameterizedTest
    @CsvSource({"8080, connection refused", "8081, connection refused", "15020, 'statuscode: 500'"})
    void aSidecarThatRunsAgainIsNotTheCauseOfOtherFailures(int port, String output) {
        killedBesideSidecar("liveness", port, "[{containerPort: 15020}]", output)
                .expect("oom_killed probe_failed", "!Fix proxy", "!the container proxy");
    }

    @Test
    void aProbeOfAHealthySidecarsPortKeepsThatPort() {
        Scene scene = killedBesideSidecar("liveness", 15020, "[{containerPort: 15020}]", "connection refused");
        scene.pod
                .withObject("/status/containerStatuses/1")
                .put("restartCount", 0)
                .remove("lastState");
        scene.expect("probe_failed", "the container proxy", "!probe's port", "!declares only");
    }

    @ParameterizedTest
    @CsvSource({"180, Its ConfigMap settings was edited 2 min before", "30, !ConfigMap", "8000, !ConfigMap"})
    void aConfigMapIsSuspectedIfItWasEditedShortlyBefore(int age, String part) {
        Scene scene = new Scene()
                .spec("envFrom: [{configMapRef: {name: settings}}]")
                .restartedAfter("reason: Error, exitCode: 1");
        scene.inventory.put(
                Inventory.Part.CONFIG_MAPS,
                List.of(Scene.yaml(
                        "metadata: {namespace: shop, name: settings, creationTimestamp: @9000, managedFields: [{time: @"
                                + age + ", fieldsV1: {'f:data': {}}}]}")));
        scene.expect("error", part);
    }
}
