package io.kubepods.plugin.judge;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.plugin.check.AgentView;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.fetch.Snapshot.OnNode;
import io.kubepods.plugin.objects.Events;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The parts of a snapshot that belong to one pod on one node. A pod of a StatefulSet keeps its name when it moves.
 *
 * @param node "" if it has none
 * @param listed the pod's object; null if the pod was deleted, or not listed
 */
public record PodInputs(
        ObjectRef name,
        String node,
        @Nullable ListedPod listed,
        Events events,
        AgentView agent,
        List<IncidentReport.Incident> ooms) {
    private static final int MAX_OOMS = 3;

    private record Place(ObjectRef pod, String node) {
        static Place of(PodName pod, String node) {
            return new Place(
                    ObjectRef.pod(Objects.toString(pod.namespace(), ""), Objects.toString(pod.pod(), "")), node);
        }
    }

    /** Returns the pod's object; a missing node if {@code listed} is null. */
    public JsonNode json() {
        return listed == null ? MissingNode.getInstance() : listed.json();
    }

    /** Splits a snapshot by pod and node. Listed pods come first, then those from Events, then those from agents. */
    static List<PodInputs> all(Snapshot snapshot) {
        Map<Place, ListedPod> listed = new LinkedHashMap<>();
        snapshot.api()
                .pods()
                .forEach(each -> listed.put(Place.of(each.pod(), each.pod().node()), each));
        Map<Place, List<PodReport>> reports = byPlace(snapshot.agents().reports());
        Map<Place, List<ContainerReport>> rows =
                byPlace(snapshot.agents().rows().kept());
        Map<Place, List<TerminationReport.Entry>> records =
                byPlace(snapshot.agents().terminations());
        Map<Place, List<IncidentReport.Incident>> ooms =
                byPlace(snapshot.agents().ooms());
        Set<Place> places = new LinkedHashSet<>(listed.keySet());
        Set<ObjectRef> existing = places.stream().map(Place::pod).collect(Collectors.toSet());
        snapshot.api()
                .events()
                .forEach((path, events) -> places.addAll(places(path, events, existing, snapshot.coverage())));
        Stream.of(reports, rows, records, ooms)
                .flatMap(each -> each.keySet().stream())
                .sorted(Comparator.comparing(Place::node))
                .forEach(places::add);

        List<PodInputs> all = new ArrayList<>();
        for (Place place : places) {
            List<IncidentReport.Incident> kills = ooms.getOrDefault(place, List.of());
            AgentView agent = new AgentView(
                    reports.getOrDefault(place, List.of()).stream().findFirst().orElse(null),
                    rows.getOrDefault(place, List.of()),
                    records.getOrDefault(place, List.of()),
                    kills.stream().limit(MAX_OOMS).map(ReportedProblems::of).toList(),
                    snapshot.coverage().lacksAgent(place.node));
            Events events = snapshot.api().eventsOf(place.pod.path());
            // Events are chosen by the uid of the pod's object or record. Without those, they are chosen by node.
            boolean lacksUid = !listed.containsKey(place) && agent.records().isEmpty();
            all.add(new PodInputs(
                    place.pod,
                    place.node,
                    listed.get(place),
                    lacksUid ? events.ofPodsOn(place.node) : events,
                    agent,
                    kills));
        }
        return all;
    }

    /**
     * Returns the nodes that a pod's Events name. Only a kubelet's Events name one. Without agents, the scheduler's
     * Events may be all that is left of a pod, which then gets the node "".
     */
    private static List<Place> places(String path, Events events, Set<ObjectRef> existing, Coverage coverage) {
        String[] name = path.split("/", 2);
        ObjectRef pod = ObjectRef.pod(name[0], name[1]);
        List<Place> nodes = events.all().stream()
                .map(event -> new Place(pod, event.node()))
                .filter(place -> !place.node.isEmpty())
                .toList();
        return nodes.isEmpty() && coverage.lacksAllAgents() && !existing.contains(pod)
                ? List.of(new Place(pod, ""))
                : nodes;
    }

    private static <T extends PodName> Map<Place, List<T>> byPlace(List<OnNode<T>> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        each -> Place.of(each.value(), each.node()),
                        LinkedHashMap::new,
                        Collectors.mapping(OnNode::value, Collectors.toList())));
    }
}
