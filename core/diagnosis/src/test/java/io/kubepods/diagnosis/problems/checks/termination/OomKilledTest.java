package io.kubepods.diagnosis.problems.checks.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import io.kubepods.termination.Termination;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OomKilledTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oom.cause=CONTAINER_LIMIT, oom.limitBytes=64Mi, oom.limitSource=its limits.memory | oom_killed 100 OOM-killed at its memory limit of 64Mi. Raise its limits.memory. If it is killed again, find out what fills the memory.
            oom.cause=POD_LIMIT, oom.limitBytes=64Mi, oom.limitSource=spec.resources.limits.memory | oom_killed 100 OOM-killed at the pod's memory limit of 64Mi. Raise the pod's spec.resources.limits.memory.…
            oom.cause=POD_LIMIT, oom.unattributedBytes=200Mi | …200Mi of that are files of earlier containers…Delete these files. If it needs that much, raise the limit.
            oom.cause=INNER_LIMIT, oom.limitBytes=64Mi, oom.limitSource=docker/3f2a | …limit of 64Mi inside the container. …cgroup docker/3f2a. Raise that limit, not the container's.
            oom.cause=QOS_LIMIT, oom.limitBytes=64Mi | node_oom_killed 100 …of 64Mi that its QoS class shares…
            oom.cause=NODE_ALLOCATABLE, oom.limitBytes=1148317696 | node_oom_killed 100 …of 1.07Gi that all pods share. Raise the pods' requests.memory…
            oom.cause=NODE | node_oom_killed 100 OOM-killed because the node ran out of memory…
            oom.cause=UNKNOWN, oom.kills=2 | oom_killed 100 OOM-killed at an unknown limit. Compare…
            oom.cause=UNKNOWN, oom.kills=3 | …At least 2 processes were killed…
            oom.kills=4, oom.victim.pid=4711, oom.victim.command=java, oom.victim.anonRss=4Mi | …The kernel killed the process java (pid 4711), which held 4Mi, and at least 2 others…
            oom.victim.command=runc:[2:INIT] | …The container could not start within its memory limit…
            oom.victim.memory.usage=8Mi, oom.victim.memory.anon=5Mi, oom.victim.memory.file=3Mi, oom.victim.memory.shmem=1Mi | …Of 8Mi in use: 5Mi anonymous, 1Mi tmpfs and shared, 2Mi page cache…
            exit.code=137, exit.reason=OOMKilled | oom_killed 100 OOM-killed, according to its status. The agent was not running then…
            """)
    void verdicts(String facts, String verdict) {
        Problem problem = TerminationProblems.problem(FactsText.end("cause=OOM, " + facts));
        FactsText.assertVerdict(verdict, problem.id() + " " + FactsText.line(problem));
    }

    /** Its memory has grown to the limit, and it was throttled in every period of its last two minutes. */
    @ParameterizedTest
    @CsvSource({"0.1, true", "0.9, false"})
    void aBusyGarbageCollectorNeedsNoCpu(double collectorShare, boolean namesCpu) {
        Series throttled = new Series(
                IntStream.range(0, 12).map(i -> 110 - 10 * i).toArray(),
                LongStream.generate(() -> 100).limit(12).toArray());
        Series none = new Series(new int[0], new long[0]);
        Termination kill = FactsText.end("cause=OOM, oom.cause=CONTAINER_LIMIT, oom.limitBytes=64Mi, exit.code=137, "
                + "memory.trend.fromBytes=8Mi, memory.trend.toBytes=60Mi, memory.trend.peakBytes=60Mi, "
                + "memory.trend.seconds=300, memory.trend.bytesPerSecond=200000, "
                + "before.0.runtime.threads.collectorCores=1, before.0.runtime.threads.collectorShare="
                + collectorShare);
        Termination end = Termination.builder(kill.time(), kill.cause())
                .oom(kill.oom())
                .containers(kill.containers())
                .measured(kill.before(), null)
                .history(List.of(
                        new Timeline("app", "", kill.time(), null, null, null, null, none, none, throttled, null)))
                .build();

        assertEquals(namesCpu, TerminationProblems.problem(end).fix().contains("limits.cpu"));
    }

    @Test
    void killsAtDifferentLimitsAreCountedApart() {
        List<Termination> kills = Stream.of("272Mi", "160Mi", "160Mi")
                .map(limit -> FactsText.end("cause=OOM, oom.cause=CONTAINER_LIMIT, oom.limitBytes=" + limit))
                .toList();
        assertEquals(
                List.of("1 OOM-killed at its memory limit of 272Mi", "2 OOM-killed at its memory limit of 160Mi"),
                TerminationProblems.summarize(TerminationProblems.judge(
                                kills, FactsText.NOW, _ -> TerminationProblems.Since.DOWN, _ -> {}))
                        .stream()
                        .map(each -> each.count() + " " + each.title())
                        .toList());
    }
}
