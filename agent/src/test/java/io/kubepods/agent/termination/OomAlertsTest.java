package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricGroup;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.diagnosis.report.reporter.IncidentReporter;
import io.kubepods.model.kubelet.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OOM kills that the agent does not see as they happen, and their alerts. Pod 2 is the one that is killed. */
@Tag("long")
class OomAlertsTest extends TerminationsNode {
    private static final String LIMITED = "containers: [{name: main, resources: {limits: {memory: 1Gi}}}]";
    private static final String JOB = "restartPolicy: Never, " + LIMITED;
    private static final String AT_ITS_LIMIT = "oom shop/p2/main oom_killed container_limit 1Gi";
    private static final String TWO =
            "containers: [{name: main, resources: {limits: {memory: 1Gi}}}, {name: cache, resources: {limits: {memory: 64Mi}}}]";
    private static final String CACHE_AT_ITS_LIMIT = "oom shop/p2/cache oom_killed container_limit 64Mi";

    /** All label sets that were ever scraped. */
    private final Set<String> alerts = new TreeSet<>();

    private void scrapeFor(int seconds) throws IOException {
        for (int i = 0; i < seconds / 5; i++) {
            ticks(5);
            for (Exposition.Sample alert : Exposition.of(
                    ServedCounters.read(new NodeMetrics(Diagnosed.of(sampler)), Format.TEXT), "kubepods_alert")) {
                String subject = Stream.of("namespace", "pod", "container")
                        .map(alert::label)
                        .collect(Collectors.joining("/"));
                alerts.add(String.join(
                                " ",
                                alert.label("alert"),
                                subject,
                                alert.label("problem"),
                                alert.label("cause"),
                                alert.label("limit"))
                        .strip());
            }
        }
    }

    private void runLimited() {
        run(2);
        pods.put(pod(2, "", LIMITED, mains(running("main", 2))));
    }

    private void kill(String cgroupAtLimit, int container) {
        node.count(cgroupAtLimit, PlainNode.Event.OOM, 1);
        node.count(containerPath(2, container), PlainNode.Event.OOM_KILL, 2);
        node.count(containerPath(2, container), PlainNode.Event.OOM_GROUP_KILL, 1);
        node.remove(containerPath(2, container));
    }

    private void killAndShowIt() {
        kill(containerPath(2, 2), 2);
        pods.put(pod(2, "", LIMITED, exit(2, 137, "OOMKilled")));
    }

    /** An upgrade brings a new emptyDir. */
    private void replaceAgentsPod(boolean keepsState) throws IOException {
        agent.stop();
        if (!keepsState) {
            agent.deleteState();
            Files.setLastModifiedTime(stateFile.getParent(), FileTime.from(now()));
        }
    }

    private void startAfterDowntime() throws IOException {
        node.clock.advanceSeconds(20);
        startAgent();
        scrapeFor(90);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillDuringAnUpgradeAlerts(boolean keepsState) throws IOException {
        runLimited();
        scrapeFor(10);
        replaceAgentsPod(keepsState);
        node.clock.advanceSeconds(5);
        killAndShowIt();
        startAfterDowntime();

        assertEquals(Set.of(AT_ITS_LIMIT), alerts);
    }

    /** The new agent has the same labels for a kill of the last minute. For an older one, it stays silent. */
    @ParameterizedTest
    @CsvSource({"20, 1", "70, 0"})
    void aKillBeforeAnUpgradeWithoutStateDoesNotAlertTwice(int secondsBefore, int seriesOfNewAgent) throws IOException {
        runLimited();
        scrapeFor(10);
        killAndShowIt();
        scrapeFor(secondsBefore);
        Set<String> before = Set.copyOf(alerts);
        alerts.clear();
        replaceAgentsPod(false);
        startAfterDowntime();

        assertEquals(Set.of(AT_ITS_LIMIT), before);
        assertTrue(before.containsAll(alerts), alerts::toString);
        assertEquals(seriesOfNewAgent, alerts.size());
    }

    /** Operators disable the group to hide the problems of one tenant from the others. */
    @Test
    void disablingProblemsAlsoHidesAlerts() throws IOException {
        runLimited();
        scrapeFor(10);
        killAndShowIt();
        scrapeFor(30);
        NodeMetrics hidden =
                new NodeMetrics(Diagnosed.of(sampler), new MetricSettings(Map.of(), Set.of(MetricGroup.PROBLEMS)));

        assertEquals(Set.of(AT_ITS_LIMIT), alerts);
        assertEquals(List.of(), Exposition.of(ServedCounters.read(hidden, Format.TEXT), "kubepods_alert"));
    }

    private void runShortJobWithoutAgent() {
        agent.stop();
        node.clock.advanceSeconds(5);
        run(2);
        kill(podPath(2), 2);
        node.remove(podPath(2));
    }

    @ParameterizedTest
    @CsvSource({"Error, killed", "OOMKilled, oom_killed"})
    void aJobThatIsKilledDuringARestartIsNamed(String reason, String problem) throws IOException {
        runShortJobWithoutAgent();
        pods.put(pod(2, "", JOB, "phase: Failed, " + exit(2, 137, reason)));
        startAfterDowntime();

        assertEquals(Set.of("oom shop/p2/main " + problem + " unknown"), alerts);
        String lines = log().all().stream().map(IncidentReporter::line).collect(Collectors.joining("\n"));
        assertTrue(
                lines.matches(
                        "(?s).*Container shop/p2/main: [^\n]*(Suspicion: It was OOM-killed|OOM-killed at an unknown limit).*"),
                lines);
        assertFalse(lines.contains("deleted"), lines);
    }

    /** A busy kubelet takes a minute to clean up. The agent skips the empty cgroup until the API has named its pod. */
    @ParameterizedTest
    @CsvSource({"Error, killed", "OOMKilled, oom_killed"})
    void aJobWhoseEmptyCgroupOutlastsTheRestartAlertsOnce(String reason, String problem) throws IOException {
        agent.stop();
        node.clock.advanceSeconds(5);
        run(2);
        kill(podPath(2), 2);
        node.write(podPath(2), "cgroup.events", "populated 0\nfrozen 0\n");
        Pod killed = pod(2, "", JOB, "phase: Running, " + exit(2, 137, reason));
        pods = new ApiPods(this::nanos);
        node.clock.advanceSeconds(20);
        startAgent();
        ticks(3);
        pods.put(killed);
        scrapeFor(90);

        assertEquals(Set.of("oom shop/p2/main " + problem + " unknown"), alerts);
    }

    @Test
    void anEarlierKillDoesNotHideThatOfADeletedPod() throws IOException {
        replaceAgentsPod(false);
        node.clock.advanceSeconds(5);
        pods.put(pod(3, "", JOB, "phase: Failed, " + exit(3, 137, "OOMKilled")));
        startAfterDowntime();
        runShortJobWithoutAgent();
        startAfterDowntime();

        assertEquals(Set.of("oom shop/p3/main oom_killed unknown", "oom_in_unknown_pod //"), alerts);
    }

    @Test
    void aJobThatGetsSigkillDuringARestartIsNoOomIfTheKernelCountedNone() throws IOException {
        agent.stop();
        node.clock.advanceSeconds(5);
        pods.put(pod(2, "", JOB, "phase: Failed, " + exit(2, 137, "Error")));
        startAfterDowntime();

        assertEquals(Set.of(), alerts);
    }

    private void runTwoContainers() {
        run(2);
        node.add(uid(2), id(3));
        node.writeEvents(containerPath(2, 3));
        node.write(containerPath(2, 3), "memory.max", (64 << 20) + "\n");
        pods.put(pod(2, "", TWO, mains(running("main", 2), running("cache", 3))));
    }

    private void killBoth(int secondsUntilStatus) throws IOException {
        runTwoContainers();
        scrapeFor(10);
        kill(containerPath(2, 2), 2);
        kill(containerPath(2, 3), 3);
        Pod killed = pod(2, "", TWO, mains(ended("main", 2, 137, "OOMKilled"), ended("cache", 3, 137, "OOMKilled")));
        scrapeFor(secondsUntilStatus);
        pods.put(killed);
        scrapeFor(200);
    }

    @Test
    void twoContainersThatAreKilledWithinASecondBothAlert() throws IOException {
        killBoth(5);

        assertEquals(Set.of(AT_ITS_LIMIT, CACHE_AT_ITS_LIMIT), alerts);
    }

    @Test
    void aStatusThatComesAfterTheAlertDoesNotRepeatIt() throws IOException {
        killBoth(40);

        assertEquals(Set.of("oom shop/p2/ oom_killed container_limit"), alerts);
        assertEquals(
                Set.of("main", "cache"),
                log().kills().stream().map(kill -> kill.containerName()).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAlertNeverHasTheIdOfAContainer(boolean isNamedInTime) throws IOException {
        runTwoContainers();
        Pod running = pod(2, "", TWO, mains(running("main", 2), running("cache", 3)));
        pods = new ApiPods(this::nanos);
        pods.put(pod(2, "", TWO, mains(running("main", 2))));
        restartAgent();
        scrapeFor(10);
        kill(containerPath(2, 3), 3);
        Pod killed = pod(2, "", TWO, mains(running("main", 2), ended("cache", 3, 137, "Error")));
        scrapeFor(15);
        if (isNamedInTime) {
            pods.put(running);
        }
        scrapeFor(30);
        pods.put(killed);
        scrapeFor(200);

        assertEquals(Set.of(CACHE_AT_ITS_LIMIT), alerts);
    }

    @Test
    void aKillThatTheKernelLogHasLostIsNotGivenToAnotherContainer() throws IOException {
        Files.writeString(node.kmsg, "6,1,1000,-;booted\n");
        restartAgent();
        agent.stop();
        node.clock.advanceSeconds(5);
        runTwoContainers();
        kill(containerPath(2, 3), 3);
        kill(containerPath(2, 2), 2);
        logKillOfMain(containerPath(2, 2));
        pods.put(pod(2, "", TWO, mains(ended("main", 2, 137, "OOMKilled"), ended("cache", 3, 137, "Error"))));
        startAfterDowntime();

        assertEquals(Set.of(AT_ITS_LIMIT, CACHE_AT_ITS_LIMIT), alerts);
    }

    private void logKillOfMain(String cgroupAtLimit) throws IOException {
        String report = """
                4,10,%1$d,-;dd invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=999
                6,11,%1$d,-;memory: usage 1048576kB, limit 1048576kB, failcnt 18
                6,12,%1$d,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/%2$s,task_memcg=/%3$s,task=dd,pid=77,uid=0
                3,13,%1$d,-;Memory cgroup out of memory: Killed process 77 (dd) total-vm:1100000kB, anon-rss:1048000kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:64kB oom_score_adj:999
                """.formatted(nanos() / 1_000, cgroupAtLimit, containerPath(2, 2));
        Files.writeString(node.kmsg, report, StandardOpenOption.APPEND);
    }

    /** The sandbox is charged to the pod too, so the kernel names the pod's cgroup. */
    @ParameterizedTest
    @CsvSource({"false, " + AT_ITS_LIMIT, "true, oom_in_unknown_pod //"})
    void theKernelLogHasAShortPodOfTheDowntime(boolean isDeleted, String alert) throws IOException {
        Files.writeString(node.kmsg, "6,1,1000,-;booted\n");
        restartAgent();
        runShortJobWithoutAgent();
        logKillOfMain(podPath(2));
        pods = isDeleted ? new ApiPods(this::nanos) : pods;
        if (!isDeleted) {
            pods.put(pod(2, "", JOB, "phase: Failed, " + exit(2, 137, "OOMKilled")));
        }
        startAfterDowntime();

        assertEquals(Set.of(alert), alerts);
    }

    /** The service has taken the rest of the node's 3Gi, and has ended between two reads. */
    @ParameterizedTest
    @CsvSource({"201, A process took much memory", "2800, This pod caused the shortage"})
    void aPodIsBlamedOnlyIfItExplainsTheShortage(int mebibytes, String suspicion) throws IOException {
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 3145728 kB\n");
        scrapeFor(320);
        use(mebibytes, podPath(1));
        ticks(15);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        scrapeFor(15);

        assertHas("Suspicion: " + suspicion, line());
        assertEquals(Set.of("node_oom //  node", "node_oom_victim shop/p1/main node_oom_killed node"), alerts);
    }
}
