package io.kubepods.agent.plugin.cluster;

import static io.kubepods.agent.kube.KubernetesJson.elements;
import static io.kubepods.agent.kube.KubernetesJson.find;
import static io.kubepods.agent.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.HumanUnits.listed;

import io.kubepods.agent.plugin.cluster.Explanation.Replica;
import io.kubepods.agent.plugin.cluster.Incidents.Incident;
import io.kubepods.agent.plugin.evidence.Controller;
import io.kubepods.agent.plugin.evidence.Event;
import io.kubepods.agent.plugin.evidence.Events;
import io.kubepods.agent.plugin.evidence.PodEvidence;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Collects what the API server and the agents know about a target. */
final class Explainer {
    /** Each takes a request. A CronJob can have many Jobs. */
    private static final int MAX_OWNERS = 10;

    private static final int MAX_OOMS = 3;

    /** @param node "" if the pod has none */
    private record Place(String pod, String node) {}

    /** @param ooms of a pod without a report */
    private record Answer(@Nullable PodReport report, List<Incident> ooms) {
        static final Answer NONE = new Answer(null, List.of());
    }

    private record Existing(ClusterPod pod, JsonNode json) {}

    private final Cluster cluster;
    private final Agents agents;
    private final Target target;
    private final String container;
    private final Surroundings surroundings;
    private final List<ClusterPod> others = new ArrayList<>();
    private final Map<Place, Existing> existing = new LinkedHashMap<>();
    private final Map<Place, Answer> answers = new ConcurrentHashMap<>();

    private @Nullable String error;

    Explainer(Cluster cluster, Agents agents, Target target, String container) {
        this.cluster = cluster;
        this.agents = agents;
        this.target = target;
        this.container = container;
        surroundings = new Surroundings(cluster, target.namespace());
    }

    Explanation explain() throws IOException, InterruptedException {
        if (target.mayBePod()) {
            listPods("metadata.name=" + target.name());
        }
        boolean isOnePod = !existing.isEmpty();
        if (!isOnePod) {
            listPods("");
        }
        List<ClusterPod> pods = existing.values().stream().map(Existing::pod).toList();
        checkContainer();
        Events events = podEvents(pods, isOnePod);
        List<Controller> workloads = isOnePod ? List.of() : surroundings.named(target, pods);
        Set<Place> places = places(events);
        Agents.Coverage coverage = ask(places, workloads.isEmpty());
        answers.keySet().stream().sorted(Comparator.comparing(Place::node)).forEach(places::add);
        if (pods.isEmpty() && workloads.isEmpty() && target.mayBePod()) {
            workloads = surroundings.jobOf(target.name());
        }

        Instant now = Instant.now();
        List<Replica> replicas = replicas(places, events, now);
        Diagnosis ofWorkload = Diagnosis.ordered(surroundings.problems(workloads, now), surroundings.notChecked());
        if (!events.isReadable()) {
            coverage = coverage.with("Deleted pods may be missing without the permission to list events.");
        }
        if (replicas.isEmpty() && workloads.isEmpty()) {
            String notFound = target.notFound(others) + elsewhere();
            if (coverage.unanswered().isEmpty()) {
                List<String> unread = ofWorkload.notChecked();
                throw new IOException(
                        notFound + (unread.isEmpty() ? "" : " Not checked: " + String.join("; ", unread) + "."));
            }
            coverage = coverage.with(notFound);
        }
        return new Explanation(
                coverage, ofWorkload.problems(), ofWorkload.notes(), ofWorkload.notChecked(), replicas, error);
    }

    private void listPods(String fields) throws IOException, InterruptedException {
        cluster.list(
                "pods",
                target.namespace(),
                "",
                fields,
                json -> ClusterPod.of(json).ifPresent(pod -> {
                    if (target.includes(pod)) {
                        existing.put(new Place(pod.pod(), pod.node()), new Existing(pod, json));
                    } else {
                        others.add(pod);
                    }
                }));
    }

    /** A mistyped name must not look like "no problem". */
    private void checkContainer() throws IOException {
        List<String> names = existing.values().stream()
                .flatMap(each -> elements(each.json.path("spec"), "containers", "initContainers").stream())
                .map(each -> text(each, "name"))
                .distinct()
                .toList();
        if (!container.isEmpty() && !names.isEmpty() && !names.contains(container)) {
            throw new IOException(target.name() + " has no container " + container + ", only " + listed(names) + ".");
        }
    }

    private Events podEvents(List<ClusterPod> pods, boolean isOnePod) throws InterruptedException {
        Set<String> own = pods.stream().map(ClusterPod::pod).collect(Collectors.toSet());
        Set<String> foreign = others.stream().map(ClusterPod::pod).collect(Collectors.toSet());
        return surroundings.events(
                "involvedObject.kind=Pod" + (isOnePod ? ",involvedObject.name=" + target.name() : ""),
                event -> own.contains(event.name())
                        || (target.mayHaveOwned(event.name()) && !foreign.contains(event.name())));
    }

    /**
     * Finds where pods run and ran. Events last an hour by default, as an agent's record of a deleted pod does. They matter for an existing pod
     * too, because that of a StatefulSet keeps its name when it moves to another node.
     */
    private Set<Place> places(Events events) {
        Set<Place> places = new LinkedHashSet<>(existing.keySet());
        events.all().stream()
                .filter(event -> !event.node().isEmpty())
                .forEach(event -> places.add(new Place(event.name(), event.node())));
        return places;
    }

    /** Asks all agents if nothing else is known about the name. */
    private Agents.Coverage ask(Set<Place> places, boolean isNoWorkload) throws IOException, InterruptedException {
        Map<String, List<Place>> byNode =
                places.stream().filter(each -> !each.node.isEmpty()).collect(Collectors.groupingBy(Place::node));
        Agents.Question question = (node, agent) -> {
            for (Place place : byNode.getOrDefault(node, List.of(new Place(target.name(), node)))) {
                answers.put(place, ask(agent, place));
            }
        };
        try {
            return places.isEmpty() && isNoWorkload && target.mayBePod()
                    ? agents.askAll(question)
                    : agents.ask(byNode.keySet(), question);
        } catch (IOException e) {
            if (byNode.isEmpty()) {
                throw e;
            }
            // Without any agent, Kubernetes' own evidence remains.
            error = e.getMessage();
            Map<String, String> unanswered = new TreeMap<>();
            byNode.keySet().forEach(node -> unanswered.put(node, "no agent was found"));
            return new Agents.Coverage(byNode.size(), unanswered, List.of());
        }
    }

    private Answer ask(Agents.Connection agent, Place place) throws IOException, InterruptedException {
        String path = target.namespace() + "/" + place.pod;
        PodReport report = agent.find("/api/v1/explain?pod=" + Cluster.encode(path), PodReport.class)
                .filter(each -> each.podPath().equals(path)) // the agent also matches the start of a name
                .orElse(null);
        if (report != null) {
            return new Answer(report, List.of());
        }
        return new Answer(
                null,
                agent.report("/api/v1/oom", IncidentReport.class).incidents().stream()
                        .filter(oom -> oom.podPath().equals(path))
                        .map(oom -> Incident.of(place.node, oom))
                        .toList());
    }

    private List<Replica> replicas(Set<Place> places, Events events, Instant now) throws InterruptedException {
        List<ClusterPod> live = existing.values().stream()
                .map(Existing::pod)
                .filter(pod -> !pod.status().equals("Succeeded"))
                .toList();
        List<Controller> owners = surroundings.controllers(live.stream()
                .map(ClusterPod::controller)
                .distinct()
                .limit(MAX_OWNERS)
                .toList());
        Map<String, JsonNode> nodes = surroundings.nodes(ClusterPod.nodes(existing.values().stream()
                .filter(each ->
                        !isReady(each.json) || answer(new Place(each.pod.pod(), each.pod.node())).report == null)
                .map(Existing::pod)
                .toList()));
        Map<String, List<Event>> byPod = events.all().stream().collect(Collectors.groupingBy(Event::name));
        List<Replica> replicas = new ArrayList<>();
        for (Place place : places) {
            Existing pod = existing.get(place);
            Answer answer = answer(place);
            Events own = new Events(byPod.getOrDefault(place.pod, List.of()), events.isReadable());
            Diagnosis diagnosis = new PodEvidence(
                            pod == null ? MissingNode.getInstance() : pod.json,
                            pod == null ? own.ofPodsOn(place.node) : own,
                            nodes.getOrDefault(place.node, MissingNode.getInstance()),
                            owners,
                            answer.report,
                            answer.ooms.stream()
                                    .limit(MAX_OOMS)
                                    .flatMap(oom -> oom.problems().stream())
                                    .toList(),
                            now)
                    .diagnosis();
            if (pod != null || answer.report != null || !diagnosis.problems().isEmpty()) {
                replicas.add(replica(place, pod, answer, container.isEmpty() ? diagnosis : diagnosis.about(container)));
            }
        }
        return replicas;
    }

    private Answer answer(Place place) {
        return answers.getOrDefault(place, Answer.NONE);
    }

    private static boolean isReady(JsonNode pod) {
        return text(find(pod.path("status"), "conditions", "type", "Ready"), "status")
                .equals("True");
    }

    private Replica replica(Place place, @Nullable Existing pod, Answer answer, Diagnosis diagnosis) {
        JsonNode json = pod == null ? MissingNode.getInstance() : pod.json;
        String status = pod == null ? Explanation.DELETED : pod.pod.status();
        int restarts = elements(json.path("status"), "initContainerStatuses", "containerStatuses").stream()
                .mapToInt(each -> each.path("restartCount").asInt(0))
                .sum();
        return new Replica(
                target.namespace(),
                place.pod,
                place.node,
                json.path("metadata").hasNonNull("deletionTimestamp") ? "Terminating" : status,
                pod == null ? "" : pod.pod.message(),
                restarts,
                diagnosis.problems(),
                diagnosis.notes(),
                diagnosis.notChecked(),
                answer.report,
                answer.ooms);
    }

    private String elsewhere() throws IOException, InterruptedException {
        String otherwise = " Check -n. Agents remember a deleted pod for an hour, and only if it ended abnormally.";
        try {
            return cluster.pods("", "", "metadata.name=" + target.name()).stream()
                    .map(pod -> " There is such a pod with -n " + pod.namespace() + ".")
                    .findFirst()
                    .orElse(otherwise);
        } catch (Cluster.ForbiddenException e) {
            return otherwise;
        }
    }
}
