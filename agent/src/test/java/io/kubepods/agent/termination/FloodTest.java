package io.kubepods.agent.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.InMemory;
import io.kubepods.Seed;
import io.kubepods.agent.http.HttpServer;
import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.http.ServerSecurity;
import io.kubepods.agent.plugin.SimulatedCluster;
import io.kubepods.agent.termination.TenantNode.TenantPod;
import io.kubepods.agent.view.Routes;
import io.kubepods.termination.Termination;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The namespace ci has more abnormal ends than the agent keeps. */
@Tag("any-jdk")
@Tag("stress")
class FloodTest {
    private final Path directory;
    private final TenantNode node;

    FloodTest(@TempDir(factory = InMemory.class) Path directory) throws IOException {
        this.directory = directory;
        node = new TenantNode(directory);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<TenantPod> runInCi(String name, int count) {
        List<TenantPod> pods = IntStream.range(0, count)
                .mapToObj(i -> node.run("ci", name + "-" + i))
                .toList();
        node.ticks(2);
        return pods;
    }

    private void killInLoop(List<TenantPod> pods, int times) {
        for (int i = 0; i < times; i++) {
            pods.forEach(TenantPod::oom);
            node.ticks(4);
            pods.forEach(pod -> pod.crash(137));
            node.ticks(2);
        }
    }

    private void failJobs(String name, int count) {
        for (int first = 0; first < count; first += 50) {
            runInCi(name + first, Math.min(50, count - first)).forEach(job -> job.finish(1));
        }
        node.ticks(15);
    }

    private void ask(Consumer<SimulatedCluster> questions) throws Exception {
        Routes routes = new Routes(node.sampler, "oak", "1", "/metrics");
        try (SimulatedCluster cluster = new SimulatedCluster(directory);
                HttpServer agent =
                        HttpServer.start(new ListenAddress("127.0.0.1", 0), routes.byPath(), ServerSecurity.NONE)) {
            cluster.addAgent("oak", agent.address().getPort(), "HTTP");
            cluster.add("{kind: Namespace, metadata: {name: ci}}");
            cluster.add("{kind: Namespace, metadata: {name: bank}}");
            questions.accept(cluster);
        }
    }

    @Test
    void thePluginFindsAnotherNamespacesOomKill() throws Exception {
        TenantPod db = node.run("bank", "db");
        node.ticks(2);
        db.oom();
        node.ticks(4);
        db.finish(137);
        node.ticks(2);
        db.delete();
        killInLoop(runInCi("build", 26), 5);
        ask(cluster -> {
            cluster.run("incidents -n bank").exits(0).has("^1 incident .*\n.*\n.*bank/db");
            cluster.run("explain db -n bank").exits(0).has("OOM");
            cluster.run("incidents -n shop").exits(0).has("^0 incidents");
            cluster.run("incidents -n ci").exits(2).has("INCOMPLETE.*\n  oak: the agent had too many incidents");
            cluster.run("incidents -A").exits(2);
            cluster.run("incidents -n ci --since 1m").exits(0).has("^0 incidents");
        });
    }

    @Test
    void explainSaysThatARecordWasDroppedAlsoAfterARestart() throws Exception {
        TenantPod running = node.run("ci", "running");
        TenantPod gone = node.run("ci", "gone");
        node.run("ci", "healthy");
        node.ticks(2);
        running.crash(1);
        gone.finish(1);
        node.ticks(10);
        failJobs("job", 150);
        node.restartAgent();
        ask(cluster -> {
            cluster.run("explain running -n ci")
                    .exits(2)
                    .has("ends up to .*the agent had too many")
                    .has("INCOMPLETE");
            cluster.run("explain gone -n ci").exits(2).has("INCOMPLETE");
            cluster.run("explain healthy -n ci").exits(0);
            cluster.run("explain typo -n ci").exits(1);
            cluster.run("incidents -n ci").exits(2);
        });
    }

    @Test
    void aFloodDoesNotHideAnEndThatTheAgentFindsLate() throws IOException {
        TenantPod db = node.run("bank", "db");
        node.ticks(2);
        runInCi("job", 150).forEach(job -> job.finish(1));
        node.ticks(6);
        node.stopAgent();
        node.setClock(Duration.ofSeconds(-11)); // the status arrives late
        db.crash(1);
        node.setClock(Duration.ofSeconds(11));
        node.startAgent();
        assertEquals(1, node.ends("bank").size());
        assertEquals(List.of(1L, 150L), List.of(node.counted("bank"), node.counted("ci")));
    }

    @Test
    void seriesAndLogLinesSurviveAFlood() {
        TenantPod db = node.run("bank", "db");
        node.ticks(2);
        db.evict();
        node.ticks(15);
        failJobs("job", 550);
        assertEquals(1, node.counted("bank"));
        assertEquals(1, node.log().counts().evictions().size());
        assertEquals(
                List.of(551L - 128, 552L - 500),
                List.of(node.log().gaps().dropped(), node.log().droppedCounts()));
        TenantPod api = node.run("shop", "api");
        node.ticks(2);
        api.crash(1);
        node.ticks(15);
        List<String> news = node.sampler.terminations(Terminations::drainNews).stream()
                .map(Termination::pod)
                .toList();
        assertTrue(news.containsAll(List.of("db", "api")), news::toString);
    }

    @Test
    void theLastValuesOfAContainerSurviveAFlood() {
        TenantPod db = node.run("bank", "db");
        node.ticks(2);
        List<TenantPod> jobs = runInCi("job", 300);
        db.finish(1);
        node.ticks(1);
        jobs.forEach(job -> job.finish(0));
        node.ticks(15);
        assertFalse(node.ends("bank").get(0).history().isEmpty());
    }

    @Test
    void aJobThatCompletesLeavesNothingToSave() {
        node.log().save();
        runInCi("job", 3).forEach(job -> job.finish(0).delete());
        node.ticks(40);
        assertFalse(node.log().isUnsaved());
    }

    @Test
    void everyOtherNamespaceKeepsItsLastIncident() throws IOException {
        Random random = Seed.random(FloodTest.class);
        Map<String, String> lastEnd = new HashMap<>();
        Map<String, String> lastOom = new HashMap<>();
        Map<String, Long> ends = new HashMap<>();
        List<TenantPod> replicas = runInCi("replica", 30);
        for (int round = 0; round < 10; round++) {
            for (int i = random.nextInt(5); i >= 0; i--) {
                String namespace = "team-" + random.nextInt(12);
                String name = "app-" + round + "-" + i;
                if (endSomehow(node.run(namespace, name), random)) {
                    lastOom.put(namespace, name);
                }
                lastEnd.put(namespace, name);
                ends.merge(namespace, 1L, Long::sum);
            }
            killInLoop(replicas, 1 + random.nextInt(2));
            failJobs("job-" + round + "-", 40 + random.nextInt(40));
            if (round == 9 || random.nextInt(4) == 0) {
                node.restartAgent();
            }
            lastEnd.forEach((namespace, pod) -> {
                assertEquals(
                        List.of(pod),
                        node.ends(namespace).stream()
                                .limit(1)
                                .map(Termination::pod)
                                .toList());
                assertEquals(ends.get(namespace), node.counted(namespace), namespace);
            });
            lastOom.forEach((namespace, pod) -> assertTrue(
                    node.sampler.ooms().stream().anyMatch(oom -> oom.pod().equals(pod)), pod));
        }
    }

    /** Returns true for an OOM kill. */
    private boolean endSomehow(TenantPod pod, Random random) {
        node.ticks(2);
        int kind = random.nextInt(3);
        switch (kind) {
            case 0 -> {
                pod.oom();
                node.ticks(4);
                pod.finish(137);
            }
            case 1 -> pod.finish(1);
            default -> pod.evict();
        }
        node.ticks(1);
        if (random.nextBoolean()) {
            pod.delete();
        }
        return kind == 0;
    }
}
