package io.kubepods.plugin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.Reported;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Controller;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodDiagnosisTest {
    private static final String THROTTLED = reporting(Reported.throttled("app"));

    private static String reporting(Problem.Builder problem) {
        return "problems: [" + Reported.json(problem) + "]";
    }

    private static Scene waiting(int age, String state) {
        return new Scene()
                .notReadySince(age)
                .set("/status", "phase: Pending")
                .status("state: {waiting: {" + state + "}}");
    }

    private static Scene unready(int age, String probes) {
        return new Scene()
                .spec(probes)
                .notReadySince(age + 1)
                .status("ready: false, started: true, state: {running: {startedAt: @" + age + "}}");
    }

    @Test
    void aPodIsNotReadyOnlyAfterItsProbesAllowance() {
        String failure = "Readiness probe failed: HTTP probe failed with statuscode: 503";
        unready(90, "readinessProbe: {}")
                .event("Unhealthy", failure, 89, 2, 9)
                .expect("not_ready", "not ready for 1 min", "503", "!warning");
        unready(20, "readinessProbe: {}").event("Unhealthy", failure, 19, 2, 2).expect("", "starting for 20 s");
        unready(90, "readinessProbe: {initialDelaySeconds: 120}").expect("");
        unready(90, "startupProbe: {failureThreshold: 30}")
                .status("ready: false, started: false, state: {running: {startedAt: @90}}")
                .expect("");
        unready(90, "startupProbe: {failureThreshold: 30}, readinessProbe: {}")
                .event("Unhealthy", failure, 80, 2, 8)
                .expect("not_ready");
    }

    @Test
    void aPodThatWasReadyIsNotStarting() {
        unready(20, "readinessProbe: {initialDelaySeconds: 5}")
                .notReadySince(3)
                .expect("not_ready", "for 3 s", "may have expired");
    }

    @Test
    void aContainerThatTheKubeletHasJustRestartedIsStarting() {
        unready(5, "readinessProbe: {}").notReadySince(4).expect("", "starting");
    }

    @Test
    void theOwnerCanAcceptWhatOnlyThePluginFinds() {
        unready(90, "readinessProbe: {}")
                .set("/metadata", "annotations: {kubepods-exporter/accept: 'not_ready,throtled'}")
                .expect(
                        "",
                        "Note: Container app: not ready",
                        "accepts this",
                        "whether throtled is accepted",
                        "!whether not_ready");
    }

    @ParameterizedTest
    @CsvSource({
        "kubepods-exporter/accepts, accept",
        "kubepods.io/accept, accept",
        "kubpods-exporter/accept, accept",
        "kubepods-exporter/Delay_Treshold, delay-threshold"
    })
    void aMisspeltAnnotationIsNamed(String key, String meant) {
        unready(5, "readinessProbe: {}")
                .set("/metadata", "annotations: {" + key + ": x, example.com/accept: x, kubepods-exporter/sized: x}")
                .expect(
                        "",
                        key + " has no effect, because the correct key is kubepods-exporter/" + meant,
                        "!example.com",
                        "!sized");
    }

    @ParameterizedTest
    @CsvSource({
        "'{}', Put kubepods-exporter/accept into its pod template",
        "'{kubepods-exporter/accept: throttled}', !has no effect"
    })
    void anAnnotationOfTheWorkloadIsNamedUnlessThePodHasItToo(String ofPod, String part) {
        Scene scene = unready(5, "readinessProbe: {}")
                .set(
                        "/metadata",
                        "annotations: " + ofPod
                                + ", ownerReferences: [{kind: ReplicaSet, name: web, uid: w, controller: true}]");
        scene.owners.add(new Controller(
                "ReplicaSet",
                Scene.yaml("metadata: {name: web, uid: w, annotations: {kubepods-exporter/accept: throttled}}")));
        scene.expect("", part);
    }

    @ParameterizedTest
    @CsvSource({"Complete, ''", "Failed, error"})
    void aFailedAttemptIsOverIfItsJobHasSucceeded(String condition, String id) {
        Scene scene = new Scene()
                .set("/metadata", "ownerReferences: [{kind: Job, name: j, uid: v, controller: true}]")
                .set("/spec", "restartPolicy: Never")
                .set("/status", "phase: Failed")
                .status(
                        "state: {terminated: {containerID: 'containerd://new', startedAt: @100, finishedAt: @60, exitCode: 1}}");
        scene.owners.add(new Controller(
                "Job",
                Scene.yaml("{metadata: {name: j, uid: v}, status: {conditions: [{type: " + condition
                        + ", status: 'True'}]}}")));
        scene.expect(id, "exit code 1");
    }

    @Test
    void anAcceptedEndDoesNotHideAPodThatIsDown() {
        new Scene()
                .notReadySince(60)
                .set("/metadata", "annotations: {kubepods-exporter/accept: error}")
                .status(
                        "state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {containerID: 'containerd://new', startedAt: @100, finishedAt: @60, exitCode: 1}}")
                .expect("not_started", "Earlier, container app: failed with exit code 1");
    }

    @Test
    void aFailedPodIsNeverFine() {
        new Scene().set("/status", "phase: Failed").expect("ended");
    }

    @Test
    void aReadinessProbeThatTimesOutGetsTheFixOfTheSlowness() {
        Scene scene = unready(90, "readinessProbe: {}")
                .agent(THROTTLED)
                .event("Unhealthy", "Readiness probe failed: dial tcp: i/o timeout", 80, 2, 8);
        scene.expect("throttled not_ready", "Raise its limits.cpu. A higher timeoutSeconds");
    }

    @Test
    void aHigherTimeoutDoesNotHelpAReadinessProbeThatIsRefused() {
        unready(90, "readinessProbe: {}")
                .agent(THROTTLED)
                .event("Unhealthy", "Readiness probe failed: dial tcp: connection refused", 80, 2, 8)
                .expect("throttled not_ready", "Raise its limits.cpu.", "!timeoutSeconds", "!startupProbe");
    }

    @Test
    void driftDoesNotMakeAProbeTimeOut() {
        unready(90, "readinessProbe: {}")
                .agent(reporting(Reported.throttled("app").id("drift")))
                .event("Unhealthy", "Readiness probe failed: dial tcp: i/o timeout", 80, 2, 8)
                .expect("drift not_ready", "Find out why the program answers late", "!also helps");
    }

    @Test
    void aCheckWithABugChangesNothing() {
        List<Problem> problems = new ArrayList<>(List.of(Problem.titled("slow").build()));
        Set<String> notChecked = new HashSet<>();
        PodDiagnosis.step("Startup", problems, notChecked, copy -> {
            copy.clear();
            throw new IllegalStateException();
        });
        assertEquals(1, problems.size());
        assertEquals(Set.of("Startup (please report this bug: IllegalStateException)"), notChecked);
    }

    @Test
    void aReadinessGateHasTimeToOpen() {
        String conditions =
                "conditions: [{type: Ready, status: 'False', reason: ReadinessGatesNotReady, message: no lb, lastTransitionTime: @%d},"
                        + " {type: ContainersReady, status: 'True'}]";
        new Scene().set("/status", conditions.formatted(300)).expect("not_ready", "readiness gate", "no lb");
        new Scene().set("/status", conditions.formatted(10)).expect("");
    }

    @Test
    void aContainerThatCannotStartHasKubernetesWords() {
        waiting(5, "reason: CreateContainerConfigError, message: secret not found")
                .event("Failed", "Error: secret not found", 5, 5, 1)
                .expect("not_started", "secret not found", "!Event Failed");
        waiting(60, "reason: ImagePullBackOff, message: Back-off pulling image")
                .event("Failed", "Failed to pull image \"a\": denied", 59, 30, 2)
                .event("Failed", "Error: ImagePullBackOff", 58, 3, 4)
                .expect("not_started", "denied");
    }

    @Test
    void aWarningDuringTheSetupCountsUntilThereIsProgress() {
        Scene scene =
                waiting(60, "reason: ContainerCreating").event("FailedMount", "secret \"tls\" not found", 59, 20, 6);
        scene.expect("not_started", "secret \"tls\" not found");
        scene.event("Pulling", "Pulling image", 10, 10, 1).expect("", "Pulling image", "!tls");
        scene.notReadySince(400).expect("not_started", "Pulling image", "!tls");
        waiting(2, "reason: ContainerCreating")
                .event("FailedCreatePodSandBox", "no address", 1, 1, 1)
                .expect("");
    }

    @Test
    void aSandboxThatRuncRefusesShowsThatTheCgroupDriversDiffer() {
        String message =
                "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task:"
                        + " OCI runtime create failed: runc create failed: expected cgroupsPath to be of format \"slice:prefix:name\" for systemd cgroups";
        waiting(600, "reason: ContainerCreating")
                .event("FailedCreatePodSandBox", message, 500, 5, 30)
                .expect("not_started", "cgroup drivers", "cgroupDriver: systemd");
    }

    @Test
    void anAgentsEventIsQuotedOnlyIfTheAgentNoLongerKnowsItsVerdict() {
        Scene scene = new Scene()
                .status("ready: true, state: {running: {startedAt: @500}}")
                .event("source: {component: kubepods-exporter, host: oak}, type: Warning, reason: OOMKill,"
                        + " message: Look for a leak., firstTimestamp: @60");
        scene.expect("", "earlier verdict of the agent", "Look for a leak.", "!warning");
        scene.agent("").expect("", "Look for a leak.");
        scene.agent("ooms: [{time: @60, cause: container_limit, sentence: x}]").expect("", "!leak", "!OOMKill");
    }

    @Test
    void anInitContainerIsNamedInsteadOfThoseThatWaitForIt() {
        Scene scene = waiting(600, "reason: PodInitializing").set("/spec", "initContainers: [{name: migrate}]");
        scene.set("/status", "initContainerStatuses: [{name: migrate, state: {running: {startedAt: @500}}}]")
                .expect("not_started", "migrate", "8 min");
        scene.set("/status", "initContainerStatuses: [{name: migrate, state: {running: {startedAt: @200}}}]")
                .expect("", "still at work", "!No problem");
        scene.set("/status", "initContainerStatuses: [{name: migrate, state: {running: {startedAt: @10}}}]")
                .expect("");
        scene.set(
                        "/status",
                        "initContainerStatuses: [{name: migrate, state: {terminated: {exitCode: 0, finishedAt: @2}}}]")
                .expect("");
    }

    @Test
    void aPodWithoutANodeSaysWhy() {
        Scene scene =
                new Scene().set("/spec", "nodeName: '', schedulerName: batch").set("/status", "phase: Pending");
        scene.expect("unschedulable", "the scheduler batch");
        scene.set("/metadata", "creationTimestamp: @1").expect("");
        scene.set(
                        "/status",
                        "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: Insufficient cpu}]")
                .expect("unschedulable", "Insufficient cpu");
        scene.spec("ports: [{hostPort: 7011}]").expect("unschedulable", "the host port 7011", "!maxSurge");
        scene.set("/spec", "nodeSelector: {disk: ssd}, volumes: [{persistentVolumeClaim: {claimName: data}}]")
                .expect("unschedulable", "disk=ssd", "the claim data");
        scene.set("/spec", "schedulingGates: [{name: example.com/budget}]")
                .expect("unschedulable", "example.com/budget");
    }

    @Test
    void warningsThatAreOverAreLeftOut() {
        Scene scene = new Scene()
                .set("/status", "conditions: [{type: Ready, status: 'True', lastTransitionTime: @400}]")
                .status("ready: true, state: {running: {startedAt: @410}}")
                .event("FailedScheduling", "no room", 600, 500, 3)
                .event("FailedMount", "no cache", 450, 450, 1)
                .event("Unhealthy", "Readiness probe failed: refused", 409, 405, 2);
        scene.expect("", "!Note");
        scene.event("Unhealthy", "Liveness probe failed: 500", 100, 50, 2).expect("", "Liveness probe failed: 500");
    }

    @Test
    void aCompletedPodNeedsNoAgent() {
        new Scene()
                .set("/spec", "restartPolicy: Never")
                .set("/status", "phase: Succeeded")
                .status("state: {terminated: {containerID: 'containerd://new', exitCode: 0, finishedAt: @120}}")
                .expect("", "Completed 2 min ago", "!Not checked");
    }

    @Test
    void aDeletionIsStuckAfterItsGracePeriod() {
        Scene scene = unready(500, "readinessProbe: {}");
        scene.set(
                        "/metadata",
                        "deletionTimestamp: @-100, deletionGracePeriodSeconds: 300, finalizers: [example.com/backup]")
                .expect("");
        scene.set("/metadata", "deletionTimestamp: @100").expect("stuck_terminating", "example.com/backup");
    }

    @Test
    void aLostNodeExplainsThePod() {
        Scene scene = new Scene()
                .set(
                        "/status",
                        "conditions: [{type: Ready, status: 'False', lastTransitionTime: @60}, {type: ContainersReady, status: 'True'}]");
        scene.expect("not_ready", "describe node oak");
        scene.node = Scene.yaml(
                "status: {conditions: [{type: Ready, status: Unknown, message: Kubelet stopped posting node status., lastTransitionTime: @60}]}");
        scene.expect("node_not_ready", "stopped posting");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resize: Deferred
            conditions: [{type: PodResizePending, status: 'True', reason: Deferred}]
            """)
    void aDeferredRaiseIsNotRecommendedAgain(String status) {
        Scene scene = new Scene()
                .spec("resources: {limits: {cpu: 500m}}")
                .status("resources: {limits: {cpu: 50m}}")
                .agent(THROTTLED)
                .set("/status", status);
        scene.expect("throttled resize_deferred", "raise of its limits.cpu to 500m waits for room", "!Raise ");
        scene.spec("resources: {limits: {cpu: 50m, memory: 1Gi}}")
                .expect("throttled resize_deferred", "Raise limits.cpu from 50m to 1.");
    }

    @Test
    void aLimitBelowTheTemplatesIsAProblemOnlyIfItHurts() {
        Scene scene = new Scene()
                .spec("resources: {limits: {cpu: 50m}}")
                .set(
                        "/metadata",
                        "ownerReferences: [{kind: StatefulSet, name: web, controller: true}], labels: {controller-revision-hash: a}");
        scene.owners.add(
                new Controller(
                        "StatefulSet",
                        Scene.yaml(
                                "{metadata: {name: web}, status: {updateRevision: a}, spec: {template: {spec: {containers: [{name: app, resources: {limits: {cpu: 1}}}]}}}}")));
        scene.expect("", "limits.cpu is 50m, but the template has 1");
        scene.agent(THROTTLED).expect("throttled differs_from_template");
        scene.set("/metadata/labels", "controller-revision-hash: older").expect("throttled", "!template");
        scene.set("/metadata/labels", "controller-revision-hash: a")
                .spec("resources: {limits: {cpu: 1000m}}")
                .expect("throttled", "!template");
    }

    @Test
    void theEndOfAPodThatAFinalizerKeepsIsNoProblem() {
        String ended =
                "state: {terminated: {containerID: 'containerd://new', startedAt: @200, finishedAt: @100, exitCode: %d}}";
        Scene scene = new Scene()
                .set("/metadata", "deletionTimestamp: @80, deletionGracePeriodSeconds: 0, finalizers: [example.com/a]")
                .set("/status", "phase: Succeeded");
        scene.status(ended.formatted(0)).expect("stuck_terminating", "example.com/a");
        scene.status(ended.formatted(7)).expect("error stuck_terminating");
    }

    @Test
    void aStatefulSetKeepsABrokenPodOfAnOlderTemplate() {
        Scene scene = waiting(60, "reason: ImagePullBackOff")
                .set(
                        "/metadata",
                        "ownerReferences: [{kind: StatefulSet, name: web, controller: true}], labels: {controller-revision-hash: old}");
        scene.owners.add(
                new Controller("StatefulSet", Scene.yaml("{metadata: {name: web}, status: {updateRevision: new}}")));
        scene.expect("not_started", "older template", "kubectl delete pod/web -n shop");
        scene.set("/metadata/labels", "controller-revision-hash: new").expect("not_started", "!delete");
    }

    @Test
    void onlyAnIdleContainerIsSuspectedOfKeepingAJobRunning() {
        Scene scene = new Scene()
                .set("/spec", "restartPolicy: Never, containers: [{name: app}, {name: proxy}]")
                .set("/status", """
                        containerStatuses: [{name: proxy, containerID: 'c://b', ready: true, state: {running: {startedAt: @500}}},
                          {name: app, containerID: 'c://a', state: {terminated: {containerID: 'c://a', exitCode: 0, finishedAt: @90}}}]""");
        String history = "history: [{container: proxy, millicores: {secondsAgo: [100, 5], values: [900, %d]}}]";
        scene.agent(history.formatted(1)).expect("kept_running", "proxy still runs", "restartPolicy: Always");
        scene.agent(history.formatted(900)).expect("", "proxy still runs");
    }

    @Test
    void aDeferredLimitDoesNotHelpOnAFullNode() {
        new Scene()
                .spec("resources: {limits: {memory: 2Gi}}")
                .status("resources: {limits: {memory: 1Gi}}")
                .set("/status", "resize: Deferred")
                .agent(reporting(
                        Reported.throttled("app").id("node_memory_short").lacks(Problem.MEMORY)))
                .expect("node_memory_short resize_deferred", "!raise of its");
    }

    @ParameterizedTest
    @CsvSource({
        "Pending, 240, not_started, other containers start only",
        "Pending, 30, '', starting for",
        "Running, 240, '', starting for"
    })
    void aSidecarThatStartsSlowlyBlocksThePod(String phase, int age, String ids, String part) {
        new Scene()
                .set(
                        "/spec",
                        "initContainers: [{name: proxy, restartPolicy: Always, startupProbe: {failureThreshold: 600}}]")
                .set(
                        "/status",
                        "phase: %s, initContainerStatuses: [{name: proxy, containerID: 'c://p', ready: false, started: false, state: {running: {startedAt: @%d}}}]"
                                .formatted(phase, age))
                .notReadySince(age)
                .expect(ids, part);
    }
}
