package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeFailedTest {
    private static final String PROBE = "probes.0.type=liveness, probes.0.timeoutSeconds=1";

    private static final String STARTUP =
            "probes.0.type=startup, probes.0.failureThreshold=3, probes.0.periodSeconds=5";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cause=KILLED, exit.code=137, " + STARTUP
                        + " | probe_failed …failed startup probe…allows 3 × 5 s…raise the startup probe's failureThreshold.",
                "cause=KILLED, exit.code=137, cpu.own.share=1, " + STARTUP
                        + " | probe_failed …too slow to start…failureThreshold. Raise its limits.cpu…",
                "cause=KILLED, exit.code=137, containers.0.earlierOomKills=1, " + PROBE
                        + " | killed …at least 1 OOM kill before the agent started. Suspicion: It was OOM-killed…",
                "cause=KILLED, exit.code=137, cpu.own.share=1, " + PROBE
                        + " | probe_failed …Before: throttled in 100 %…Suspicion: It was too slow…Raise its limits.cpu…",
                "cause=KILLED, exit.code=137, ioWait=0.7, " + PROBE
                        + " | probe_failed …Before: waited 70 % of the time for I/O…Suspicion: It was too slow…disks…",
                "cause=ERROR, exit.code=1, cpu.contention=0.5, " + PROBE
                        + " | error 80 failed with exit code 1. …Suspicion: It was slow, so a probe may have failed…Read its log.",
                "cause=KILLED, exit.code=143, cpu.contention=0.5, " + PROBE
                        + " | probe_failed …Raise its requests.cpu…",
                "cause=KILLED, exit.code=143, cpu.own.share=0.06, " + PROBE
                        + " | probe_failed …Suspicion: The probe failed…",
                "cause=ERROR, exit.code=1, " + PROBE + " | error 80 failed with exit code 1. Read its log…",
                "cause=ERROR, exit.code=1, cpu.own.share=1 | error 80 failed with exit code 1. Before: throttled in 100 %…Read its log…",
                "cause=KILLED, exit.code=137, watched=true | killed 80 …The kernel counted no OOM kill. Suspicion: A process sent that signal…",
                "cause=ERROR, exit.code=128, exit.reason=StartError, cpu.own.share=1, " + PROBE + " | start_failed …",
                "cause=KILLED, exit.code=137, containers.0.throttledRatio=0.9, " + PROBE
                        + " | probe_failed …Before: throttled in 90 % of periods by its CPU limit. …",
            })
    void verdicts(String facts, String verdict) {
        Problem problem = TerminationProblems.problem(FactsText.end(facts));
        FactsText.assertVerdict(verdict, problem.id() + " " + FactsText.line(problem));
    }
}
