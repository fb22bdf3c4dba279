package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words for ends that Kubernetes has caused. */
class StoppedTest {
    private static final String STOPPED = "cause=STOPPED, disruption.reason=";
    private static final String STORAGE = "cause=EVICTED, disruption.resource=ephemeral-storage";
    private static final String LATE = "exit.code=137, containers.0.gracePeriodSeconds=30";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                STOPPED + "DeadlineExceeded | stopped owner …activeDeadlineSeconds…",
                STOPPED + "Terminated | stopped operator …its node shut down…",
                STOPPED + "DeletionByTaintManager | stopped operator …NoExecute taint…",
                STOPPED
                        + "OutOfcpu, disruption.message=Pod was rejected: no room | stopped operator …rejected by the kubelet: OutOfcpu…no room…",
                STOPPED
                        + "SysctlForbidden, disruption.message=Pod was rejected: x | stopped operator …allowedUnsafeSysctls.",
                STOPPED + "Later | stopped operator …stopped by Kubernetes: Later…",
                "cause=STOPPED, exit.code=143, containers.0.stoppedFor=sandbox | stopped operator …sandbox was lost…",
                "cause=KILLED, exit.code=143, containers.0.stoppedFor=post_start_hook | stopped owner …postStart hook failed…",
                STORAGE
                        + ", disruption.message=Usage of EmptyDir | evicted owner …more storage than its limit. Kubernetes says…sizeLimit.",
                STORAGE + ", disruption.message=The node was low | evicted operator …the node was short of disk space…",
                STORAGE + " | evicted owner …Suspicion: It used more storage than its limit…",
                "cause=KILLED, " + LATE
                        + " | grace_period_exceeded owner …killed after its grace period of 30 s…SIGTERM…",
                "cause=DRAINED, disruption.reason=E, " + LATE
                        + " | drained operator …killed after its grace period of 30 s…",
                "cause=KILLED, exit.code=137 | killed owner …",
            })
    void verdicts(String facts, String verdict) {
        Problem problem = TerminationProblems.problem(FactsText.end(facts));
        FactsText.assertVerdict(verdict, problem.id() + " " + problem.fixedBy() + " " + FactsText.line(problem));
    }
}
