package io.kubepods.agent.plugin.cluster;

import static io.kubepods.diagnosis.HumanUnits.count;

import io.kubepods.agent.plugin.cluster.Incidents.Incident;
import io.kubepods.agent.plugin.evidence.Events;
import io.kubepods.agent.plugin.evidence.PodEvidence;
import io.kubepods.report.TerminationReport;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Joins incidents with their pods' status and Events, as {@code explain} does. That takes a few requests for each namespace. */
final class IncidentEvidence {
    private static final int MAX_NAMESPACES = 10;

    private final List<Incident> incidents;
    private final Map<Incident, TerminationReport.Entry> ends;
    private final Set<String> notChecked = new LinkedHashSet<>();

    /**
     * @param incidents the newest first; they are replaced
     * @param ends the records of those that Kubernetes may know more about
     */
    IncidentEvidence(List<Incident> incidents, Map<Incident, TerminationReport.Entry> ends) {
        this.incidents = incidents;
        this.ends = ends;
    }

    /** Returns what could not be checked. */
    Set<String> join(Cluster cluster) throws InterruptedException {
        Map<String, Set<String>> pods = new LinkedHashMap<>();
        for (Incident each : incidents) {
            if (ends.containsKey(each) && each.namespace() != null) {
                pods.computeIfAbsent(each.namespace(), unused -> new HashSet<>())
                        .add(each.pod());
            }
        }
        for (Map.Entry<String, Set<String>> namespace :
                pods.entrySet().stream().limit(MAX_NAMESPACES).toList()) {
            join(new Surroundings(cluster, namespace.getKey()), namespace.getKey(), namespace.getValue());
        }
        if (pods.size() > MAX_NAMESPACES) {
            notChecked.add("Events of " + count(pods.size() - MAX_NAMESPACES, "more namespace") + " (use -n)");
        }
        return notChecked;
    }

    private void join(Surroundings api, String namespace, Set<String> names) throws InterruptedException {
        Events events = api.events("involvedObject.kind=Pod", event -> names.contains(event.name()));
        Map<String, JsonNode> pods = api.pods(names);
        Instant now = Instant.now();
        incidents.replaceAll(incident -> {
            TerminationReport.Entry end = ends.get(incident);
            if (end == null || !namespace.equals(incident.namespace())) {
                return incident;
            }
            return incident.with(
                    PodEvidence.ofEnd(end, pods.getOrDefault(incident.pod(), MissingNode.getInstance()), events, now));
        });
        notChecked.addAll(api.notChecked());
    }
}
