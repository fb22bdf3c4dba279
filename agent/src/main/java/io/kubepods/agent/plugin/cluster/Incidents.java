package io.kubepods.agent.plugin.cluster;

import io.kubepods.agent.client.AgentAnswer;
import io.kubepods.agent.view.AgentVersion.Ability;
import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.agent.view.Routes;
import io.kubepods.diagnosis.Problem;
import io.kubepods.json.Code;
import io.kubepods.oom.OomCause;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodName;
import io.kubepods.report.TerminationReport;
import io.kubepods.termination.EndedContainer;
import io.kubepods.termination.TerminationCause;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** OOM kills, evictions and other abnormal ends on many nodes, newest first. */
public record Incidents(Instant since, Agents.Coverage coverage, List<Incident> incidents) {
    private static final String RETENTION =
            "Older incidents may be missing. An agent keeps 100 OOM kills and five ends of each container,"
                    + " forgets other ends an hour after the pod, and needs its state file to survive a restart.";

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
        static Incident of(String node, TerminationReport.Entry end) {
            return new Incident(
                    end.time(),
                    node,
                    end.namespace(),
                    end.pod(),
                    end.containers().stream().map(EndedContainer::container).toList(),
                    end.cause(),
                    end.oomCause(),
                    end.sentence() + (end.suspicion() == null ? "" : " Suspicion: " + end.suspicion()),
                    List.of(ReportedProblems.of(end)));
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

        Incident with(Problem problem) {
            return new Incident(time, node, namespace, pod, containers, cause, oomCause, sentence, List.of(problem));
        }
    }

    /** Without labels it asks all nodes, because a deleted pod may have been on any. */
    public static Incidents ask(Cluster cluster, Agents agents, Selection selection, Instant since)
            throws IOException, InterruptedException {
        boolean hasLabels = !selection.labels().isEmpty();
        List<ClusterPod> pods = hasLabels ? selection.pods(cluster) : List.of();
        Predicate<PodName> isSelected = selection.filter(pods);
        Queue<Incident> found = new ConcurrentLinkedQueue<>();
        Map<Incident, TerminationReport.Entry> records = new ConcurrentHashMap<>();
        AtomicInteger old = new AtomicInteger();
        AtomicInteger unnamed = new AtomicInteger();
        Set<String> incomplete = ConcurrentHashMap.newKeySet();
        Agents.Question question = (node, agent) -> {
            IncidentReport ooms = agent.report("/api/v1/oom", IncidentReport.class);
            AgentAnswer<TerminationReport> answer = agent.ask("/api/v1/terminations", TerminationReport.class);
            Optional<TerminationReport> ends = answer.report();
            old.addAndGet(answer.agent().has(Ability.TERMINATIONS) ? 0 : 1);
            if (Stream.concat(ooms.dropped().stream(), ends.stream().flatMap(all -> all.dropped().stream()))
                    .anyMatch(gap -> !gap.until().isBefore(since) && selection.mayLack(gap, pods))) {
                incomplete.add(node);
            }
            List<TerminationReport.Entry> entries =
                    ends.map(TerminationReport::terminations).orElse(List.of());
            entries.stream()
                    .filter(end -> end.oomCause() == null && !end.time().isBefore(since) && isSelected.test(end))
                    .forEach(end -> records.put(Incident.of(node, end), end));
            merge(node, entries, ooms.incidents())
                    .filter(each -> !each.time.isBefore(since))
                    .forEach(each -> {
                        if (isSelected.test(each)) {
                            found.add(each);
                        } else if (each.namespace == null) {
                            unnamed.incrementAndGet();
                        }
                    });
        };
        Agents.Coverage coverage = hasLabels
                ? agents.ask(ClusterPod.nodes(pods), question).with("Labels match only pods that still exist.")
                : selection.askNodes(agents, question);
        if (old.get() > 0) {
            coverage = coverage.with(
                    "Older agents know OOM kills, but no other ends: " + old + " of " + coverage.nodes() + ".");
        }
        if (unnamed.get() > 0) {
            coverage = coverage.with("Incidents whose pod has no known name: " + unnamed + ". -A shows them.");
        }
        List<Incident> incidents = new ArrayList<>(found);
        incidents.sort(Comparator.comparing(Incident::time).reversed());
        Set<String> notChecked = new IncidentEvidence(incidents, records).join(cluster);
        if (!notChecked.isEmpty()) {
            coverage = coverage.with("Not checked: " + String.join("; ", notChecked) + ".");
        }
        return new Incidents(since, coverage.with(RETENTION).withIncomplete(incomplete, Routes.DROPPED), incidents);
    }

    /** An agent keeps an OOM kill longer than its termination, which says more. */
    private static Stream<Incident> merge(
            String node, List<TerminationReport.Entry> ends, List<IncidentReport.Incident> ooms) {
        return Stream.concat(
                ends.stream().map(end -> Incident.of(node, end)),
                ooms.stream()
                        .filter(oom -> ends.stream().noneMatch(end -> isSame(end, oom)))
                        .map(oom -> Incident.of(node, oom)));
    }

    private static boolean isSame(TerminationReport.Entry end, IncidentReport.Incident oom) {
        return end.oomCause() != null
                && Objects.equals(end.podUid(), oom.podUid())
                && (end.time().equals(oom.time())
                        || end.containers().stream()
                                .anyMatch(each ->
                                        each.ended() && each.containerId().equals(oom.containerId())));
    }
}
