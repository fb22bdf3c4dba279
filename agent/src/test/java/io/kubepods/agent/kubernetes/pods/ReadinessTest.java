package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.PodsFileScenario;
import io.kubepods.diagnosis.problems.Problem;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** From a pod's status to the rows of the node's report. PAST is long ago, and SOON stands for a time that has just begun. */
class ReadinessTest extends PodsFileScenario {
    private static final String UID = "00000000-0000-4000-8000-000000000001";
    private static final String ID = "c".repeat(64);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PAST | ready: false, state: {running: {startedAt: PAST}} | a: b                    | app not_ready
            SOON | ready: false, state: {running: {startedAt: SOON}} | a: b                    | app
            PAST | ready: false, state: {running: {startedAt: PAST}} | deletionTimestamp: SOON | app
            PAST | state: {waiting: {reason: ImagePullBackOff}}      | a: b                    | app not_running
            PAST | state: {waiting: {reason: ContainerCreating}}     | a: b                    | app not_running
            SOON | state: {waiting: {reason: ContainerCreating}}     | a: b                    | ''
            """)
    void rows(String since, String status, String metadata, String expected) throws IOException {
        node.add(UID, ID);
        boolean runs = status.contains("running");
        if (!runs) {
            node.remove(PlainNode.containerPath(UID, ID));
        }
        String pod = """
                kind: Pod
                metadata: {namespace: shop, name: web, uid: %s, %s}
                spec: {containers: [{name: app}]}
                status:
                  conditions: [{type: Ready, status: 'False', lastTransitionTime: %s}]
                  containerStatuses: [{name: app, containerID: '%s', %s}]
                """.formatted(UID, metadata, since, runs ? "containerd://" + ID : "", status)
                .replace("PAST", "'2001-01-01T00:00:00Z'")
                .replace("SOON", "'2101-01-01T00:00:00Z'");
        list(YAMLMapper.shared().readTree(pod).toString());
        sampler.tick();
        String rows = Diagnosed.reports(sampler).node().containers().stream()
                .flatMap(row -> Stream.concat(
                        Stream.of(row.container()), row.problems().stream().map(Problem::id)))
                .collect(Collectors.joining(" "));
        assertEquals(expected, rows);
    }
}
