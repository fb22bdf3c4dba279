package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Diagnosed;
import io.kubepods.Effort;
import io.kubepods.Seed;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.server.http.Request;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.Routes;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.plugin.check.AgentView;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.Related;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Gives extreme but valid numbers to the fields of a pod. No route of the agent and no check of the plugin may fail. */
class ExtremeNumbersTest extends TerminationsNode {
    private static final Map<String, List<String>> VALUES = Map.of(
            "COUNT", List.of("1", "3", "2147483647"),
            "CODE", List.of("-2147483648", "-1", "0", "1", "137", "143", "2147483647"),
            "SECONDS", List.of("0", "30", "2147483647", "9223372036854775807"),
            "AMOUNT", List.of("'0'", "1n", "1m", "512Mi", "7Ei", "'9223372036854775807'", "'1e30'"),
            "TIME",
                    List.of(
                            "NOW-500",
                            "NOW-5",
                            "NOW",
                            "'1970-01-01T00:00:00Z'",
                            "'0001-01-01T00:00:00Z'",
                            "'9999-12-31T23:59:59Z'"),
            "BOOLEAN", List.of("true", "false"),
            "CONDITION", List.of("'True'", "'False'"),
            "PHASE", List.of("Pending", "Running", "Running", "Failed"),
            "DELETION", List.of("deletionTimestamp", "unused", "unused"));

    private static final String PROBE =
            "{timeoutSeconds: COUNT, periodSeconds: COUNT, initialDelaySeconds: COUNT, failureThreshold: COUNT, successThreshold: COUNT}";
    private static final String AMOUNTS = "{cpu: AMOUNT, memory: AMOUNT, ephemeral-storage: AMOUNT}";
    private static final String POD = """
            metadata: {namespace: shop, name: p1, uid: %3$s, generation: COUNT, creationTimestamp: TIME,
              DELETION: TIME, deletionGracePeriodSeconds: SECONDS}
            spec: {nodeName: oak, restartPolicy: Always, priority: CODE, terminationGracePeriodSeconds: SECONDS, activeDeadlineSeconds: COUNT,
              overhead: %2$s, resources: {requests: %2$s, limits: %2$s},
              volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: AMOUNT}}],
              containers: [{name: main, resources: {requests: %2$s, limits: %2$s}, volumeMounts: [{name: ram}], lifecycle: {postStart: {}},
                resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}], env: [{name: GOMEMLIMIT, value: AMOUNT}],
                restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [CODE]}}],
                livenessProbe: %1$s, startupProbe: %1$s, readinessProbe: %1$s}]}
            status: {phase: PHASE, startTime: TIME, observedGeneration: COUNT, allocatedResources: %2$s,
              conditions: [{type: Ready, status: CONDITION, lastTransitionTime: TIME},
                {type: PodReadyToStartContainers, status: CONDITION, lastTransitionTime: TIME},
                {type: PodResizePending, status: CONDITION, reason: Deferred}],
              containerStatuses: [{name: main, containerID: 'c://%4$s', restartCount: COUNT, ready: BOOLEAN, started: BOOLEAN,
                allocatedResources: %2$s, resources: {requests: %2$s, limits: %2$s}, state: {running: {startedAt: TIME}},
                lastState: {terminated: {containerID: 'c://%5$s', exitCode: CODE, startedAt: TIME, finishedAt: TIME}}}]}
            """;
    private static final String EVENT = """
            {involvedObject: {kind: Pod, name: p1, uid: %s, fieldPath: 'spec.containers{main}'}, source: {component: kubelet, host: oak},
             firstTimestamp: TIME, lastTimestamp: TIME, count: COUNT, reason: %s}""";

    private final Random random = Seed.random(ExtremeNumbersTest.class);

    private JsonNode filled(String yaml) {
        String text = Pattern.compile("\\b(" + String.join("|", VALUES.keySet()) + ")\\b")
                .matcher(yaml)
                .replaceAll(name -> {
                    List<String> values = Objects.requireNonNull(VALUES.get(name.group()));
                    return values.get(random.nextInt(values.size()));
                });
        return YAMLMapper.shared().readTree(dated(text));
    }

    @Test
    void nothingFails() throws Exception {
        for (int round = 0; round < Effort.of(20, 2_000); round++) {
            JsonNode pod = filled(POD.formatted(PROBE, AMOUNTS, uid(1), id(1), id(100 + round)));
            pods.put(ApiPods.read(pod));
            ticks(13);
            for (Route route : new Routes(Diagnosed.of(sampler), "oak", "test", "/metrics")
                    .byPath()
                    .values()) {
                route.answer(new Request("/", Map.of("pod", List.of("shop/p1"), "name", List.of("shop/p1")), ""))
                        .body()
                        .writeTo(OutputStream.nullOutputStream());
            }
            Exposition.text(new NodeMetrics(Diagnosed.of(sampler)));
            assertEquals(0, Diagnosed.of(sampler).failures().count(), pod::toString);

            List<Event> events = Stream.of(
                            "Killing, message: Container main failed liveness probe",
                            "Unhealthy, message: 'Liveness probe failed: connection refused'",
                            "Unhealthy, message: 'Readiness probe failed: i/o timeout'")
                    .map(reason -> Event.of(filled(EVENT.formatted(uid(1), reason))))
                    .toList();
            PodReport report = random.nextBoolean() ? PodSearch.explain(Diagnosed.of(sampler), "shop/p1") : null;
            Diagnosis diagnosis =
                    new PodDiagnosis(pod, Events.of(events), Related.NONE, AgentView.of(report), now()).diagnosis();
            assertFalse(diagnosis.hasFailure(), () -> diagnosis.notChecked() + " for " + pod);
            assertFalse(new ProblemText(100, now(), List.of()).of(diagnosis).isEmpty());
        }
    }
}
