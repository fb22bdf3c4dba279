package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.termination.Termination;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers that end by themselves or by a signal. */
class ExitsTest extends TerminationsNode {
    @ParameterizedTest
    @CsvSource({
        "Always, 137, Error,                  killed,  The kernel counted no OOM kill. Suspicion: A process sent",
        "Always, 143, OOMKilled,              killed,  Its status says OOMKilled",
        "Always, 137, OOMKilled,              oom,     The agent saw no OOM kill",
        "Always,   0, Completed,              exited,  although it should keep running",
        "Never,  139, Error,                  error,   exit code 139 (SIGSEGV)",
        "Never,  128, StartError,             error,   could not start",
        "Always, 137, ContainerStatusUnknown, unknown, does not say how",
    })
    void anExitGetsItsCause(String policy, int code, String reason, String cause, String words) {
        end("", "restartPolicy: " + policy, exit(1, code, reason));
        assertEquals(cause, causes());
        assertHas(words, line());
        assertHas("1 in trouble", top());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 137, 143})
    void aRolloutIsNoTrouble(int code) {
        end(DELETED, "restartPolicy: Always", exit(1, code, "Error"));
        assertEquals("", causes());
    }

    @Test
    void aFinishedJobIsNoTroubleEvenWithASidecarADebuggerAndADrain() {
        String spec = "restartPolicy: Never, initContainers: [{name: proxy, restartPolicy: Always}]";
        String status =
                dated("phase: Succeeded, " + inits(ended("proxy", 7, 137, "Error")) + "ephemeralContainerStatuses: ["
                        + ended("debugger", 8, 130, "Error") + "], " + exit(1, 0, "Completed"));
        end("", spec, status);
        pods.remove(pod(1, DELETED, spec, target("EvictionByEvictionAPI") + status));
        ticks(15);
        assertEquals("", causes());
    }

    @Test
    void aRestartCountsIfTheStatusSkipsTheEnd() {
        end(
                "",
                "",
                "containerStatuses: [{name: main, containerID: 'c://" + id(2)
                        + "', restartCount: 1, state: {running: {}}}]");
        assertEquals("unknown", causes());
        assertEquals(1, counted());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "image: next",
                "resources: {limits: {memory: 2Gi}}, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]"
            })
    void aRestartForAChangedSpecIsNoTrouble(String change) {
        end("", "restartPolicy: Always, containers: [{name: main, " + change + "}]", exit(1, 143, "Error"));
        assertEquals("", causes());
    }

    @Test
    void aFailureCountsIfThePodIsDeletedAtOnce() {
        pods.put(pod(1, "", "", exit(1, 2, "Error")));
        end(DELETED, "", exit(1, 2, "Error"));
        assertEquals("error", causes());
    }

    @Test
    void aFastCrashLoopLosesNothingAndARestartCountsNothingTwice() throws IOException {
        for (int id = 11; id <= 18; id++) {
            pods.put(pod(1, "", "", exit(id, 1, "Error")));
            ticks(1);
        }
        ticks(15);
        List<Termination> before = log().all();
        restartAgent();
        assertEquals(8, counted());
        assertEquals(5, before.size());
        assertEquals(before, log().all());
    }

    @Test
    void throttlingAndAProbeAreFactsAndTheirLinkIsASuspicion() {
        node.write(containerPath(1, 1), "cpu.max", "5000 100000\n");
        for (long i = 0; i < 60; i++) {
            node.write(
                    containerPath(1, 1),
                    "cpu.stat",
                    PlainNode.cpuStat(1 + i * 50_000, i * 10, Math.max(0, i - 20) * 9, i * 900_000));
            ticks(1);
        }
        end("", "containers: [{name: main, livenessProbe: {timeoutSeconds: 2}}]", exit(1, 137, "Error"));
        assertHas("Before: throttled in 90 % of periods by its CPU limit of 50m. Suspicion: It was too slow", line());
        assertHas("probably after a failed liveness probe", top());
    }

    @Test
    void anInfeasibleResizeIsNotPending() {
        pods.put(pod(1, "", "", "conditions: [{type: PodResizePending, status: 'True', reason: Infeasible}]"));
        String text = ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "p1"), ProblemText.MAX_COLUMNS);
        assertHas("A resize is infeasible", text);
        assertFalse(text.contains("until it is done"), text);
    }

    @ParameterizedTest
    @CsvSource({"0.7, waited 70 % of the time for I/O", "0.02, ''"})
    void anEndKeepsTheWaitBeforeItWithoutAnyScrape(double share, String before) throws IOException {
        waitForIo(0, 0);
        restartAgent();
        waitForIo(90, share);
        end("", "", exit(1, 137, "Error"));
        restartAgent();
        assertEquals(
                before,
                TerminationProblems.problem(log().all().getFirst()).before().stream()
                        .map(Problem::title)
                        .collect(Collectors.joining()));
    }

    private void waitForIo(int seconds, double share) {
        for (int i = 0; i <= seconds; i++) {
            String line = " avg10=0.00 avg60=0.00 avg300=0.00 total=" + Math.round(i * share * 1e6) + "\n";
            PlainNode.upwards(containerPath(1, 1))
                    .forEach(at -> node.write(at, "io.pressure", "some" + line + "full" + line));
            node.write(containerPath(1, 1), "cpu.stat", PlainNode.cpuStat(1_000_000 + i * 1_000L, 0, 0, 0));
            ticks(1);
        }
    }

    @Test
    void aSidecarsCrashIsNoTroubleAfterItsJobHasSucceeded() {
        String spec = "restartPolicy: Never, initContainers: [{name: proxy, restartPolicy: Always}]";
        show("", spec, inits(ended("proxy", 7, 1, "Error")) + mains(running("main", 1)));
        ticks(14);
        assertHas("1 in trouble", top());
        end("", spec, "phase: Succeeded, " + inits(ended("proxy", 8, 143, "Error")) + exit(1, 0, "Completed"));
        assertEquals("error", causes());
        assertFalse(top().contains("proxy"), top());
    }

    @ParameterizedTest
    @CsvSource({"Always, DOWN", "OnFailure, OVER"})
    void onlyWorkThatCanCompleteMakesUpForAnEarlierEnd(String policy, TerminationProblems.Since since) {
        String spec = "restartPolicy: " + policy;
        end("", spec, exit(1, 1, "Error"));
        assertEquals(
                since,
                TerminationProblems.since(
                        last(),
                        pod(1, DELETED, spec, "phase: Succeeded, " + exit(2, 0, "Completed")),
                        false,
                        Instant.EPOCH));
    }
}
