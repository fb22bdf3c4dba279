package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationLog;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers of deleted pods. killContainer of pkg/kubelet/kuberuntime/kuberuntime_container.go is the same in 1.30 and 1.37. */
class GracePeriodTest extends TerminationsNode {
    private static final String WITH_SIDECAR = ALWAYS + ", initContainers: [{name: proxy, restartPolicy: Always}]";

    private String deleted(int grace) {
        return dated("deletionTimestamp: NOW+" + grace + ", deletionGracePeriodSeconds: " + grace);
    }

    /** The kubelet's last deletion moves the timestamp back to the request, and sets the grace period to 0. */
    private void delete(int grace, int seconds, String spec, String lastStatus) {
        String finished = deleted(0);
        show(deleted(grace), spec, mains(running("main", 1)));
        ticks(seconds - 1);
        node.remove(podPath(1));
        pods.remove(pod(1, finished, spec, "phase: Failed, " + lastStatus));
        ticks(15);
    }

    @ParameterizedTest
    @CsvSource({
        "30, 30, 137, 30",
        "30, 32, 137, 30",
        " 5,  5, 137, 5",
        "30,  3, 137,",
        "30, 29,   0,",
        "30, 30, 143,",
        " 1,  2, 137,",
        " 0,  2, 137,",
    })
    void onlyAKillAtTheDeadlineIsRecorded(int grace, int seconds, int code, @Nullable Long exceeded) {
        delete(grace, seconds, ALWAYS, exit(1, code, "Error"));
        assertEquals(
                Stream.ofNullable(exceeded).toList(),
                log().all().stream()
                        .map(end -> end.containers().getFirst().gracePeriodSeconds())
                        .toList());
        assertEquals(0, counted());
    }

    @ParameterizedTest
    @CsvSource({"30, killed", "10, ''", "200, ''"})
    void theCgroupTellsTheTimeIfTheStatusIsLost(int seconds, String causes) {
        delete(
                30,
                seconds,
                ALWAYS,
                mains("{name: main, state: {terminated: {exitCode: 137, reason: ContainerStatusUnknown}}}"));
        assertEquals(causes, causes());
    }

    @ParameterizedTest
    @CsvSource({"137, NOW, main", "0, NOW-25, proxy"})
    void aSidecarIsBlamedOnlyIfItHadTime(int code, String mainEnd, String blamed) {
        delete(
                30,
                30,
                WITH_SIDECAR,
                inits(ended("proxy", 7, 137, "Error")) + exit(1, code, "Error").replace("NOW", mainEnd));
        assertEquals("killed", causes());
        assertEquals(blamed, lastContainer().container());
    }

    @Test
    void aDrainKeepsItsCause() {
        delete(30, 30, ALWAYS, dated(target("EvictionByEvictionAPI")) + exit(1, 137, "Error"));
        assertEquals("drained", causes());
        assertEquals(30, lastContainer().gracePeriodSeconds());
    }

    @Test
    void aCrashCountsIfTheStatusShowsItOnlyAfterTheDeletion() {
        end(deleted(30), ALWAYS, exit(1, 2, "Error").replace("NOW", "NOW-8"));
        assertEquals("error", causes());
    }

    @Test
    void explainShowsItButTheDeletedPodIsNotInTrouble() {
        delete(30, 30, ALWAYS, exit(1, 137, "Error"));
        assertEquals(
                List.of("grace_period_exceeded"),
                PodSearch.explain(Diagnosed.of(sampler), "shop/p1").problems().stream()
                        .map(Problem::id)
                        .toList());
        assertHas("0 in trouble", top());
    }

    @Test
    void theRecordSurvivesARestart() throws IOException {
        delete(30, 30, ALWAYS, exit(1, 137, "Error"));
        List<Termination> before = log().all();
        restartAgent();
        assertEquals("killed", causes());
        assertEquals(before.getFirst().containers(), last().containers());
    }

    @Test
    void itIsRecordedWhileFailedJobsFillTheLog() {
        for (int job = 2; job < 2 + TerminationLog.MAX_RECORDS; job++) {
            pods.put(pod(job, "", "restartPolicy: Never", "phase: Failed, " + exit(job, 1, "Error")));
        }
        delete(30, 30, ALWAYS, exit(1, 137, "Error"));
        assertEquals(30L, lastContainer().gracePeriodSeconds());
        assertEquals(TerminationLog.MAX_RECORDS + 1, log().all().size());
        assertEquals(List.of(), log().gaps().all());
    }

    @Test
    void rolloutsPushOutNoOtherEnd() {
        end("", ALWAYS, exit(1, 137, "Error"));
        for (int number = 2; number < 2 + 2 * TerminationLog.MAX_RECORDS; number++) {
            pods.put(pod(
                    number,
                    "deletionTimestamp: NOW, deletionGracePeriodSeconds: 30",
                    ALWAYS,
                    exit(number, 137, "Error")));
        }
        ticks(15);
        assertEquals(33, log().all().size());
        assertEquals("p1", log().all().get(32).pod());
        assertEquals(List.of(), log().gaps().all());
        assertEquals(1, counted());
    }
}
