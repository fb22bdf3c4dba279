package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.InMemory;
import io.kubepods.PlainNode;
import io.kubepods.agent.StateFile;
import io.kubepods.agent.pods.PodReader;
import io.kubepods.agent.pods.PodStore;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.Ends;
import io.kubepods.diagnosis.Problem;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.kubelet.Pod;
import io.kubepods.reporter.IncidentReporter;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCount;
import io.kubepods.termination.TerminationLog;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Pods as the API sends them and the kernel's files in, verdicts out. Pod N has the container main with the id N. */
@Tag("any-jdk")
class TerminationsTest {
    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    private static final String DELETED = "deletionTimestamp: NOW";
    private static final String EVICTED =
            "phase: Failed, reason: Evicted, message: 'The node was low on resource: memory."
                    + " Threshold quantity: 100Mi, available: 51200Ki. '";

    private final Path stateFile;
    private final PlainNode node;
    private final PodStore pods = new PodStore(this::nanos);
    private NodeSampler sampler;
    private long second;

    TerminationsTest(@TempDir(factory = InMemory.class) Path directory) throws IOException {
        node = PlainNode.withKubepods(directory);
        stateFile = directory.resolve("state.json");
        Files.writeString(
                Files.createDirectories(node.procfs.resolve("sys/kernel/random"))
                        .resolve("boot_id"),
                "boot");
        sampler = newSampler();
        run(1);
        ticks(20);
    }

    private NodeSampler newSampler() {
        PosixFiles posix = new PosixFiles();
        NodeSampler created = new NodeSampler(posix, posix, node.cgroupfs, node.procfs, pods, this::nanos);
        created.useWallClock(() -> START.plusSeconds(second).toEpochMilli());
        return created;
    }

    @AfterEach
    void close() {
        sampler.close();
    }

    private long nanos() {
        return second * 1_000_000_000L;
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            second++;
            pods.expire();
            sampler.tick();
        }
    }

    private void restartAgent() throws IOException {
        StateFile file = StateFile.open(stateFile, node.procfs);
        sampler.markStateUnsaved();
        file.write(new StateFile.State(Objects.requireNonNull(sampler.takeState("boot")), log().save()), 0);
        sampler.close();
        sampler = newSampler();
        StateFile.State saved = file.read().orElseThrow();
        sampler.restore(saved.ooms());
        log().restore(saved.terminations(), nanos());
        ticks(15);
    }

    private void run(int pod) {
        node.add(uid(pod), id(pod));
        node.writeEvents(podPath(pod));
        node.writeEvents(containerPath(pod, pod));
        node.write(containerPath(pod, pod), "memory.max", (1 << 30) + "\n");
        use(80, podPath(pod), containerPath(pod, pod));
        pods.put(pod(
                pod,
                "",
                "",
                "containerStatuses: [{name: main, containerID: 'c://" + id(pod) + "', state: {running: {}}}]"));
    }

    private void use(long mebibytes, String... cgroups) {
        for (String cgroup : cgroups) {
            node.cgroup(cgroup);
            node.write(cgroup, "memory.current", ((mebibytes + 10) << 20) + "\n");
            node.write(cgroup, "memory.stat", "inactive_file " + (10 << 20) + "\n");
        }
    }

    private Pod pod(int number, String metadata, String spec, String status) {
        String containers = spec.contains("containers:")
                ? ""
                : "containers: [{name: main, resources: {requests: {memory: 50Mi}}}],";
        String yaml = "{metadata: {namespace: shop, name: p%d, uid: %s, %s}, spec: {%s %s}, status: {%s}}"
                .formatted(number, uid(number), metadata, containers, spec, status)
                .replace("NOW", "'" + START.plusSeconds(second) + "'");
        return PodReader.read(YAMLMapper.shared().readTree(yaml), Set.of()).orElseThrow();
    }

    private static String exit(int id, int code, String reason) {
        return "containerStatuses: " + status("main", id, code, reason);
    }

    private static String status(String name, int id, int code, String reason) {
        return "[{name: %s, containerID: 'c://%s', state: {terminated: {exitCode: %d, reason: %s, finishedAt: NOW}}}]"
                .formatted(name, id(id), code, reason);
    }

    private static String target(String reason) {
        return "conditions: [{type: DisruptionTarget, status: 'True', reason: " + reason
                + ", lastTransitionTime: NOW}], ";
    }

    private void end(String metadata, String spec, String status) {
        node.remove(containerPath(1, 1));
        pods.put(pod(1, metadata, spec, status));
        ticks(15);
    }

    private void waitForIo(int seconds, double share) {
        for (int i = 0; i <= seconds; i++) {
            String line = " avg10=0.00 avg60=0.00 avg300=0.00 total=" + Math.round(i * share * 1e6) + "\n";
            PlainNode.upwards(containerPath(1, 1))
                    .forEach(at -> node.write(at, "io.pressure", "some" + line + "full" + line));
            node.write(containerPath(1, 1), "cpu.stat", PlainNode.cpuStat(1_000_000 + i * 1_000L, 0, 0, 0));
            ticks(1);
        }
    }

    private TerminationLog log() {
        return sampler.terminations(Terminations::log);
    }

    private String causes() {
        return log().all().stream().map(end -> end.cause().label()).collect(Collectors.joining(" "));
    }

    private long counted() {
        return log().counts().containers().stream()
                .mapToLong(TerminationCount::count)
                .sum();
    }

    private String line() {
        return IncidentReporter.line(log().all().get(0));
    }

    private String top() {
        return TopText.of(sampler.nodeReport(), TopText.UNLIMITED, 100);
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @ParameterizedTest
    @CsvSource({"0.7, waited 70 % of the time for I/O", "0.02, ''"})
    void anEndKeepsTheWaitBeforeItWithoutAnyScrape(double share, String before) throws IOException {
        waitForIo(0, 0);
        restartAgent();
        waitForIo(90, share);
        end("", "", exit(1, 137, "Error"));
        restartAgent();
        assertEquals(
                before,
                Ends.problem(log().all().get(0)).before().stream()
                        .map(Problem::title)
                        .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({
        "Always, 137, Error,                  killed,  The kernel counted no OOM kill. Suspicion: a process sent",
        "Always, 143, OOMKilled,              killed,  Its status says OOMKilled",
        "Always, 137, OOMKilled,              oom,     The agent saw no OOM kill",
        "Always,   0, Completed,              exited,  although it should keep running",
        "Never,  139, Error,                  error,   exit code 139 (SIGSEGV)",
        "Never,  128, StartError,             error,   could not start",
        "Always, 137, ContainerStatusUnknown, unknown, does not say how",
    })
    void anExitGetsItsCause(String policy, int code, String reason, String cause, String words) {
        end("", "restartPolicy: " + policy, exit(1, code, reason));
        assertEquals(cause, causes());
        assertHas(words, line());
        assertHas("1 in trouble", top());
    }

    @ParameterizedTest
    @CsvSource({
        "EvictionByEvictionAPI, drained, 0",
        "PreemptionByScheduler, preempted, 1",
        "DeletionByTaintManager, stopped, 1"
    })
    void aDisruptionExplainsTheExitCode(String reason, String cause, int inTrouble) {
        end(DELETED, "restartPolicy: Always", target(reason) + exit(1, 137, "Error"));
        assertEquals(cause, causes());
        assertEquals(1, counted());
        assertHas(inTrouble + " in trouble", top());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 137, 143})
    void aRolloutIsNoTrouble(int code) {
        end(DELETED, "restartPolicy: Always", exit(1, code, "Error"));
        assertEquals("", causes());
    }

    @Test
    void aFinishedJobIsNoTroubleEvenWithASidecarADebuggerAndADrain() {
        String spec = "restartPolicy: Never, initContainers: [{name: proxy, restartPolicy: Always}]";
        String status = ("phase: Succeeded, initContainerStatuses: " + status("proxy", 7, 137, "Error")
                        + ", ephemeralContainerStatuses: " + status("debugger", 8, 130, "Error") + ", "
                        + exit(1, 0, "Completed"))
                .replace("NOW", "'" + START.plusSeconds(second) + "'");
        end("", spec, status);
        pods.remove(pod(1, DELETED, spec, target("EvictionByEvictionAPI") + status));
        ticks(15);
        assertEquals("", causes());
    }

    @Test
    void aRestartCountsIfTheStatusSkipsTheEnd() {
        end(
                "",
                "",
                "containerStatuses: [{name: main, containerID: 'c://" + id(2)
                        + "', restartCount: 1, state: {running: {}}}]");
        assertEquals("unknown", causes());
        assertEquals(1, counted());
    }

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
        String status = "containerStatuses: [{name: main, containerID: 'c://" + id(1) + "'}, "
                + status("helper", 7, 0, "Completed")
                        .substring(1)
                        .replace("NOW", "'" + START.plusSeconds(second) + "'");
        pods.put(pod(1, "", spec, status));
        ticks(90);
        Instant evictedAt = START.plusSeconds(second);
        end("", spec, target("TerminationByKubelet") + EVICTED + ", " + status);
        assertEquals(evictedAt, log().all().get(0).time());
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
        assertHas("The pod used 80Mi", ExplainText.of(PodSearch.explain(sampler, "p1"), ProblemText.MAX_COLUMNS));
    }

    @Test
    void aNewPodIsNotBlamedForASlowLeak() {
        use(3_000, podPath(1));
        ticks(400);
        run(2);
        ticks(60);
        end("", "", target("TerminationByKubelet") + EVICTED);
        assertHas("before, shop/p1 stayed at 2.93Gi, 2.88Gi above its request of 50Mi. Suspicion: this pod", line());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "image: next",
                "resources: {limits: {memory: 2Gi}}, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]"
            })
    void aRestartForAChangedSpecIsNoTrouble(String change) {
        end("", "restartPolicy: Always, containers: [{name: main, " + change + "}]", exit(1, 143, "Error"));
        assertEquals("", causes());
    }

    @Test
    void aStartupProbeIsNoSuspectDaysLater() {
        end(
                "",
                "containers: [{name: main, startupProbe: {}}]",
                exit(1, 137, "Error, startedAt: '2026-02-01T00:00:00Z'"));
        assertFalse(line().contains("probe"), line());
    }

    @Test
    void anOomKillInTheSandboxEndsTheContainer() {
        node.add(uid(1), id(9));
        node.writeEvents(containerPath(1, 9));
        ticks(5);
        node.count(podPath(1), PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 9), PlainNode.Event.OOM_KILL, 1);
        end("", "", exit(1, 137, "Error"));
        assertEquals("oom", causes());
        assertEquals(1, counted());
    }

    @Test
    void aFailureCountsIfThePodIsDeletedAtOnce() {
        pods.put(pod(1, "", "", exit(1, 2, "Error")));
        end(DELETED, "", exit(1, 2, "Error"));
        assertEquals("error", causes());
    }

    @Test
    void aFastCrashLoopLosesNothingAndARestartCountsNothingTwice() throws IOException {
        for (int id = 11; id <= 18; id++) {
            pods.put(pod(1, "", "", exit(id, 1, "Error")));
            ticks(1);
        }
        ticks(15);
        List<Termination> before = log().all();
        restartAgent();
        assertEquals(8, counted());
        assertEquals(5, before.size());
        assertEquals(before, log().all());
    }

    @Test
    void throttlingAndAProbeAreFactsAndTheirLinkIsASuspicion() {
        node.write(containerPath(1, 1), "cpu.max", "5000 100000\n");
        for (long i = 0; i < 60; i++) {
            node.write(
                    containerPath(1, 1),
                    "cpu.stat",
                    PlainNode.cpuStat(1 + i * 50_000, i * 10, Math.max(0, i - 20) * 9, i * 900_000));
            ticks(1);
        }
        end("", "containers: [{name: main, livenessProbe: {timeoutSeconds: 2}}]", exit(1, 137, "Error"));
        assertEquals(
                "Container shop/p1/main ended with exit code 137 (SIGKILL). The kernel counted no OOM kill. It was throttled in 90 % of the"
                        + " periods of its last 30 s. It has a liveness probe with a timeout of 2 s. Suspicion: the CPU limit made a probe fail."
                        + " Raise limits.cpu or the probe's timeoutSeconds.",
                line());
        assertHas("not running; killed 15 s ago with exit code 137, while throttled", top());
    }

    @ParameterizedTest
    @CsvSource({
        " 2, 137, OOMKilled, oom,        working set jumped from 80Mi to 1Gi",
        " 2, 137, Error,     oom,        The pod's status does not show the OOM kill",
        " 2, 143, OOMKilled, killed oom, 'Its status says OOMKilled, but it had survived an OOM kill'",
        "70, 137, OOMKilled, killed oom, it had survived an OOM kill 1 min before",
    })
    void theKernelDecidesWhatWasAnOomKill(int secondsLater, int code, String reason, String causes, String words) {
        node.count(containerPath(1, 1), PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        ticks(secondsLater);
        end("", "", exit(1, code, reason));
        assertEquals(causes, causes());
        assertHas(words, line());
        assertEquals(1, counted());
    }

    @Test
    void anEvictionNamesThoseThatGrewAndOutlivesThePodByAnHour() throws IOException {
        node.write(PlainNode.KUBEPODS, "memory.max", (610 << 20) + "\n");
        run(2);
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
        assertEquals(
                "Pod shop/p1 was evicted by the kubelet because memory was short: allocatableMemory.available was 50Mi, below the threshold of"
                        + " 100Mi. The pod used 80Mi, 30Mi above its request of 50Mi. The container's working set had been near 80Mi for 6 min. In the 5"
                        + " minutes before, shop/p2 grew by 400Mi to 480Mi, 430Mi above its request of 50Mi; /system.slice/backup.service grew by 200Mi to"
                        + " 300Mi. Suspicion: others caused the shortage. Limit or reserve the memory of the first in that list.",
                line());
        assertHas("not running; evicted", top());
        assertEquals(1, log().counts().evictions().get(0).count());

        pods.remove(evicted);
        second += 3_500;
        ticks(1);
        assertHas(line(), ExplainText.of(PodSearch.explain(sampler, "shop/p1"), ProblemText.MAX_COLUMNS));
        second += 200;
        ticks(1);
        assertEquals("", causes());
        assertEquals(0, counted());
    }

    @ParameterizedTest
    @CsvSource({"450, those in that list caused the shortage together", "200, this pod caused the shortage"})
    void aVictimIsBlamedAloneOnlyIfItGrewMuchMore(int other, String suspicion) {
        run(2);
        ticks(320);
        use(500, podPath(1));
        ticks(60);
        use(other, podPath(2));
        node.count(PlainNode.KUBEPODS, PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        ticks(15);
        assertHas("Suspicion: " + suspicion, line());
    }

    @Test
    void anOomOfAllPodsNamesOneThatGrewWithinASecond() {
        run(2);
        ticks(320);
        use(900, podPath(2));
        node.count(PlainNode.KUBEPODS, PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        ticks(15);
        assertHas("before, shop/p2 grew by 820Mi to 900Mi, 850Mi above its request of 50Mi. Suspicion: others", line());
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
        assertEquals(2, PodSearch.explain(sampler, "p1").evictionRank());
        end("", "restartPolicy: Always", exit(1, 1, "Error"));
        assertEquals(1, PodSearch.explain(sampler, "p1").evictionRank());
    }

    @Test
    void anInfeasibleResizeIsNotPending() {
        pods.put(pod(1, "", "", "conditions: [{type: PodResizePending, status: 'True', reason: Infeasible}]"));
        String text = ExplainText.of(PodSearch.explain(sampler, "p1"), ProblemText.MAX_COLUMNS);
        assertHas("rejected a resize as infeasible", text);
        assertFalse(text.contains("until it is done"), text);
    }

    @Test
    void memoryIsReadEverySecondOnlyNearTheLimit() {
        ticks(60);
        assertEquals(3, valuesOfLastHalfMinute());
        use(1_000, containerPath(1, 1));
        ticks(100);
        assertEquals(30, valuesOfLastHalfMinute());
    }

    private long valuesOfLastHalfMinute() {
        return IntStream.of(PodSearch.explain(sampler, "p1")
                        .history()
                        .get(0)
                        .workingSetBytes()
                        .secondsAgo())
                .filter(age -> age < 30)
                .count();
    }

    /** Every second Job fails, and all stay in the API. */
    @Test
    @Tag("stress")
    void tenThousandJobsLeaveMemoryAndStateBounded() throws IOException {
        end("", "", EVICTED);
        long heapAfterFirst = 0;
        for (int first = 100; first < 10_100; first += 50) {
            IntStream.range(first, first + 50).forEach(this::run);
            ticks(2);
            for (int job = first; job < first + 50; job++) {
                node.remove(podPath(job));
                pods.put(pod(
                        job,
                        "",
                        "",
                        "phase: " + (job % 2 == 0 ? "Succeeded, " : "Failed, ") + exit(job, job % 2, "Error")));
            }
            second += 10;
            ticks(1);
            heapAfterFirst = first == 5_100 ? liveHeap() : heapAfterFirst;
        }
        long growth = liveHeap() - heapAfterFirst;
        ticks(15);
        restartAgent();
        System.out.printf(
                "The last 5,000 Jobs added %d bytes of heap. The state file has %d.%n", growth, Files.size(stateFile));
        assertTrue(growth < 500_000, growth + " bytes");
        assertTrue(Files.size(stateFile) < 500_000);
        assertEquals(TerminationLog.MAX_RECORDS, log().all().size());
        assertEquals(TerminationLog.MAX_COUNTS - 1, counted());
        assertEquals(1, log().counts().evictions().size());
        assertHas("evicted", causes());
    }

    private static long liveHeap() {
        for (int i = 0; i < 4; i++) { // only every fourth collection leaves no gaps (MarkSweepAlwaysCompactCount)
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
