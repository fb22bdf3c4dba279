package io.kubepods.plugin.answers;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.answers.Incidents.Incident;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.WithoutAgent;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import io.kubepods.report.TerminationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.MissingNode;

/** Joins an agent's records with their pods' status and Events, as {@code explain} does. */
final class TerminationJoin {
    /** The pods for which that has failed. */
    final Set<String> failed = new TreeSet<>();

    private final Snapshot snapshot;
    private final Map<String, ListedPod> pods;

    TerminationJoin(Snapshot snapshot) {
        this.snapshot = snapshot;
        pods = snapshot.api().pods().stream()
                .collect(Collectors.toMap(each -> each.pod().podPath(), each -> each));
    }

    /** Returns the agent's own verdict for an OOM kill, and if the pod's Events were not listed. */
    Problem problem(TerminationReport.Entry end) {
        Events events = snapshot.api().events().get(end.podPath());
        if (events == null || end.oomCause() != null) {
            return ReportedProblems.of(end);
        }
        ListedPod pod = pods.get(end.podPath());
        try {
            return PodDiagnosis.ofEnd(
                    end, pod == null ? MissingNode.getInstance() : pod.json(), events, snapshot.time());
        } catch (RuntimeException bug) {
            failed.add(end.podPath());
            return ReportedProblems.of(end);
        }
    }

    /** Returns the terminations that status and Events show on nodes without an agent. */
    List<Incident> withoutAgent() {
        List<Incident> found = new ArrayList<>();
        snapshot.api().events().forEach((path, events) -> {
            ListedPod pod = pods.get(path);
            String node = pod == null
                    ? events.newest().map(Event::node).orElse("")
                    : pod.pod().node();
            try {
                if (snapshot.coverage().lacksAgent(node)) {
                    WithoutAgent.terminations(
                                    pod == null ? MissingNode.getInstance() : pod.json(), events, snapshot.time())
                            .forEach(verdict -> found.add(Incident.of(node, path, verdict)));
                }
            } catch (RuntimeException bug) {
                failed.add(path);
            }
        });
        return found;
    }
}
