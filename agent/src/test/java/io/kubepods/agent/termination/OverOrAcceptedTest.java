package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Pod;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ends that become notes. */
@Tag("long")
class OverOrAcceptedTest extends TerminationsNode {
    private static final String LIMITED = "containers: [{name: main, resources: {limits: {memory: %s}}}]";
    private static final String NOT_READY = "conditions: [{type: Ready, status: 'False', lastTransitionTime: NOW}], ";

    @ParameterizedTest
    @CsvSource({
        "1, 10, true, 59, error",
        "1, 10, true, 60, ''",
        "1, 10, false, 60, error",
        "1, 120, true, 200, error",
        "1, 120, true, 240, ''",
        "1, 400, true, 900, error",
        "2, 10, true, 180, ''",
        "40, 10, true, 599, error"
    })
    void aFailureAtTheStartIsOverWhenTheNextInstanceIsHealthy(
            int restarts, int run, boolean isReady, int later, String expected) {
        failAndRestart(restarts, run, isReady);
        node.clock.advanceSeconds(later - 16);
        ticks(1);
        assertEquals(expected, ends("p1"));
    }

    @Test
    void anEndStaysOverWithoutItsPodAndAfterARestartOfTheAgent() {
        String status = failAndRestart(1, 10, true);
        ticks(60);
        show(DELETED, "", status);
        node.remove(podPath(1));
        pods.remove(pod(1, DELETED, "", status));
        ticks(20);
        installedAgain();
        assertEquals("error", causes());
        assertEquals("", ends("p1"));
    }

    @ParameterizedTest
    @CsvSource({"job-0-bbbbb, ''", "job-1-bbbbb, error", "foo-0-bbbbb, error"})
    void aFailedAttemptIsOverWhenTheNextOneOfItsIndexSucceeds(String next, String expected) {
        node.remove(podPath(1));
        pods.put(attempt(1, "job-0-aaaaa", "Failed", 1));
        ticks(20);
        assertEquals("error", ends("job-0-aaaaa"));
        pods.put(attempt(2, next, "Succeeded", 0));
        ticks(1);
        assertEquals(expected, ends("job-0-aaaaa"));
    }

    @ParameterizedTest
    @CsvSource({"generation: 2, 2Gi, ''", "generation: 2, 1Gi, oom_killed", "generation: 1, 2Gi, oom_killed"})
    void anOomKillIsOverOnlyAfterAResizeToAHigherLimit(String metadata, String limit, String expected) {
        kill();
        show(metadata, LIMITED.formatted(limit), mains(running("main", 1).replace("{}", "{startedAt: NOW-60}")));
        assertEquals(expected, ends("p1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"oom_killed | '' | 0", "'throttled, oom_killed' | '' | 0", "error | oom_killed | 1"})
    void anAcceptedEndIsANoteAlsoWithoutItsPod(String ids, String expected, int events) {
        String metadata = "annotations: {kubepods-exporter/accept: '" + ids + "'}";
        show(metadata, "", mains(running("main", 1)));
        kill();
        assertEquals(expected, ends("p1"));
        node.remove(podPath(1));
        pods.remove(pod(1, metadata, "", ""));
        installedAgain();
        assertEquals(expected, ends("p1"));
        assertEquals(events, agent.events.size());
    }

    @Test
    void anAcceptedEndDoesNotHideAPodThatIsDown() {
        String metadata = "annotations: {kubepods-exporter/accept: error}";
        end(
                metadata,
                "",
                NOT_READY
                        + mains(
                                "{name: main, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {containerID: ID1, exitCode: 1, finishedAt: NOW}}}"));
        assertEquals(
                List.of("not_running"),
                PodSearch.explain(Diagnosed.of(sampler), "shop/p1").problems().stream()
                        .map(Problem::id)
                        .toList());
    }

    /** The next agent does not know the deleted pod. */
    private void installedAgain() {
        pods = new ApiPods(node.clock::nanos);
        restartAgent();
        ticks(1);
    }

    private void kill() {
        node.count(containerPath(1, 1), PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        ticks(15);
    }

    /** Returns the new status, which is 15 s old. */
    private String failAndRestart(int restarts, int runSeconds, boolean isReady) {
        String status = dated((isReady ? "" : NOT_READY)
                + mains(
                        ("{name: main, containerID: ID2, restartCount: %d, ready: %s, state: {running: {startedAt: NOW}},"
                                        + " lastState: {terminated: {containerID: ID1, exitCode: 1, startedAt: NOW-%d, finishedAt: NOW}}}")
                                .formatted(restarts, isReady, runSeconds)));
        node.add(uid(1), id(2));
        end("", "", status);
        return status;
    }

    private Pod attempt(int number, String name, String phase, int code) {
        return ApiPods.read(dated("""
        {metadata: {namespace: shop, name: %s, uid: %s, ownerReferences: [{kind: Job, name: job, controller: true}]},
        spec: {restartPolicy: Never, containers: [{name: main}]}, status: {phase: %s, containerStatuses: [
        {name: main, containerID: 'c://%s', state: {terminated: {exitCode: %d, startedAt: NOW-5, finishedAt: NOW}}}]}}""".formatted(name, uid(number), phase, id(number), code)));
    }

    private String ends(String pod) {
        return PodSearch.explain(Diagnosed.of(sampler), "shop/" + pod).problems().stream()
                .filter(each -> each.time() != null)
                .map(Problem::id)
                .collect(Collectors.joining(" "));
    }
}
