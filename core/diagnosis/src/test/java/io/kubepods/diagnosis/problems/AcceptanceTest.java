package io.kubepods.diagnosis.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.measure.AcceptedThrottling;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptanceTest {
    @ParameterizedTest
    @CsvSource({
        "throttled, throttled, true",
        "throttled, throttled_in_bursts, true",
        "throttled, pod_throttled, true",
        "throttled_in_bursts, throttled, false",
        "not_started, not_running, true",
        "not_running, not_started, true",
        "throttled, oom_killed, false",
        "unschedulable, unschedulable, true",
        "ThrottledTooLong, throttled_in_bursts, true",
        "oom, oom_killed, true",
        "pod_down, error, true",
        "oom-loop, oom_killed, true",
        "OOMKilled, oom_killed, true",
        "PodThrottled, pod_throttled, true",
        "PodThrottled, throttled, false",
        "node_cpu_contention, cpu_hog, true",
        "node_cpu_contention, cpu_contention, false",
        "MemoryNearLimit, pod_memory_near_limit, true",
        "memory_near_limit, pod_memory_near_limit, false",
        "kept-running, kept_running, true"
    })
    void anIdAlsoAcceptsOtherFormsOfTheSameProblem(String accepted, String id, boolean isNote) {
        Problem problem = Problem.titled("a problem").id(id).severity(50).build();
        assertEquals(isNote, Acceptance.apply(problem, List.of(accepted)).isNote());
    }

    @Test
    void theExporterKnowsTheSameNamesOfThrottling() {
        for (String name : Acceptance.MEANINGS.keySet()) {
            AcceptedThrottling accepted = AcceptedThrottling.of(List.of(name));
            assertEquals(Acceptance.isAccepted("throttled", List.of(name)), accepted == AcceptedThrottling.ALL, name);
            assertEquals(
                    Acceptance.isAccepted("pod_throttled", List.of(name)), accepted != AcceptedThrottling.NONE, name);
        }
    }
}
