package io.kubepods.oom;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static io.kubepods.oom.OomNode.BURSTABLE;
import static io.kubepods.oom.OomNode.KUBEPODS;
import static io.kubepods.oom.OomNode.MACHINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.SimulatedNode;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.sampler.NodeScenario;
import io.kubepods.sampler.SavedState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kernel log names the cause and the killed process, but adds no counts. */
class OomLogTest extends NodeScenario {
    private static final String LIMIT = "20971520";

    private final Deque<String> log = new ArrayDeque<>();
    private long sequence = 100;
    private long timestampUsec = 100_000;

    @BeforeEach
    void makeNode() {
        record(
                6,
                "oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/"
                        + containerPath(1, 1) + ",task=old,pid=1,uid=0");
        record(
                3,
                "Out of memory: Killed process 1 (old) total-vm:1kB, anon-rss:1kB, file-rss:0kB, shmem-rss:0kB, UID:0"
                        + " pgtables:1kB oom_score_adj:0");
        watchLog();
        oom.container(1, 1, "max", LIMIT);
        oom.container(1, 2, "max", LIMIT);
        node.name(uid(1), "shop-0", Map.of(id(1), "api", id(2), "log"));
        oom.tick();
    }

    private void watchLog() {
        node.sampler.settings().watch(SimulatedNode.kernelLog(log));
    }

    private void record(int priority, String text) {
        log.add(priority + "," + sequence++ + "," + timestampUsec + ",-;" + text + "\n");
    }

    /** The kernel's lines about a group kill. */
    private void report(String domain, String container, int pid, String prefix) {
        reportOne(domain, container, pid, prefix);
        record(6, "Tasks in " + prefix + "/" + container + " are going to be killed due to memory.oom.group set");
        kill(domain, pid);
    }

    /** The kernel's lines about an OOM that kills one process. */
    private void reportOne(String domain, String container, int pid, String prefix) {
        record(
                6,
                "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=x,mems_allowed=0,"
                        + (domain.isEmpty() ? "global_oom" : "oom_memcg=" + prefix + "/" + domain) + ",task_memcg="
                        + prefix + "/"
                        + container + ",task=java,pid=" + pid + ",uid=0");
        kill(domain, pid);
    }

    private void kill(String domain, int pid) {
        record(
                3,
                (domain.isEmpty() ? "Out of memory" : "Memory cgroup out of memory") + ": Killed process " + pid
                        + " (java) total-vm:33860kB, anon-rss:20000kB, file-rss:4kB, shmem-rss:0kB, UID:0"
                        + " pgtables:104kB oom_score_adj:985");
    }

    @Test
    void anOomThatKillsTheWholePodHasItsVictim() {
        node.write(podPath(1), "memory.oom.group", "1\n");
        oom.tick();
        oom.ooms(podPath(1), 1);
        oom.groupKill(podPath(1));
        oom.victims(containerPath(1, 1), 1);
        oom.victims(containerPath(1, 2), 2);
        report(podPath(1), containerPath(1, 2), 58, "");
        kill(podPath(1), 59);
        oom.settle();
        assertEquals(OomCause.POD_LIMIT, only().cause());
        assertEquals(3, only().kills());
        assertEquals(58, Objects.requireNonNull(only().victim()).pid());
    }

    private OomIncident only() {
        List<OomIncident> all = node.sampler.ooms();
        assertEquals(1, all.size());
        return all.getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "inner, inner_limit",
        "container, container_limit",
        "pod, pod_limit",
        "burstable, qos_limit",
        "kubepods, node_allocatable",
        "machine, node",
        "node container, node",
    })
    void theLimitThatTheLogNames(String where, String cause) {
        String domain = switch (where) {
            case "inner" -> containerPath(1, 1) + "/docker/3f2a";
            case "container" -> containerPath(1, 1);
            case "pod" -> podPath(1);
            case "burstable" -> BURSTABLE;
            case "kubepods" -> KUBEPODS;
            case "machine" -> MACHINE;
            default -> "docker/node";
        };
        oom.atLimitOf(MACHINE).killsContainer(containerPath(1, 1)); // no counter shows which limit was hit
        report(domain, where.equals("inner") ? domain : containerPath(1, 1), 4711, "");
        oom.settle();
        assertEquals("2 " + cause + "=1", oom.shown("shop-0/api"));
        OomKill victim = Objects.requireNonNull(only().victim());
        assertEquals(4711, victim.pid());
        assertEquals(20_000L << 10, victim.anonRss());
        assertEquals(2, only().kills());
    }

    @Test
    void pathsInKindStartWithTheNodesCgroup() {
        oom.atLimitOf(MACHINE).killsContainer(containerPath(1, 1));
        report(podPath(1), containerPath(1, 1), 4711, "/docker/" + id(77) + "/kubelet.slice");
        oom.settle();
        assertEquals("2 pod_limit=1", oom.shown("shop-0/api"));
    }

    @Test
    void logNamesTheKilledOneOfTwoRemovedContainers() {
        oom.killAtOwnLimit(containerPath(1, 2));
        report(containerPath(1, 2), containerPath(1, 2), 4711, "");
        oom.remove(containerPath(1, 2));
        oom.remove(containerPath(1, 1));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("shop-0/log"));
        assertEquals("0", oom.shown("shop-0"));
    }

    /** Without memory.oom.group, each kill is an OOM of its own. */
    @Test
    void countsEachOomOfAContainerRemovedDuringTheDowntime() {
        String container = containerPath(1, 2);
        for (int pid = 4711; pid <= 4712; pid++) {
            oom.atLimitOf(container).killsOneProcessOf(container);
            reportOne(container, container, pid, "");
        }
        oom.remove(container);
        oom.restart();
        watchLog();
        oom.settle();
        assertEquals("2 container_limit=2", oom.shown("shop-0/log"));
    }

    @Test
    void logAndApiNameAnUnseenContainer() {
        oom.container(1, 3, "max", LIMIT);
        oom.killAtOwnLimit(containerPath(1, 3));
        report(containerPath(1, 3), containerPath(1, 3), 4711, "");
        oom.remove(containerPath(1, 3));
        oom.settle();
        node.name(uid(1), "shop-0", Map.of(id(1), "api", id(2), "log", id(3), "init~"));
        oom.settle();
        assertEquals("2 container_limit=1", oom.shown("shop-0/init"));
    }

    /** The first lines are in the log long before the kernel has killed the last process. */
    @Test
    void groupKillThatTakesLong() {
        report(containerPath(1, 1), containerPath(1, 1), 4711, "");
        oom.atLimitOf(MACHINE).killsContainer(containerPath(1, 1));
        for (int i = 0; i < 20; i++) {
            oom.tick();
            oom.victims(containerPath(1, 1), 50);
        }
        oom.settle();
        assertEquals("1002 container_limit=1", oom.shown("shop-0/api"));
        assertEquals(4711, Objects.requireNonNull(only().victim()).pid());
    }

    @Test
    void countsNothingFromTheLogAlone() {
        report(containerPath(1, 1), containerPath(1, 1), 4711, "");
        report(containerPath(9, 9), containerPath(9, 9), 4712, "");
        oom.settle();
        assertEquals("0", oom.shown("shop-0/api"));
        assertEquals(List.of(), node.sampler.ooms());
    }

    @Test
    void ignoresRecordsFromUserSpace() {
        oom.killAtOwnLimit(containerPath(1, 1));
        record(
                11,
                "Memory cgroup out of memory: Killed process 1 (init) total-vm:1kB, anon-rss:1kB, file-rss:1kB,"
                        + " shmem-rss:0kB, UID:0 pgtables:1kB oom_score_adj:0");
        oom.settle();
        assertEquals(OomCause.CONTAINER_LIMIT, only().cause());
        assertNull(only().victim());
    }

    @Test
    void findsTheContainerByPidIfThePathIsMissing() {
        node.init(containerPath(1, 1), 200, "java");
        oom.shown();
        oom.killAtOwnLimit(containerPath(1, 1));
        kill(containerPath(1, 1), 200);
        oom.settle();
        assertEquals(200, Objects.requireNonNull(only().victim()).pid());
    }

    /** Records from before the agent's start do not belong to the kills that it counts. */
    @Test
    void ignoresOldRecords() {
        oom.killAndSettle(containerPath(1, 1));
        assertNull(only().victim());
        assertEquals(OomCause.CONTAINER_LIMIT, only().cause());
    }

    @Test
    void countsLostRecords() {
        assertEquals(0, node.sampler.status().lostLogRecords());
        sequence += 7;
        record(6, "something");
        oom.tick();
        assertEquals(7, node.sampler.status().lostLogRecords());
    }

    private void killAndReport(int pod, int container) {
        String path = containerPath(pod, container);
        oom.killAtOwnLimit(path);
        report(path, path, 4_700 + container, "");
    }

    private void restart() {
        oom.restart();
        watchLog();
        oom.settle();
    }

    private void pass(Duration time) {
        node.clock.advance(time);
        timestampUsec += time.toNanos() / 1_000;
    }

    @Test
    void killsDuringTheDowntimeHaveTheTimesOfTheLog() {
        record(6, "a record that shows the offset of the log's clock");
        new SavedState(node.sampler).markUnsaved();
        oom.tick();
        pass(Duration.ofDays(1));
        killAndReport(1, 2);
        pass(Duration.ofDays(2));
        killAndReport(1, 1);
        pass(Duration.ofDays(4).plusHours(1));
        restart();

        assertEquals(
                List.of("api 4", "log 6"),
                node.sampler.ooms().stream()
                        .map(each -> each.container() + " "
                                + Duration.between(each.time(), node.clock.instant())
                                        .toDays())
                        .toList());
    }

    /** The second pod is a Job that also started during the downtime. The third had no OOM. */
    @Test
    void logNamesPodsDeletedDuringTheDowntime() {
        oom.container(3, 4, "max", LIMIT);
        oom.tick();
        oom.container(2, 3, "max", LIMIT);
        node.name(uid(2), "job-0", Map.of(id(3), "work"));
        killAndReport(1, 1);
        killAndReport(2, 3);
        killAndReport(1, 2);
        List.of(1, 2, 3).forEach(pod -> oom.remove(podPath(pod)));
        node.pods.remove(uid(1));
        restart();

        for (String container : List.of("shop-0/api", "shop-0/log", "job-0/work")) {
            assertEquals("2 container_limit=1", oom.shown(container), container);
        }
        assertEquals("6 container_limit=3", oom.shown("kubepods"));
    }

    @Test
    void aDeletedPodOfAnotherKindNodeGetsNoKills() {
        report(containerPath(9, 9), containerPath(9, 9), 4711, "/docker/" + id(77));
        killAndReport(1, 1);
        oom.remove(podPath(1));
        restart();

        assertEquals("api", only().container());
    }

    @Test
    void aReportThatWaitedAtTheStopIsReadAgain() {
        killAndReport(1, 1);
        List<String> records = List.copyOf(log);
        new SavedState(node.sampler).markUnsaved();
        oom.tick();
        log.addAll(records);
        restart();

        assertEquals(4_701, Objects.requireNonNull(only().victim()).pid());
    }

    @Test
    void skipsReportsOfKillsThatAnAgentWithoutTheLogHasCounted() {
        killAndReport(1, 1);
        oom.restartAndSettle();
        restart();
        oom.killAtOwnLimit(containerPath(1, 1));
        report(containerPath(1, 1), containerPath(1, 1), 58, "");
        oom.settle();

        assertEquals(
                58,
                Objects.requireNonNull(node.sampler.ooms().getFirst().victim()).pid());
    }
}
