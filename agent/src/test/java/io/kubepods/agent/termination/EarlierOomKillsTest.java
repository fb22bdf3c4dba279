package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.oom.incident.OomIncident;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OOM kills from before the agent's first start, of which the status says only Error. */
@Tag("long")
class EarlierOomKillsTest extends TerminationsNode {
    private void countKill(String limitOf) {
        node.count(limitOf, PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 2);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_GROUP_KILL, 1);
    }

    /** @param restarts before the instance that has ended */
    private void startAfterEnd(int code, int restarts) {
        installAgent();
        pods.put(pod(
                1,
                "",
                ALWAYS,
                exit(1, code, "Error").replace("{name: main,", "{name: main, restartCount: " + restarts + ",")));
        node.clock.advanceSeconds(5);
    }

    private void watchLog(int container, long atSecond, boolean isGroupKill) {
        String cgroup = "/" + containerPath(1, container);
        String killed = "Memory cgroup out of memory: Killed process 7 (java) total-vm:1kB, anon-rss:1kB, file-rss:0kB,"
                + " shmem-rss:0kB, UID:0 pgtables:1kB oom_score_adj:0";
        Deque<String> lines = new ArrayDeque<>(List.of(
                "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=/,mems_allowed=0,oom_memcg=" + cgroup
                        + ",task_memcg=" + cgroup + ",task=java,pid=7,uid=0",
                killed));
        if (isGroupKill) {
            lines.addAll(List.of("Tasks in " + cgroup + " are going to be killed due to memory.oom.group set", killed));
        }
        Deque<String> records = new ArrayDeque<>();
        lines.forEach(
                line -> records.add("3," + (90 + records.size()) + "," + atSecond * 1_000_000 + ",-;" + line + "\n"));
        sampler.settings().watch(SimulatedNode.kernelLog(records));
    }

    private OomIncident kill() {
        return Objects.requireNonNull(last().oom());
    }

    @ParameterizedTest
    @CsvSource({"1, 0, false, oom", "1, 18, true, oom", "1, 18, false, killed", "9, 0, true, killed"})
    void theKernelLogNamesTheContainer(int logged, int secondsBefore, boolean isGroupKill, String cause) {
        long killedAt = nanos() / 1_000_000_000 - secondsBefore;
        node.remove(podPath(1));
        startAfterEnd(137, 3);
        watchLog(logged, killedAt, isGroupKill);
        ticks(15);
        assertEquals(cause, causes());
        if (logged == 1) {
            assertEquals("java", Objects.requireNonNull(kill().victim()).command());
            assertEquals("container_limit", kill().cause().label());
        }
        assertEquals(List.of(), sampler.ooms());
    }

    @ParameterizedTest
    @CsvSource({"137, 0, oom, 1", "137, 1, killed, 1", "1, 0, error,"})
    void thePodsCounterProvesAKillIfNoOtherEndCanHaveHadIt(int code, int restarts, String cause, @Nullable Long kills) {
        countKill(containerPath(1, 1));
        node.remove(containerPath(1, 1));
        startAfterEnd(code, restarts);
        ticks(15);
        assertEquals(cause, causes());
        assertEquals(kills, lastContainer().earlierOomKills());
    }

    @Test
    void theCgroupMayStillExistAtTheFirstRead() {
        countKill(containerPath(1, 1));
        startAfterEnd(137, 4);
        ticks(15);
        assertEquals("oom", causes());
        assertEquals("container_limit", kill().cause().label());
    }

    @Test
    void anOldCountDoesNotExplainAnEndThatTheAgentHasWatched() {
        node.add(uid(1), id(9));
        node.writeEvents(containerPath(1, 9));
        node.count(containerPath(1, 9), PlainNode.Event.OOM_KILL, 1);
        node.remove(containerPath(1, 9));
        installAgent();
        ticks(20);
        end("", ALWAYS, exit(1, 137, "Error"));
        assertEquals("killed", causes());
        assertNull(lastContainer().earlierOomKills());
    }
}
