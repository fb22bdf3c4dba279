package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new agent judges a termination like the previous one. */
class AgentRestartsTest extends TerminationsNode {
    private static final String RESTARTS_FOR_MEMORY =
            "resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]";

    private static String spec(String change, int version) {
        String limit = "resources: {limits: {memory: " + version + "Gi}}";
        return ALWAYS
                + switch (change) {
                    case "image" -> ", containers: [{name: main, image: 'app:" + version + "'}]";
                    case "limit" -> ", containers: [{name: main, " + limit + ", " + RESTARTS_FOR_MEMORY + "}]";
                    case "pod's limit" -> ", " + limit + ", containers: [{name: main, " + RESTARTS_FOR_MEMORY + "}]";
                    case "pod's limit above its own" ->
                        ", " + limit + ", containers: [{name: main, resources: {limits: {memory: 1Gi}}, "
                                + RESTARTS_FOR_MEMORY + "}]";
                    default -> throw new IllegalArgumentException(change);
                };
    }

    private void runFirstVersion(String change) {
        show("", spec(change, 1), mains(running("main", 1)));
        ticks(300);
    }

    private String restartedAfter(int code) {
        return dated(mains("{name: main, containerID: ID2, restartCount: 1, state: {running: {startedAt: NOW}},"
                + " lastState: {terminated: {containerID: ID1, exitCode: " + code + ", finishedAt: NOW}}}"));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"image, 0", "image, 143", "limit, 0", "limit, 143", "pod's limit, 143"})
    void aPlannedRestartStaysPlanned(String change, int code) throws IOException {
        runFirstVersion(change);
        end("", spec(change, 2), restartedAfter(code));
        assertEquals("", causes());
        restartAgent();
        restartAgent();
        assertEquals("", causes());
        assertEquals(0, counted());
    }

    @Test
    void theLimitOfAPodDoesNotRestartAContainerThatHasItsOwn() {
        runFirstVersion("pod's limit above its own");
        end("", spec("pod's limit above its own", 2), restartedAfter(143));
        assertEquals("killed", causes());
    }

    @ParameterizedTest
    @CsvSource({"2, ''", "1, killed"})
    void theSpecMayChangeWhileNoAgentRuns(int version, String causes) throws IOException {
        runFirstVersion("image");
        node.remove(containerPath(1, 1));
        pods.put(pod(1, "", spec("image", version), restartedAfter(143)));
        restartAgent();
        assertEquals(causes, causes());
    }

    /** Without a state file, only the pod's generation shows that the restart may have been planned. */
    @ParameterizedTest
    @CsvSource({"2, 143, ''", "2, 0, ''", "2, 1, error", "1, 143, killed"})
    void aFirstAgentDoesNotBlameAnEditedPod(int generation, int code, String causes) {
        installAgent();
        end("generation: " + generation, spec("image", 2), restartedAfter(code));
        assertEquals(causes, causes());
    }

    @Test
    void aKillThatAFirstAgentWatchesCountsInAnEditedPod() {
        installAgent();
        show("generation: 2", spec("image", 2), mains(running("main", 1)));
        ticks(30);
        end("generation: 2", spec("image", 2), restartedAfter(137));
        assertEquals("killed", causes());
    }

    @Test
    void aNewImageDoesNotHideAnOldCrash() throws IOException {
        runFirstVersion("image");
        agent.stop();
        pods.put(pod(1, "", spec("image", 2), restartedAfter(1)));
        node.clock.advanceSeconds(350);
        startAgent();
        ticks(15);
        assertEquals("error", causes());
    }

    @Test
    void damageInTheInstancesCostsNoRecord() throws IOException {
        end("", ALWAYS, restartedAfter(1));
        agent.stop();
        pods.put(pod(1, "", ALWAYS, mains(running("main", 2))));
        Files.writeString(stateFile, Files.readString(stateFile).replace("resizeWaits", "damaged"));
        startAgent();
        assertEquals(1, counted());
    }

    /** The kubelet removes a dead container from the status soon after the next one has started. */
    @Test
    void anExitThatOnlyThePreviousAgentHasSeenIsRecorded() throws IOException {
        show("", ALWAYS, exit(1, 3, "Error"));
        pods.put(pod(1, "", ALWAYS, mains(running("main", 2))));
        restartAgent();
        assertEquals("error", causes());
        assertEquals(1, counted());
    }
}
