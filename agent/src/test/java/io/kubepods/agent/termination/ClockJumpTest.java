package io.kubepods.agent.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.InMemory;
import io.kubepods.agent.termination.TenantNode.TenantPod;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The wall clock is set after ci/loop has crashed eight times. */
@Tag("any-jdk")
@Tag("stress")
class ClockJumpTest {
    private final TenantNode node;
    private final TenantPod loop;
    private final TenantPod db;

    ClockJumpTest(@TempDir(factory = InMemory.class) Path directory) throws IOException {
        node = new TenantNode(directory);
        loop = node.run("ci", "loop");
        db = node.run("bank", "db");
        node.ticks(2);
        for (int i = 0; i < 8; i++) {
            loop.crash(1);
            node.ticks(10);
        }
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void assertCounted(long inCi, long inBank) throws IOException {
        for (int run = 0; run < 2; run++) {
            node.ticks(35);
            assertEquals(List.of(inCi, inBank), List.of(node.counted("ci"), node.counted("bank")));
            assertEquals(inBank, node.ends("bank").size());
            node.log()
                    .counts()
                    .containers()
                    .forEach(count -> assertFalse(count.last().isAfter(node.now()), count::toString));
            node.restartAgent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 2, -200_000, 500_000})
    void endsAfterAJump(int hours) throws IOException {
        node.setClock(Duration.ofHours(hours));
        node.ticks(1);
        Instant time = node.now();
        db.crash(1);
        loop.crash(1);
        assertCounted(9, 1);
        assertEquals(time, node.ends("ci").get(0).time());
        assertTrue(node.ends("bank").get(0).containers().get(0).watched());
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 2})
    void anEndJustBeforeAJump(int hours) throws IOException {
        db.crash(1);
        node.ticks(1);
        node.setClock(Duration.ofHours(hours));
        assertCounted(8, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 2})
    void aJumpWhileTheAgentIsDown(int hours) throws IOException {
        node.stopAgent();
        db.crash(1);
        node.setClock(Duration.ofHours(hours));
        db.finish(1);
        loop.crash(1);
        node.startAgent();
        assertCounted(9, 2);
    }

    @Test
    void droppedEndsAreNotCountedAgain() throws IOException {
        List<TenantPod> jobs = IntStream.range(0, 300)
                .mapToObj(i -> node.run("ci", "job-" + i))
                .toList();
        node.ticks(2);
        jobs.forEach(job -> job.finish(1));
        node.ticks(10);
        node.setClock(Duration.ofSeconds(-20)); // the next agent runs at the time of these ends
        node.restartAgent();
        node.setClock(Duration.ofHours(-1));
        loop.crash(1);
        db.crash(1);
        assertCounted(309, 1);
    }

    @Test
    void anEarlierOomKillDoesNotExplainALaterCrash() {
        db.oom();
        node.ticks(60);
        node.setClock(Duration.ofHours(-1));
        db.crash(1);
        node.ticks(15);
        assertEquals(
                List.of(TerminationCause.ERROR, TerminationCause.OOM),
                node.ends("bank").stream().map(Termination::cause).toList());
    }

    @Test
    void anOlderVersionsLimitHidesOnlyEndsFromBeforeTheStart() throws IOException {
        node.stopAgent();
        ObjectNode state = (ObjectNode) JsonMapper.shared().readTree(node.stateFile);
        ObjectNode ends = state.withObjectProperty("terminations").retain("counts");
        ends.put("forgottenUntil", node.now().toString()).putArray("records");
        Files.writeString(node.stateFile, state.toString());
        node.setClock(Duration.ofHours(-1));
        node.startAgent();
        db.crash(1);
        assertCounted(8, 1);
    }
}
