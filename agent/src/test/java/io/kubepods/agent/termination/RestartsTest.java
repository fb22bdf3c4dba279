package io.kubepods.agent.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.model.kubelet.ContainerExit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why the kubelet restarts a container, and whether that is trouble. Paths are below pkg/ of Kubernetes 1.37. */
class RestartsTest extends TerminationsNode {
    private static final String RESTART_ALL_ON_88 =
            "restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]";
    private static final String RESET = "lastState: {terminated: {exitCode: 137, reason: RestartingAllContainers}}";
    private static final String SIDECAR_JOB =
            "restartPolicy: Never, initContainers: [{name: fetch}, {name: proxy, restartPolicy: Always}]";

    /** ContainerShouldRestart of api/v1/pod/util.go, since 1.35. */
    @ParameterizedTest
    @CsvSource({
        "Always, Never,     0, ''",
        "Always, OnFailure, 0, ''",
        "Always, Never,     3, error",
        "Never,  Always,    0, exited",
        "Never,  Always,    3, error",
    })
    void aContainersOwnPolicyDecides(String ofPod, String own, int code, String causes) {
        end(
                "",
                "restartPolicy: " + ofPod + ", containers: [{name: main, restartPolicy: " + own + "}]",
                exit(1, code, "Error"));
        assertEquals(causes, causes());
    }

    @Test
    void aMainContainerThatAlwaysRestartsIsNoSidecar() {
        assertFalse(pod(1, "", "containers: [{name: main, restartPolicy: Always}]", "")
                .info()
                .spec()
                .container("main")
                .sidecar());
    }

    /** A Job whose container will run again is not done, so its sidecar should not end. */
    @ParameterizedTest
    @CsvSource({"In, 0, killed", "In, 42, ''", "NotIn, 42, killed", "NotIn, 0, ''"})
    void aRuleCanAskForARestartAfterSuccess(String operator, int listed, String causes) {
        String rule = "{action: Restart, exitCodes: {operator: %s, values: [%d, 300]}}".formatted(operator, listed);
        end(
                "",
                SIDECAR_JOB + ", containers: [{name: main, restartPolicy: Never, restartPolicyRules: [" + rule + "]}]",
                inits(ended("proxy", 7, 137, "Error")) + exit(1, 0, "Completed"));
        assertEquals(causes, causes());
    }

    @ParameterizedTest
    @CsvSource({"0, error", "1, error"})
    void aSidecarMustOutliveASuccessfulInitContainer(int initCode, String causes) {
        end(
                "",
                SIDECAR_JOB,
                inits(ended("fetch", 1, initCode, "Error"), ended("proxy", 7, 2, "Error"))
                        + mains("{name: main, state: {waiting: {reason: PodInitializing}}}"));
        assertEquals(causes, causes());
        assertEquals(initCode == 0 ? "proxy" : "fetch", lastContainer().container());
    }

    @Test
    void aDebuggerDoesNotKeepAJobAlive() {
        end(
                "",
                SIDECAR_JOB,
                "ephemeralContainerStatuses: [" + running("debugger", 8) + "], "
                        + inits(ended("proxy", 7, 143, "Error")) + exit(1, 0, "Completed"));
        assertEquals("", causes());
    }

    /**
     * The three versions that convertToAPIContainerStatuses of kubelet/kubelet_pods.go makes, since 1.36.
     *
     * @param seconds that each version lasts; -1 if the API never shows the exit
     */
    @ParameterizedTest
    @CsvSource({"0, error", "1, error", "20, error", "-1, unknown"})
    void aRestartOfAllContainersIsOneEnd(int seconds, String causes) {
        String spec = "restartPolicy: Never, containers: [{name: main, %s}, {name: peer, %s}]"
                .formatted(RESTART_ALL_ON_88, seconds < 0 ? "image: other" : RESTART_ALL_ON_88);
        String restarting = "conditions: [{type: AllContainersRestarting, status: 'True'}], ";
        String removed = "state: {waiting: {reason: RestartingAllContainers}}, restartCount: 1, " + RESET;
        show("", spec, mains(running("main", 1), running("peer", 2)));
        if (seconds >= 0) {
            pods.put(pod(1, "", spec, restarting + mains(ended("main", 1, 88, "Error"), running("peer", 2))));
            ticks(seconds);
        }
        pods.put(pod(
                1,
                "",
                spec,
                restarting
                        + mains("{name: main, containerID: ID1, " + removed + "}", "{name: peer, " + removed + "}")));
        ticks(seconds);
        end(
                "",
                spec,
                mains(
                        "{name: main, containerID: ID3, state: {running: {}}, " + RESET + "}",
                        "{name: peer, containerID: ID4, state: {running: {}}, " + RESET + "}"));
        assertEquals(causes, causes());
        assertEquals("main", lastContainer().container());
        ContainerExit exit = lastContainer().exit();
        assertEquals(seconds < 0 ? null : 88, exit == null ? null : exit.code());
        assertEquals(1, counted());
    }

    @ParameterizedTest
    @CsvSource({"5, ''", "600, error"})
    void aNewImageExplainsAnyExitButOnlyAtOnce(int seconds, String causes) {
        String spec = ALWAYS + ", containers: [{name: main, image: next}]";
        show("", spec, mains(running("main", 1)));
        ticks(seconds);
        end("", spec, exit(1, 1, "Error"));
        assertEquals(causes, causes());
    }

    /** The kubelet restarts a container only when it has granted the new size (computePodResizeAction). */
    @ParameterizedTest
    @CsvSource({"PodResizePending, killed", "PodResizeInProgress, ''"})
    void aDeferredResizeHidesNoKill(String condition, String causes) {
        String spec = ALWAYS + ", containers: [{name: main, resources: {limits: {memory: 2Gi}},"
                + " resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}]";
        String conditions = "conditions: [{type: %s, status: 'True'}], ";
        show("", spec, conditions.formatted("PodResizePending") + mains(running("main", 1)));
        ticks(300);
        show("", spec, conditions.formatted(condition) + mains(running("main", 1)));
        end("", spec, conditions.formatted(condition) + exit(1, 143, "Error"));
        assertEquals(causes, causes());
    }

    private String sandbox(String status, String since) {
        return dated("conditions: [{type: PodReadyToStartContainers, status: '" + status + "', lastTransitionTime: "
                + since + "}], ");
    }

    /** computePodActions of kubelet/kuberuntime/kuberuntime_manager.go kills all containers if the sandbox has changed. */
    @ParameterizedTest
    @CsvSource({
        "Always, False, NOW-2, 143, stopped",
        "Always, True,  NOW+1,   0, stopped",
        "Never,  False, NOW-2, 143, stopped",
        "Never,  False, NOW,   143, killed",
        "Always, True,  NOW-500, 143, killed",
    })
    void aLostSandboxStopsItsContainers(String policy, String ready, String since, int code, String cause) {
        String spec = "restartPolicy: " + policy + ", containers: [{name: main, livenessProbe: {}}]";
        show("", spec, sandbox("True", "NOW-499") + mains(running("main", 1)));
        end("", spec, sandbox(ready, since) + exit(1, code, "Error"));
        assertEquals(cause, causes());
        assertEquals(cause.equals("stopped") ? "sandbox" : null, lastContainer().stoppedFor());
        assertEquals(cause.equals("stopped"), lastContainer().probes().isEmpty());
    }

    /** startContainer of kubelet/kuberuntime/kuberuntime_container.go. The back-off soon replaces the reason. */
    @ParameterizedTest
    @CsvSource({"PostStartHookError, 143, post_start_hook", "PostStartHookError, 1,", "CrashLoopBackOff, 143,"})
    void aFailedHookIsRemembered(String reason, int code, @Nullable String stoppedFor) {
        String status = dated(mains("{name: main, containerID: ID1, state: {waiting: {reason: %s}},"
                + " lastState: {terminated: {containerID: ID1, exitCode: " + code + ", finishedAt: NOW}}}"));
        show("", ALWAYS, status.formatted(reason));
        end("", ALWAYS, status.formatted("CrashLoopBackOff"));
        assertEquals(stoppedFor, lastContainer().stoppedFor());
    }

    @ParameterizedTest
    @CsvSource({"NOW, stopped", "NOW-9000, exited"})
    void aNewSandboxExplainsAnEndThatNoAgentSaw(String since, String cause) {
        installAgent();
        String main = "{name: main, containerID: ID2, restartCount: 1, state: {running: {startedAt: NOW}},"
                + " lastState: {terminated: {containerID: ID1, exitCode: 0, startedAt: NOW-9000, finishedAt: NOW-60}}}";
        end("", ALWAYS, sandbox("True", since) + mains(main));
        assertEquals(cause, causes());
    }
}
