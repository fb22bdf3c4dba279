package io.kubepods.plugin.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Reported;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminationProofsTest {
    private static final String LIVENESS = "livenessProbe: {periodSeconds: 5}";
    private static final String KILL = "Container app failed liveness probe, will be restarted";
    private static final String GOT_500 = "Liveness probe failed: HTTP probe failed with statuscode: 500";
    private static final String TIMED_OUT =
            "Liveness probe failed: Get \"http://10.0.0.2:80/\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)";

    private static final String SUSPECTED = Reported.json(ended("probe_failed", 80, "probably a probe")
            .count(1)
            .suspicion("Too slow.")
            .fix(Raise.limit(Resource.CPU))
            .before(List.of(Reported.throttled("app").build())));

    private static final String ENTRY = """
            time: @60, podUid: u, cause: error, sentence: It failed.,
            containers: [{container: app, containerId: old, startedAt: @100, ended: true, watched: true, throttledRatio: 0.9,
              exit: {code: 1, reason: Error}, probes: [{container: app, type: liveness, timeoutSeconds: 1, initialDelaySeconds: 0, periodSeconds: 10, failureThreshold: 3}]}]""";

    private static Problem.Builder ended(String id, int severity, String title) {
        return Reported.problem(id, severity, title).container("app", "old").time(Scene.NOW.minusSeconds(60));
    }

    private static Scene failed() {
        return new Scene().spec(LIVENESS).restartedAfter("exitCode: 1, reason: Error");
    }

    private static Scene suspected(Scene scene) {
        return scene.agent("problems: [%1$s], terminations: [{%2$s, problems: [%1$s]}]".formatted(SUSPECTED, ENTRY));
    }

    private static Scene killedFor(String failure) {
        return failed().event("Unhealthy", failure, 71, 61, 3).event("Killing", KILL, 61, 61, 1);
    }

    @Test
    void theCommandForTheLogFitsTheInstance() {
        failed().expect("error", "-c app --previous");
        new Scene()
                .status(
                        "containerID: 'c://old', state: {terminated: {containerID: 'c://old', exitCode: 1, reason: Error, startedAt: @100, finishedAt: @60}}")
                .expect("error", "-c app", "!--previous");
    }

    @Test
    void noSpaceInSharedMemoryIsNoFullDisk() {
        String exit = "exitCode: 1, reason: Error, message: '%s: No space left on device'";
        new Scene().restartedAfter(exit.formatted("/dev/shm/a")).expect("error", "64Mi", "emptyDir");
        new Scene().restartedAfter(exit.formatted("/data/a")).expect("error", "!64Mi");
    }

    @Test
    void eventsRefuteASuspicion() {
        suspected(new Scene()
                        .spec(LIVENESS)
                        .restartedAfter("exitCode: 1, reason: Error, message: 'FATAL: bad configuration'"))
                .expect(
                        "error",
                        "exit code 1",
                        "message: FATAL: bad configuration.",
                        "!limits.cpu",
                        "!Suspicion",
                        "!Not checked");
    }

    @ParameterizedTest
    @CsvSource({"true, oom_handler_killed", "false, probe_failed"})
    void anEventOfAProbeOutweighsOnlyASuspectedKiller(boolean isProven, String id) {
        String problem = SUSPECTED.replace("probe_failed", "oom_handler_killed");
        String entry = ENTRY.replace("ended: true", "killer: {name: talos, isProven: " + isProven + "}");
        String report = "problems: [%1$s], terminations: [{%2$s, problems: [%1$s]}]".formatted(problem, entry);
        killedFor(GOT_500).agent(report).expect(id);
        failed().event("Unhealthy", GOT_500, 500, 200, 20)
                .event("Killing", KILL, 490, 200, 6)
                .agent(report)
                .expect("oom_handler_killed");
    }

    @Test
    void onlyATimeoutKeepsTheFixOfTheSlowness() {
        suspected(killedFor(TIMED_OUT))
                .expect("probe_failed", "liveness probe failed", "Client.Timeout", "limits.cpu", "!Suspicion");
        suspected(killedFor(GOT_500)).expect("probe_failed", "statuscode: 500", "exit code 1", "!limits.cpu");
    }

    @Test
    void anExecProbeMayGiveUpInItsOwnWords() {
        Scene scene = new Scene()
                .spec("readinessProbe: {exec: {command: [pg_isready]}}")
                .status("ready: false, state: {running: {startedAt: @500}}")
                .notReadySince(100)
                .event("Unhealthy", "Readiness probe failed: /var/run/postgresql:5432 - no response", 100, 5, 10);
        scene.agent("").expect("not_ready", "Read its log");
        scene.agent("problems: [%s]"
                        .formatted(Reported.json(Reported.problem("io_wait", 48, "waited for I/O")
                                .container("app", null)
                                .fix("Look at its volumes."))))
                .expect("not_ready io_wait", "Likely cause:", "!check the probe");
    }

    @Test
    void aProbeIsProvenWithoutAnAgentAndBeforeItsRecord() {
        killedFor(GOT_500).expect("probe_failed", "500", "no report from the agent");
        new Scene()
                .spec(LIVENESS)
                .status(
                        "state: {terminated: {containerID: 'containerd://new', exitCode: 0, startedAt: @30, finishedAt: @1}}")
                .event("Killing", KILL, 1, 1, 1)
                .agent("")
                .expect("probe_failed");
    }

    @Test
    void aKillIsShownDuringTheGracePeriod() {
        new Scene()
                .spec(LIVENESS)
                .status("state: {running: {startedAt: @30}}")
                .event("Killing", KILL, 5, 5, 1)
                .expect("probe_failed", "being killed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            involvedObject: {uid: other, fieldPath: 'spec.containers{app}'}, lastTimestamp: @61
            involvedObject: {uid: u, fieldPath: 'spec.containers{proxy}'}, lastTimestamp: @61
            firstTimestamp: @300, lastTimestamp: @200, count: 2
            firstTimestamp: @100, lastTimestamp: @100
            """)
    void theKillOfAnotherPodContainerOrInstanceProvesNothing(String fields) {
        failed().event("reason: Killing, message: '" + KILL + "', " + fields).expect("error");
    }

    @Test
    void aRateLimitMakesEarlierKillsASuspicion() {
        Scene scene = failed().event("Unhealthy", GOT_500, 500, 200, 20).event("Killing", KILL, 490, 200, 24);
        scene.expect("probe_failed", "probably killed", "500", "at other times");
        scene.spec("livenessProbe: {initialDelaySeconds: 45}").expect("error");
    }

    @Test
    void missingEventsRefuteNothing() {
        Scene commonLimit = suspected(failed().event("Unhealthy", "Readiness probe failed: 503", 500, 200, 90));
        commonLimit.events.removeIf(event -> event.reason().equals("Started"));
        commonLimit.expect("probe_failed", "Too slow", "may have dropped Events");
        suspected(failed().event("BackOff", "Back-off restarting failed container", 500, 200, 90))
                .expect("error");
        Scene expired = suspected(failed());
        expired.events.clear();
        expired.expect("probe_failed", "may have expired");
    }

    /** The kill comes later than the probe's first failures, as it does if the node is busy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        connection refused | image: a         | copy the probe to a startupProbe | !timeoutSeconds
        connection refused | startupProbe: {} | higher failureThreshold          | !timeoutSeconds
        i/o timeout        | image: a         | higher timeoutSeconds            | !failureThreshold
        """)
    void aThrottledProgramGetsAHigherTimeoutOnlyIfItListens(String output, String spec, String fix, String other) {
        suspected(killedFor("Liveness probe failed: dial tcp 10.0.0.2:80: " + output)
                        .spec("livenessProbe: {httpGet: {port: 80}, periodSeconds: 3}, " + spec))
                .expect("probe_failed", "Raise its limits.cpu.", fix, other);
    }

    @Test
    void aStartupProbeAsksForMoreTime() {
        new Scene()
                .spec(LIVENESS + ", startupProbe: {periodSeconds: 5}")
                .restartedAfter("exitCode: 137, reason: Error")
                .event(
                        "Unhealthy",
                        "(combined from similar events): Startup probe failed: connection refused",
                        100,
                        85,
                        11)
                .event("Killing", "Init container app failed startup probe", 85, 85, 1)
                .expect("probe_failed", "3 × 5 s", "failureThreshold", "connection refused", "!liveness", "!combined");
    }

    @Test
    void hooksAndChangesOfTheSpecEndContainersToo() {
        failed().event("FailedPostStartHook", "PostStartHook failed", 100, 100, 1)
                .expect("hook_failed", "postStart");
        failed().event("Killing", "Container app definition changed, will be restarted", 61, 61, 1)
                .expect("", "spec changed");
    }

    @Test
    void eventsProveALostSandboxBeforeTheAgentHasRecordedTheEnd() {
        String changed = "Pod sandbox changed, it will be killed and re-created.";
        failed().event("SandboxChanged", changed, 61, 61, 1)
                .event("Killing", "Stopping container app", 61, 61, 1)
                .expect("stopped", "sandbox was lost", "exit code 1");
        failed().event("SandboxChanged", changed, 60, 60, 1).expect("error", "exit code 1");
        failed().event("SandboxChanged", changed, 10, 10, 1)
                .event("Killing", "Stopping container app", 10, 10, 1)
                .expect("error", "exit code 1");
    }

    @Test
    void aKilledContainerThatExitsWith0HasNotCompleted() {
        succeeded().expect("", "Completed");
        succeeded()
                .event("FailedPostStartHook", "PostStartHook failed", 61, 61, 1)
                .expect("hook_failed", "postStart", "!Completed");
        succeeded()
                .spec("livenessProbe: {tcpSocket: {port: 80}}")
                .event("Killing", "Container app failed liveness probe, will be restarted", 61, 61, 1)
                .expect("probe_failed", "liveness", "!Completed");
    }

    private static Scene succeeded() {
        return new Scene()
                .set("/spec", "restartPolicy: Never")
                .set("/status", "phase: Succeeded")
                .status(
                        "state: {terminated: {containerID: 'containerd://new', exitCode: 0, startedAt: @100, finishedAt: @60}}");
    }

    @Test
    void aStartErrorHasTheRuntimesMessage() {
        new Scene()
                .notReadySince(600)
                .status(
                        "state: {waiting: {reason: RunContainerError}}, lastState: {terminated: {containerID: 'containerd://new', exitCode: 128,"
                                + " reason: StartError, startedAt: '1970-01-01T00:00:00Z', finishedAt: @5, message: 'stat /app: no such file'}}")
                .expect("start_failed", "stat /app: no such file");
    }

    @Test
    void aMessageIsOneBoundedLineWithItsEnd() {
        String quote = new Scene()
                        .restartedAfter("exitCode: 2, message: \"\\e[2J" + "log\\n".repeat(1_000) + "panic\"")
                        .diagnosis()
                        .problems()
                        .getFirst()
                        .evidence()
                        .stream()
                        .filter(each -> each.contains("message"))
                        .findFirst()
                        .orElseThrow();
        assertTrue(quote.length() < 900 && quote.matches("[ -~…]*panic\\."), quote);
    }

    @Test
    void thePreemptorIsNamedAlsoAfterTheDeletion() {
        Scene scene = new Scene()
                .event(
                        "involvedObject: {uid: u}, source: {}, reason: Preempted, message: Preempted by pod 7 on node oak, eventTime: @20, related: {namespace: ml, name: urgent}");
        scene.event("Killing", "Stopping container app", 19, 19, 1);
        scene.pod.removeAll();
        scene.expect("preempted", "by the pod ml/urgent");
    }

    @Test
    void theExitOfAStoppedPodIsNoFaultOfItsOwn() {
        String exit =
                "state: {terminated: {containerID: 'containerd://new', exitCode: 143, startedAt: @100, finishedAt: @5}}";
        new Scene()
                .status(exit)
                .set("/metadata", "deletionTimestamp: @-24, deletionGracePeriodSeconds: 30")
                .expect("", "Terminating for 6 s");
        new Scene()
                .status(exit)
                .set("/status", "phase: Failed, reason: DeadlineExceeded, message: Pod was active too long")
                .expect("deadline_exceeded", "too long");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 50, 9000, 4, stopped",
        "2, 50, 9000, 4, stopped",
        "0, 9000, 9000, 4, exited",
        "2, 50, 110, 4, error",
        "2, 50, 400, 1, stopped",
        "2, 50, 400, 2, error",
        "2, 450, 400, 1, error",
        "2, 99, 100, 1, error",
        "2, 120, 110, 1, error"
    })
    void aRebootIsNoFaultOfTheProgram(int code, int sandboxAge, int startAge, int restarts, String id) {
        new Scene()
                .set(
                        "/status",
                        "conditions: [{type: PodReadyToStartContainers, status: 'True', lastTransitionTime: @"
                                + sandboxAge + "}]")
                .status("""
                        restartCount: %d, state: {running: {startedAt: @50}},
                        lastState: {terminated: {containerID: 'containerd://old', exitCode: %d, startedAt: @%d, finishedAt: @100}}""".formatted(restarts, code, startAge))
                .expect(id);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: app}, {name: proxy}]                               | error
            containers: [{name: app, lifecycle: {postStart: {exec: {}}}}]          | error
            containers: [{name: app}, {name: proxy}], initContainers: [{name: db}] | stopped
            """)
    void aLateFirstStatusIsNoNewSandbox(String spec, String id) {
        new Scene()
                .set("/spec", spec)
                .set(
                        "/status",
                        "conditions: [{type: PodReadyToStartContainers, status: 'True', lastTransitionTime: @50}]")
                .status("""
                        restartCount: 1, state: {running: {startedAt: @50}},
                        lastState: {terminated: {containerID: 'containerd://old', exitCode: 1, startedAt: @200, finishedAt: @100}}""")
                .expect(id);
    }

    @ParameterizedTest
    @CsvSource({"52, stopped", "20, ended"})
    void lateEventsExplainAnEndThatTheStatusNeverShows(int age, String id) {
        String problem = Reported.json(ended("ended", 30, "ended"));
        new Scene()
                .status("ready: true, restartCount: 1, state: {running: {startedAt: @10}}")
                .agent("""
                        problems: [%s], terminations: [{time: @60, podUid: u, cause: unknown, sentence: x, problems: [%1$s],
                        containers: [{container: app, containerId: old, startedAt: @100, ended: true, watched: true}]}]""".formatted(problem))
                .event("SandboxChanged", "Pod sandbox changed", age, age, 1)
                .event("Killing", "Stopping container app", age, age, 1)
                .expect(id);
    }

    /** The kill was at a limit of 24Mi. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            u     | 24Mi | 24Mi | !is 24Mi now
            u     | 96Mi | 96Mi | Its limits.memory is 96Mi now. Fix Nothing, unless the kill repeats.
            u     | 96Mi | 24Mi | !Mi now
            other | 96Mi | 96Mi | OOM-killed, in an earlier pod of this name
            other | 96Mi | 96Mi | is 96Mi now
            """)
    void aRaiseAfterAKillIsNotAdvisedAgain(String uid, String inSpec, String applied, String part) {
        killedAt24Mi(uid)
                .spec("resources: {limits: {memory: " + inSpec + "}}")
                .status("ready: true, state: {running: {startedAt: @50}}, resources: {limits: {memory: " + applied
                        + "}}")
                .expect("oom_killed", part);
    }

    @ParameterizedTest
    @CsvSource({
        "96Mi, '', The template of ReplicaSet web has a higher limits.memory: 96Mi",
        "24Mi, oom_killed, !template"
    })
    void aRolloutMayHaveRaisedTheLimitOfADeletedPod(String limit, String id, String part) {
        Scene scene = killedAt24Mi("u");
        scene.pod.removeAll();
        scene.owners.add(new Controller(
                "ReplicaSet",
                Scene.yaml(
                        "{metadata: {name: web}, spec: {template: {spec: {containers: [{name: app, resources: {limits: {memory: "
                                + limit + "}}}]}}}}")));
        scene.expect(id, part);
    }

    @Test
    void aResizeThatHasNotReachedTheKernelIsNoRaise() {
        killedAt24Mi(
                        "u",
                        killed ->
                                killed.cause(Cause.of(Cause.Kind.FAILED_RESIZE)).fix("Replace the pod."))
                .spec("resources: {limits: {memory: 96Mi}}")
                .status("ready: true, state: {running: {startedAt: @50}}, resources: {limits: {memory: 96Mi}}")
                .expect("oom_killed", "Fix Replace the pod.");
    }

    private static Scene killedAt24Mi(String uid) {
        return killedAt24Mi(uid, killed -> killed.fix("Raise it."));
    }

    private static Scene killedAt24Mi(String uid, UnaryOperator<Problem.Builder> fix) {
        String problem = Reported.json(fix.apply(ended("oom_killed", 100, "OOM-killed")));
        return new Scene().agent("""
                problems: [%s],
                history: [{container: app, containerId: old, end: @60, limitBytes: 25165824}],
                terminations: [{time: @60, podUid: %s, cause: oom, oomCause: container_limit, sentence: x, problems: [%1$s]}]""".formatted(problem, uid));
    }

    @ParameterizedTest
    @CsvSource({"20, oom_killed", "4000, ''"})
    void anOomKillOfADebugContainerPasses(int age, String id) {
        new Scene()
                .set("/spec", "ephemeralContainers: [{name: debug}]")
                .set("/status", """
                        ephemeralContainerStatuses: [{name: debug, containerID: 'c://d',
                        state: {terminated: {containerID: 'c://d', exitCode: 137, reason: OOMKilled, finishedAt: @%d}}}]""".formatted(age))
                .expect(id);
    }

    @ParameterizedTest
    @CsvSource({"20, Ask again", "300, A process sent that signal"})
    void aKillThatNoAgentHasExaminedMayBeAnOomKill(int age, String words) {
        new Scene()
                .status(
                        "state: {terminated: {containerID: 'containerd://new', exitCode: 137, startedAt: @900, finishedAt: @"
                                + age + "}}")
                .expect("killed", words);
    }

    @Test
    void aSidecarsCrashIsOverWhenItsJobHasSucceeded() {
        new Scene()
                .set("/spec", "restartPolicy: Never, initContainers: [{name: proxy, restartPolicy: Always}]")
                .status("state: {terminated: {containerID: 'containerd://new', exitCode: 0, finishedAt: @20}}")
                .set("/status", """
                        phase: Succeeded, initContainerStatuses: [{name: proxy, containerID: 'c://b',
                        state: {terminated: {containerID: 'c://b', exitCode: 143, finishedAt: @19}},
                        lastState: {terminated: {containerID: 'c://a', exitCode: 1, finishedAt: @300}}}]""")
                .expect("", "Completed", "exit code 1");
    }

    @Test
    void aRolloutDoesNotReviveAnOldEnd() {
        new Scene()
                .set("/metadata", "deletionTimestamp: @-24, deletionGracePeriodSeconds: 30")
                .status("""
                        state: {terminated: {containerID: 'containerd://new', exitCode: 143, startedAt: @89999, finishedAt: @5}},
                        lastState: {terminated: {containerID: 'containerd://old', exitCode: 137, reason: OOMKilled, finishedAt: @90000}}""")
                .expect("", "Terminating");
    }

    @Test
    void anEventNamesTheLimitOfAnEvictionWithoutAReason() {
        new Scene()
                .set("/status", "phase: Succeeded")
                .status("state: {terminated: {containerID: 'containerd://new', exitCode: 0, finishedAt: @5}}")
                .event("Evicted", "Usage exceeds the total limit of containers 20Mi", 6, 6, 1)
                .expect("evicted", "20Mi");
    }

    @Test
    void aStaticPodIsNeverEvicted() {
        new Scene()
                .set("/metadata", "annotations: {kubernetes.io/config.mirror: hash}")
                .set("/status", "phase: Succeeded")
                .status("state: {terminated: {containerID: 'containerd://new', exitCode: 0, finishedAt: @5}}")
                .expect("");
    }

    /** Karpenter gives its Event the kubelet's reason. */
    @ParameterizedTest
    @CsvSource({"karpenter, drained", "kubelet, evicted"})
    void theSourceOfAnEventSaysWhoEvicted(String source, String id) {
        Scene scene = new Scene()
                .event("reason: Evicted, message: Why, lastTimestamp: @20, source: {host: oak, component: " + source
                        + "}");
        scene.event("Killing", "Stopping container app", 19, 19, 1);
        scene.pod.removeAll();
        scene.expect(id);
    }

    @Test
    void manyWarningsHideNoKillIfNormalEventsStillArrive() {
        suspected(failed().event("Unhealthy", "Readiness probe failed: 503", 100, 61, 40))
                .expect("error", "!may have dropped");
    }

    @Test
    void failuresWithoutTheEventOfTheKillAreASuspicion() {
        failed().event("Unhealthy", GOT_500, 90_000, 200, 4_688)
                .expect("probe_failed", "probably killed", "4688 times", "Suspicion");
        failed().event("Unhealthy", GOT_500, 90_000, 3_000, 4_688).expect("error");
        failed().event("Unhealthy", GOT_500, 500, 70, 5).expect("error");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timeout: failed to connect service "10.0.0.2:9" within 1s: context deadline exceeded | !timeoutSeconds
        timeout: health rpc did not complete within 1s                                       | timeoutSeconds
        dial tcp 10.0.0.2:9: connect: connection refused                                     | !timeoutSeconds
        dial tcp 10.0.0.2:9: i/o timeout                                                     | timeoutSeconds
        command timed out: "check" timed out after 1s                                        | timeoutSeconds
        Get "https://10.0.0.2:9/": http: server gave HTTP response to HTTPS client           | scheme
        HTTP probe failed with statuscode: 404                                               | Correct the path
        HTTP probe failed with statuscode: 401                                               | no authentication
        """)
    void theFixFollowsTheTextOfTheProbe(String output, String part) {
        killedFor("Liveness probe failed: " + output).expect("probe_failed", part);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127 | image: a                                                               | was not found
        126 | image: a                                                               | could not be executed
        3   | env: [{name: JAVA_TOOL_OPTIONS, value: -XX:+ExitOnOutOfMemoryError}]   | JVM ran out of heap
        3   | command: [gunicorn]                                                    | !heap
        139 | command: [/usr/bin/node, app.js]                                       | !SIGSEGV
        134 | args: [npm start]                                                      | Node.js ran out of heap
        139 | command: [node_exporter]                                               | SIGSEGV
        """)
    void exitCodesWithoutALog(int code, String spec, String part) {
        new Scene()
                .spec(spec)
                .restartedAfter("reason: Error, exitCode: " + code)
                .expect("error", part);
    }

    @Test
    void aStartErrorQuotesNoArgument() {
        new Scene()
                .spec("command: [app --password=hunter2]")
                .restartedAfter(
                        "exitCode: 128, reason: StartError, message: 'exec: \"app --password=hunter2\": executable file not found in $PATH'")
                .expect("start_failed", "its own item", "!hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "Unknown, 9000, 50, stopped",
        "Error, 9000, 50, stopped",
        "Error, 65, 50, error",
        "Error, 9000, 900, error"
    })
    void code255AtTheBootIsARestartOfTheNode(String reason, int startAge, int bootAge, String id) {
        Scene scene = new Scene()
                .status("restartCount: 1, ready: true, state: {running: {startedAt: @40}}, lastState: {terminated: "
                        + "{containerID: 'c://old', exitCode: 255, reason: %s, startedAt: @%d, finishedAt: @60}}"
                                .formatted(reason, startAge));
        String restarted = (id.equals("stopped") ? "" : "!") + "its node restarted";
        scene.node = Scene.yaml(
                "status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: @" + bootAge + "}]}");
        scene.expect(id, restarted);
        scene.nodeEvents.add(Event.of(Scene.yaml("{reason: Rebooted, firstTimestamp: @" + bootAge + "}")));
        scene.expect(id, restarted, "!probably");
    }

    @Test
    void aNodeThatIsNotReadyComesBeforeAnOomKill() {
        Scene scene = new Scene()
                .status(
                        "state: {terminated: {containerID: 'containerd://new', exitCode: 137, reason: OOMKilled, startedAt: @100, finishedAt: @60}}");
        scene.node = Scene.yaml("status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: @30}]}");
        scene.expect("node_not_ready oom_killed");
    }
}
