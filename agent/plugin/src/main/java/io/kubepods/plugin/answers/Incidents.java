package io.kubepods.plugin.answers;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.model.Code;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.plugin.check.JudgedTermination;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.judge.Judge;
import io.kubepods.plugin.judge.PodInputs;
import io.kubepods.plugin.judge.Verdict;
import io.kubepods.plugin.judge.Verdicts;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** OOM kills, evictions and other abnormal terminations on many nodes, newest first. */
public record Incidents(Instant since, Coverage coverage, List<Incident> incidents) {
    /**
     * One termination or OOM kill.
     *
     * @param oomCause the limit that was hit; null for other causes
     * @param sentence the agent's facts, and what they suggest
     * @param problems exactly one problem, with Kubernetes' evidence
     */
    public record Incident(
            Instant time,
            String node,
            @Nullable String namespace,
            @Nullable String pod,
            List<String> containers,
            Code<TerminationCause> cause,
            @Nullable Code<OomCause> oomCause,
            String sentence,
            List<Problem> problems)
            implements PodName {
        private static Incident of(String node, TerminationReport.Entry end, Problem problem) {
            return new Incident(
                    end.time(),
                    node,
                    end.namespace(),
                    end.pod(),
                    end.containers().stream()
                            .map(TerminatedContainer::container)
                            .toList(),
                    end.cause(),
                    end.oomCause(),
                    end.sentence() + (end.suspicion() == null ? "" : " Suspicion: " + end.suspicion()),
                    List.of(problem));
        }

        private static Incident of(PodInputs pod, JudgedTermination judged) {
            Termination end = judged.facts();
            Problem problem = judged.problem();
            TerminationReport.Entry record = judged.record();
            if (record != null) {
                return of(pod.node(), record, problem);
            }
            return new Incident(
                    end.time(),
                    pod.node(),
                    pod.name().namespace(),
                    pod.name().name(),
                    end.containers().stream()
                            .map(TerminatedContainer::container)
                            .toList(),
                    Code.of(end.cause()),
                    null,
                    ProblemLine.withoutFix(problem),
                    List.of(problem));
        }

        private Incident map(UnaryOperator<Problem> change) {
            return new Incident(
                    time,
                    node,
                    namespace,
                    pod,
                    containers,
                    cause,
                    oomCause,
                    sentence,
                    problems.stream().map(change).toList());
        }

        static Incident of(String node, IncidentReport.Incident oom) {
            return new Incident(
                    oom.time(),
                    node,
                    oom.namespace(),
                    oom.pod(),
                    Stream.ofNullable(oom.container()).toList(),
                    Code.of(TerminationCause.OOM),
                    oom.cause(),
                    oom.sentence(),
                    List.of(ReportedProblems.of(oom)));
        }
    }

    public static Incidents of(Snapshot snapshot, Instant since) {
        Verdicts verdicts = Judge.judge(snapshot);
        List<Incident> newestFirst = verdicts.pods().stream()
                .flatMap(Incidents::of)
                .filter(each -> !each.time.isBefore(since))
                .sorted(Comparator.comparing(Incident::time).reversed())
                .toList();
        return new Incidents(since, snapshot.coverage().withFailedChecks(verdicts.failed()), newestFirst);
    }

    private static Stream<Incident> of(Verdict verdict) {
        PodInputs pod = verdict.pod();
        return Stream.concat(
                verdict.terminations().stream().map(end -> Incident.of(pod, end)),
                pod.ooms().stream().map(oom -> Incident.of(pod.node(), oom)));
    }

    public Incidents map(UnaryOperator<Problem> change) {
        return new Incidents(
                since,
                coverage,
                incidents.stream().map(each -> each.map(change)).toList());
    }
}
