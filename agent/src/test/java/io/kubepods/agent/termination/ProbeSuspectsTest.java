package io.kubepods.agent.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.Lifecycle;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which probes can have ended a container, by doProbe of pkg/kubelet/prober/worker.go, 1.30 to 1.37. */
class ProbeSuspectsTest extends TerminationsNode {
    private static final String BOTH = "livenessProbe: {}, startupProbe: {periodSeconds: 5, failureThreshold: 3}";

    private String suspects() {
        return lastContainer().probes().stream().map(Lifecycle.Probe::type).collect(Collectors.joining(" "));
    }

    /** @param started the last value in the status of the running container; null if the agent has not seen one */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "livenessProbe: {initialDelaySeconds: 300} |  40 | true  | ''",
                "livenessProbe: {initialDelaySeconds: 300} | 320 | true  | liveness",
                "livenessProbe: {}                         |  15 | true  | ''",
                "livenessProbe: {}                         |  20 |       | liveness",
                "livenessProbe: {failureThreshold: 1}      |   0 | false | liveness",
                "readinessProbe: {}                        | 100 | true  | ''",
                "startupProbe: {}                          |  30 | true  | ''",
                "startupProbe: {}                          | 900 |       | ''",
                BOTH + "|   5 | false | ''",
                BOTH + "|  45 | false | startup",
                BOTH + "|  45 | true  | liveness",
                BOTH + "|  15 |       | startup",
                BOTH + "|  45 |       | startup liveness",
                BOTH + "|  90 |       | liveness startup",
                BOTH + "| 900 | false | liveness",
            })
    void onlyAProbeThatCanHaveFailedIsASuspect(String probes, int age, @Nullable Boolean started, String suspects) {
        String spec = ALWAYS + ", containers: [{name: main, " + probes + "}]";
        show("", spec, mains("{name: main, containerID: ID1, started: " + started + ", state: {running: {}}}"));
        end(
                "",
                spec,
                exit(1, 137, "Error, startedAt: NOW-" + age).replace("{name: main,", "{name: main, started: false,"));
        assertEquals(suspects, suspects());
    }

    @Test
    void aCommandThatNeverRanFailsNoProbe() {
        end("", "containers: [{name: main, " + BOTH + "}]", exit(1, 128, "StartError"));
        assertEquals("", suspects());
    }
}
