package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.model.kubelet.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods that the kubelet evicts, and who is blamed for it. */
class EvictionsTest extends TerminationsNode {
    @Test
    void anEvictionHasTheValuesFromBeforeTheGracePeriod() {
        node.remove(containerPath(1, 1));
        use(1, podPath(1));
        ticks(30);
        pods.put(pod(1, "", "", target("TerminationByKubelet") + EVICTED));
        ticks(15);
        assertEquals("evicted", causes());
        assertHas("The pod used 80Mi", line());
        assertEquals(1, counted());
    }

    @Test
    void aContainerThatHadFinishedDoesNotBackdateAnEviction() {
        String spec = "containers: [{name: main}, {name: helper}]";
        String status = dated(mains("{name: main, containerID: ID1}", ended("helper", 7, 0, "Completed")));
        pods.put(pod(1, "", spec, status));
        ticks(90);
        Instant evictedAt = now();
        end("", spec, target("TerminationByKubelet") + EVICTED + ", " + status);
        assertEquals(evictedAt, log().all().getFirst().time());
        assertEquals(1, counted());
    }

    @Test
    void anEvictionThatIsReportedLateSurvivesACrashLoop() {
        node.remove(podPath(1));
        for (int id = 11; id <= 18; id++) {
            ticks(25);
            pods.put(pod(2, "", "", exit(id, 1, "Error")));
        }
        pods.put(pod(1, "", "", target("TerminationByKubelet") + EVICTED));
        ticks(15);
        assertHas(
                "The pod used 80Mi",
                ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "p1"), ProblemText.MAX_COLUMNS));
    }

    @Test
    void aNewPodIsNotBlamedForASlowLeak() {
        use(3_000, podPath(1));
        ticks(400);
        run(2);
        ticks(60);
        end("", "", target("TerminationByKubelet") + EVICTED);
        assertHas("before, shop/p1 stayed at 2.93Gi, 2.88Gi above its request of 50Mi. Suspicion: This pod", line());
    }

    @Test
    void anEvictionNamesThoseThatGrewAndOutlivesThePodByThreeDays() throws IOException {
        node.write(PlainNode.KUBEPODS, "memory.max", (610 << 20) + "\n");
        run(2);
        node.write(containerPath(1, 1), "memory.max", "max\n"); // as in the spec
        node.write(containerPath(2, 2), "memory.max", "max\n");
        use(100, "system.slice", "system.slice/backup.service", "system.slice/calm.service");
        ticks(320);
        for (int i = 1; i <= 40; i++) {
            use(80 + 10 * i, podPath(2));
            use(100 + 5 * i, "system.slice", "system.slice/backup.service");
            ticks(1);
        }
        assertHas("0 in trouble", top());
        pods.put(pod(1, "", "", exit(1, 137, "Error"))); // the reason comes later
        node.remove(podPath(1));
        Pod evicted = pod(1, "", "", target("TerminationByKubelet") + EVICTED);
        ticks(2);
        pods.put(evicted);
        ticks(15);
        restartAgent();
        assertEquals("evicted", causes());
        assertHas("allocatableMemory.available was 50Mi, below the threshold of 100Mi.", line());
        assertHas(
                "The pod used 80Mi, 30Mi above its request of 50Mi. In the 5 minutes before, shop/p2 grew by 400Mi to 480Mi, 430Mi above its"
                        + " request of 50Mi; /system.slice/backup.service grew by 200Mi to 300Mi. Suspicion: Others caused the shortage.",
                line());
        assertHas("evicted because the node was short of memory", top());
        assertEquals(1, log().counts().evictions().getFirst().count());

        pods.remove(evicted);
        node.clock.advanceSeconds(3_500);
        ticks(1);
        assertHas(
                "shop/p2 grew",
                ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "shop/p1"), ProblemText.MAX_COLUMNS));
        node.clock.advanceSeconds(200);
        ticks(1);
        assertEquals(0, counted());
        node.clock.advance(Duration.ofHours(70));
        ticks(1);
        assertHas(
                "shop/p2 grew",
                ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "shop/p1"), ProblemText.MAX_COLUMNS));
        node.clock.advance(Duration.ofHours(2));
        ticks(1);
        assertEquals("", causes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "The node was low on resource: inodes. Threshold quantity: 5k, available: 12. | evicted | inodes",
                "Usage of EmptyDir volume \"cache\" exceeds the limit \"1Gi\".                | evicted | ephemeral-storage",
                "Words of a later kubelet.                                                    | evicted | unknown",
                "Pod was rejected: The node had condition: [MemoryPressure].                  | stopped |",
            })
    void otherEvictionsQuoteTheKubelet(String message, String cause, @Nullable String resource) {
        end("", "", "phase: Failed, reason: Evicted, message: '" + message + "'");
        assertEquals(cause, causes());
        assertHas(message.substring(0, message.length() - 1), line());
        assertEquals(
                Stream.ofNullable(resource).toList(),
                log().counts().evictions().stream()
                        .map(count -> count.key().cause())
                        .toList());
    }

    @Test
    void aPodWithoutARunningContainerIsEvictedFirst() {
        run(2);
        use(1, podPath(1));
        assertEquals(2, PodSearch.explain(Diagnosed.of(sampler), "p1").evictionRank());
        end("", "restartPolicy: Always", exit(1, 1, "Error"));
        assertEquals(1, PodSearch.explain(Diagnosed.of(sampler), "p1").evictionRank());
    }
}
