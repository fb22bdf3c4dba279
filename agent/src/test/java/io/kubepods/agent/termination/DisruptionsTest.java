package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.Lifecycle;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods that Kubernetes stops as a whole. Paths are below pkg/ of Kubernetes; the statuses are the same in 1.30 and 1.37. */
class DisruptionsTest extends TerminationsNode {
    /** As TerminatePod of kubelet/status/status_manager.go writes it for a container that is already removed. */
    private static final String LOST = mains(
            "{name: main, state: {terminated: {exitCode: 137, reason: ContainerStatusUnknown, finishedAt: null}}}");

    private static final String JOB_WITH_INIT = "restartPolicy: Never, initContainers: [{name: fetch}]";

    private Lifecycle.Disruption disruption() {
        return Objects.requireNonNull(last().disruption());
    }

    /** generateAPIPodStatus of kubelet/kubelet_pods.go keeps the reason only if the phase stays Failed. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                LOW_MEMORY + "                                               | evicted   | Evicted",
                "Pod was preempted by Kubelet to accommodate a critical pod. | preempted | Preempting",
                "Pod was terminated in response to imminent node shutdown.   | stopped   | Terminated",
                "Words of a later kubelet.                                   | stopped   | TerminationByKubelet",
            })
    void theConditionTellsWhyAPodHasSucceeded(String message, String cause, String reason) {
        String status = dated("phase: Succeeded, " + target("TerminationByKubelet, message: '" + message + "'")
                + exit(1, 0, "Completed"));
        end("", ALWAYS, status);
        show(DELETED, ALWAYS, status);
        assertEquals(cause, causes());
        assertEquals(reason, disruption().reason());
        assertEquals(1, counted());
    }

    /** emptyDirLimitEviction of kubelet/eviction/eviction_manager.go passes no condition. */
    @ParameterizedTest
    @CsvSource({"Always, evicted", "OnFailure, ''", "Never, ''"})
    void onlyAStorageLimitLetsAServerSucceedWithoutAReason(String policy, String causes) {
        end("", "restartPolicy: " + policy, "phase: Succeeded, " + exit(1, 0, "Completed"));
        assertEquals(causes, causes());
    }

    @Test
    void aDeletedServerMaySucceed() {
        end(DELETED, ALWAYS, "phase: Succeeded, " + exit(1, 0, "Completed"));
        assertEquals("", causes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{type: DisruptionTarget, status: 'True', reason: TerminationByKubelet, lastTransitionTime: NOW-60} | 60",
                "{type: Ready, lastTransitionTime: NOW-500}, {type: PodReadyToStartContainers, lastTransitionTime: NOW-60} | 60",
                "{type: Other} | 900",
            })
    void anEvictionBeforeTheAgentsStartHasTheTimeOfTheConditions(String conditions, int secondsAgo) {
        Instant expected = now().minusSeconds(secondsAgo);
        node.remove(podPath(1));
        installAgent();
        show("", ALWAYS, EVICTED + ", startTime: NOW-900, conditions: [" + conditions + "], " + LOST);
        assertEquals("evicted", causes());
        assertEquals(expected, last().time());
    }

    /** rejectPod of kubelet/kubelet.go, for a running pod after a restart of the kubelet. The status keeps its old startTime. */
    @Test
    void aRunningPodIsRejectedNowAndNotAtItsStart() {
        Instant rejectedAt = now();
        end(
                "",
                ALWAYS,
                "phase: Failed, reason: NodeAffinity, message: 'Pod was rejected: Predicate failed', startTime: NOW-90000");
        assertEquals("stopped", causes());
        assertEquals(rejectedAt, last().time());
        assertEquals(1, counted());
    }

    /** kubelet/active_deadline.go looks only at startTime, whenever the status is made again. */
    @ParameterizedTest
    @CsvSource({"Succeeded, 0, 600, ''", "Failed, 1, 600, error", "Failed, 143, 100, stopped", "Failed, 0, 100, stopped"
    })
    void aDeadlineStopsOnlyAPodThatStillRan(String phase, int code, int deadline, String causes) {
        end(
                "",
                "restartPolicy: Never, activeDeadlineSeconds: " + deadline,
                "phase: " + phase + ", reason: DeadlineExceeded, startTime: NOW-100, " + exit(1, code, "Error"));
        assertEquals(causes, causes());
    }

    @Test
    void aJobIsPreemptedAfterItsInitContainer() {
        String init = dated(inits(ended("fetch", 1, 0, "Completed")));
        end("", JOB_WITH_INIT, init + mains("{name: main, state: {waiting: {reason: ImagePullBackOff}}}"));
        show(DELETED, JOB_WITH_INIT, "phase: Failed, " + target("PreemptionByScheduler") + init + LOST);
        assertEquals("preempted", causes());
    }

    @ParameterizedTest
    @CsvSource({"OnFailure, drained error", "Never, error"})
    void aJobThatWaitsForItsNextAttemptHasNotFinished(String policy, String causes) {
        String status = dated(exit(1, 1, "Error"));
        end("", "restartPolicy: " + policy, status);
        show(DELETED, "restartPolicy: " + policy, target("EvictionByEvictionAPI") + status);
        assertEquals(causes, causes());
    }

    @ParameterizedTest
    @CsvSource({
        "EvictionByEvictionAPI, drained, 0",
        "PreemptionByScheduler, preempted, 1",
        "DeletionByTaintManager, stopped, 1"
    })
    void aDisruptionExplainsTheExitCode(String reason, String cause, int inTrouble) {
        end(DELETED, "restartPolicy: Always", target(reason) + exit(1, 137, "Error"));
        assertEquals(cause, causes());
        assertEquals(1, counted());
        assertHas(inTrouble + " in trouble", top());
    }
}
