package io.kubepods.plugin.answers;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.oom.OomCause;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.model.Code;
import io.kubepods.plugin.check.WithoutAgent;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodName;
import io.kubepods.report.TerminationReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** OOM kills, evictions and other abnormal ends on many nodes, newest first. */
public record Incidents(Instant since, Coverage coverage, List<Incident> incidents) {
    /**
     * @param oomCause the limit that was hit; null for other causes
     * @param sentence the agent's facts, and what they suggest
     * @param problems one, with Kubernetes' evidence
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
        static Incident of(String node, TerminationReport.Entry end, Problem problem) {
            return new Incident(
                    end.time(),
                    node,
                    end.namespace(),
                    end.pod(),
                    end.containers().stream().map(EndedContainer::container).toList(),
                    end.cause(),
                    end.oomCause(),
                    end.sentence() + (end.suspicion() == null ? "" : " Suspicion: " + end.suspicion()),
                    List.of(problem));
        }

        static Incident of(String node, String podPath, WithoutAgent.Verdict verdict) {
            Termination end = verdict.facts();
            Problem problem = verdict.problem();
            String[] name = podPath.split("/", 2);
            return new Incident(
                    end.time(),
                    node,
                    name[0],
                    name[1],
                    end.containers().stream().map(EndedContainer::container).toList(),
                    Code.of(end.cause()),
                    null,
                    (problem.title() + ". " + String.join(" ", problem.evidence())).strip(),
                    List.of(problem));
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
        TerminationJoin join = new TerminationJoin(snapshot);
        Stream<Incident> terminations = snapshot.agents().terminations().stream()
                .map(each -> Incident.of(each.node(), each.value(), join.problem(each.value())));
        Stream<Incident> ooms = snapshot.agents().ooms().stream().map(each -> Incident.of(each.node(), each.value()));
        Stream<Incident> unrecorded = join.withoutAgent().stream().filter(each -> !each.time.isBefore(since));
        List<Incident> newestFirst = Stream.concat(Stream.concat(terminations, ooms), unrecorded)
                .sorted(Comparator.comparing(Incident::time).reversed())
                .toList();
        return new Incidents(since, snapshot.coverage().withFailedChecks(join.failed), newestFirst);
    }
}
