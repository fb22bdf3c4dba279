package io.kubepods.plugin.answers;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.answers.Explanation.Replica;
import io.kubepods.plugin.answers.Incidents.Incident;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.Related;
import io.kubepods.plugin.check.WithoutAgent;
import io.kubepods.plugin.check.WorkloadProblems;
import io.kubepods.plugin.check.workload.ReplacedPods;
import io.kubepods.plugin.check.workload.RolloutVerdict;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.fetch.Snapshot.OnNode;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Joins what the API server and the agents know about each pod of a target. */
final class Explainer {
    private static final int MAX_OOMS = 3;

    /** @param node "" if the pod has none */
    private record Place(String pod, String node) {}

    private final Snapshot snapshot;
    private final Target target;
    private final String container;
    private final Map<Place, ListedPod> existing = new LinkedHashMap<>();
    private final Map<Place, PodReport> reports = new HashMap<>();
    private final Map<Place, List<Incident>> ooms = new HashMap<>();
    private final Map<Place, Diagnosis> diagnoses = new HashMap<>();

    Explainer(Snapshot snapshot, Target target, String container) {
        this.snapshot = snapshot;
        this.target = target;
        this.container = container;
        snapshot.api()
                .pods()
                .forEach(each ->
                        existing.put(new Place(each.pod().pod(), each.pod().node()), each));
        snapshot.agents()
                .reports()
                .forEach(each -> reports.put(new Place(each.value().pod(), each.node()), each.value()));
        for (OnNode<IncidentReport.Incident> oom : snapshot.agents().ooms()) {
            ooms.computeIfAbsent(new Place(String.valueOf(oom.value().pod()), oom.node()), place -> new ArrayList<>())
                    .add(Incident.of(oom.node(), oom.value()));
        }
    }

    Explanation explain() {
        checkContainer();
        Snapshot.FromApi api = snapshot.api();
        List<Replica> replicas =
                places().stream().flatMap(place -> replica(place).stream()).toList();
        List<Problem> found = new ArrayList<>();
        api.workloads()
                .forEach(each -> found.addAll(
                        WorkloadProblems.of(each.controller(), each.events(), each.dependents(), snapshot.time())));
        Diagnosis ofWorkload = Diagnosis.ordered(found, api.notChecked());

        Coverage coverage = snapshot.coverage();
        if (replicas.isEmpty() && api.workloads().isEmpty()) {
            if (coverage.unanswered().isEmpty()) {
                String unread =
                        api.notChecked().isEmpty() ? "" : " Not checked: " + String.join("; ", api.notChecked()) + ".";
                throw new IllegalArgumentException(
                        (api.notFound() + unread + " " + Objects.toString(coverage.error(), "")).strip());
            }
            coverage = coverage.with(api.notFound());
        }
        Optional<RolloutVerdict> rollout = Optional.ofNullable(
                        api.surroundings().rollout())
                .flatMap(each -> RolloutVerdict.of(each, this::problemsOf, snapshot.time()));
        return new Explanation(
                coverage,
                ofWorkload.problems(),
                ofWorkload.notes(),
                ofWorkload.notChecked(),
                replicas.stream()
                        .map(pod -> rollout.map(verdict -> pod.map(problem -> verdict.addTo(problem, pod.pod())))
                                .orElse(pod))
                        .map(this::settled)
                        .map(pod -> snapshot.coverage().lacksAgent(pod.node()) ? pod.map(WithoutAgent::reworded) : pod)
                        .toList(),
                coverage.error(),
                rollout.map(RolloutVerdict::summary).orElse(null),
                null);
    }

    /** Only the status is known of a pod that the user has not asked about. */
    private List<Problem> problemsOf(ApiPod pod) {
        return diagnoses
                .computeIfAbsent(
                        new Place(pod.parsed().name(), pod.node()),
                        place -> PodDiagnosis.ofStatus(
                                pod.json(), pod.events(), Related.NONE, name -> false, snapshot.time()))
                .problems();
    }

    /** A pod is named after its ReplicaSet or Job, which outlives it. */
    private Replica settled(Replica pod) {
        if (!pod.isDeleted()
                && !Objects.requireNonNull(existing.get(new Place(pod.pod(), pod.node())))
                        .pod()
                        .spec()
                        .terminating()) {
            return pod;
        }
        if (hasHealthyDaemon(pod.node())) {
            return pod.map(ReplacedPods::settleBySuccessor);
        }
        for (Snapshot.NamedWorkload workload : snapshot.api().workloads()) {
            for (Controller owner : workload.dependents()) {
                if (owner.isOwnedBy(workload.controller()) && pod.pod().startsWith(owner.name() + "-")) {
                    return pod.map(problem -> ReplacedPods.settle(
                            problem, owner.template(), workload.controller().template()));
                }
            }
        }
        return pod;
    }

    private boolean hasHealthyDaemon(String node) {
        return existing.entrySet().stream()
                .filter(each -> each.getKey().node.equals(node)
                        && each.getValue().pod().workload().kind().equals("DaemonSet"))
                .anyMatch(each -> each.getValue().pod().status().equals("Running")
                        && Objects.requireNonNull(diagnoses.get(each.getKey()))
                                .problems()
                                .isEmpty());
    }

    /** A mistyped name must not look like "no problem". */
    private void checkContainer() {
        if (container.isEmpty()) {
            return;
        }
        List<String> names = existing.values().stream()
                .flatMap(each -> elements(each.json().path("spec"), "containers", "initContainers").stream())
                .map(each -> text(each, "name"))
                .distinct()
                .toList();
        if (!names.isEmpty() && !names.contains(container)) {
            throw new IllegalArgumentException(
                    target.name() + " has no container " + container + ", only " + HumanUnits.listed(names) + ".");
        }
    }

    /** Returns where pods run, then where Events say that they ran, and then where only an agent knows them. */
    private Set<Place> places() {
        Set<Place> places = new LinkedHashSet<>(existing.keySet());
        snapshot.api().events().values().stream()
                .flatMap(events -> events.all().stream())
                .filter(event -> !event.node().isEmpty())
                .forEach(event -> places.add(new Place(event.name(), event.node())));
        Stream.concat(reports.keySet().stream(), ooms.keySet().stream())
                .sorted(Comparator.comparing(Place::node))
                .forEach(places::add);
        return places;
    }

    /** Is empty for a deleted pod of which nothing is known. */
    private Optional<Replica> replica(Place place) {
        ListedPod pod = existing.get(place);
        JsonNode json = pod == null ? MissingNode.getInstance() : pod.json();
        PodReport report = reports.get(place);
        List<Incident> kills = ooms.getOrDefault(place, List.of());
        Events events = snapshot.api().eventsOf(target.namespace() + "/" + place.pod);
        Diagnosis all = new PodDiagnosis(
                        json,
                        pod == null ? events.ofPodsOn(place.node) : events,
                        snapshot.api().surroundings().of(place.pod, place.node),
                        report,
                        kills.stream()
                                .limit(MAX_OOMS)
                                .flatMap(oom -> oom.problems().stream())
                                .toList(),
                        snapshot.time())
                .diagnosis();
        diagnoses.put(place, all);
        if (pod == null && report == null && all.problems().isEmpty()) {
            return Optional.empty();
        }
        Diagnosis diagnosis = container.isEmpty() ? all : all.about(container);
        String status = pod == null ? Explanation.DELETED : pod.pod().status();
        int restarts = elements(json.path("status"), "initContainerStatuses", "containerStatuses").stream()
                .mapToInt(each -> each.path("restartCount").asInt(0))
                .sum();
        return Optional.of(new Replica(
                target.namespace(),
                place.pod,
                place.node,
                json.path("metadata").hasNonNull("deletionTimestamp") ? "Terminating" : status,
                pod == null ? "" : pod.pod().message(),
                restarts,
                diagnosis.problems(),
                diagnosis.notes(),
                diagnosis.notChecked(),
                report,
                kills));
    }
}
