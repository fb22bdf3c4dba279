package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.plugin.check.service.Backend;
import io.kubepods.plugin.check.service.Service;
import io.kubepods.plugin.check.service.ServiceProblems;
import io.kubepods.plugin.check.service.Services;
import io.kubepods.plugin.fetch.OptionalLists.Listing;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers Services and their possible backends, which are the pods as a Service sees them. */
final class ServiceCollector {
    private static final Pattern OTHER_NAMESPACE = Pattern.compile("\\w\\.([a-z0-9-]+)\\.svc");
    private static final int MAX_NAMESPACES = 4;

    /** The most pods whose listening sockets are fetched. Each takes a port forwarding. */
    private static final int MAX_ASKED_PODS = 20;

    final Map<String, ObjectRef> workloadOfPod = new HashMap<>();
    private final OptionalLists lists;
    private final Map<String, List<Service>> services = new TreeMap<>();
    private final Map<String, Set<Backend>> backends = new HashMap<>();
    private final Map<ObjectRef, List<String>> listening = new ConcurrentHashMap<>();
    private final Map<ObjectRef, Snapshot.OnNode<String>> readyPodOfWorkload = new HashMap<>();
    private final List<Service> judged = new ArrayList<>();

    ServiceCollector(OptionalLists lists) {
        this.lists = lists;
    }

    Services result() {
        return new Services(services, backends, listening, judged);
    }

    void add(ApiPod pod) {
        Backend backend = Backend.of(pod);
        String path = pod.ref().path();
        workloadOfPod.put(path, backend.workload());
        if (!pod.hasEnded()) {
            add(backend);
        }
        if (backend.state() == Backend.State.READY) {
            readyPodOfWorkload.putIfAbsent(backend.workload(), new Snapshot.OnNode<>(pod.node(), path));
        }
    }

    /** Adds a workload without pods as a backend, so that the selector of its Service does not look wrong. */
    void add(Controller workload) {
        if (workload.json().path("spec").has("replicas")
                && workload.json().at("/status/replicas").asInt(0) == 0) {
            add(Backend.withoutPods(workload));
        }
    }

    private void add(Backend backend) {
        backends.computeIfAbsent(backend.workload().namespace(), _ -> new LinkedHashSet<>())
                .add(backend);
    }

    /** Returns the Services of a namespace, or of all for "". Each list is fetched only once. */
    List<Service> list(String namespace) throws InterruptedException {
        if (services.putIfAbsent(namespace, new ArrayList<>()) == null) {
            lists.list(
                    new Listing("Services", "services", namespace),
                    "",
                    json -> services.computeIfAbsent(Api.namespace(json), _ -> new ArrayList<>())
                            .add(Service.of(json)));
        }
        return namespace.isEmpty() ? result().all().toList() : services.getOrDefault(namespace, List.of());
    }

    /**
     * Marks these Services to be judged, and asks agents on which ports their pods listen. Without an answer, the
     * verdict rests on the specs.
     *
     * @param provesAll false to ask only if a Service names no declared port
     */
    void select(List<Service> selected, Agents agents, boolean provesAll) throws InterruptedException {
        judged.addAll(selected);
        Map<String, List<String>> byNode = selected.stream()
                .flatMap(service -> provesAll
                        ? result().behind(service).stream().map(Backend::workload)
                        : new ServiceProblems(service, result()).inDoubt())
                .distinct()
                .flatMap(workload -> Stream.ofNullable(readyPodOfWorkload.get(workload)))
                .limit(MAX_ASKED_PODS)
                .collect(Collectors.groupingBy(
                        Snapshot.OnNode::node, Collectors.mapping(Snapshot.OnNode::value, Collectors.toList())));
        agents.ask(byNode.keySet(), (node, agent) -> {
            for (String path : byNode.getOrDefault(node, List.of())) {
                agent.find("/api/v1/explain?pod=" + Cluster.encode(path), PodReport.class)
                        .filter(report -> report.podPath().equals(path))
                        .ifPresent(report ->
                                listening.put(Objects.requireNonNull(workloadOfPod.get(path)), report.listening()));
            }
        });
    }

    /** Adds the backends of each namespace that has a Service which these lines about failed calls name. */
    void addNamedIn(String failedCalls, ApiPod pod) throws InterruptedException {
        if (failedCalls.isEmpty()) {
            return;
        }
        String ownNamespace = pod.parsed().namespace();
        Stream<String> others = OTHER_NAMESPACE.matcher(failedCalls).results().map(found -> found.group(1));
        for (String namespace :
                Stream.concat(Stream.of(ownNamespace), others).distinct().toList()) {
            boolean mayList = services.containsKey(namespace) || services.size() < MAX_NAMESPACES;
            if (!backends.containsKey(namespace)
                    && mayList
                    && list(namespace).stream().anyMatch(each -> each.isNamedIn(failedCalls, ownNamespace))) {
                addBackends(namespace, pod.now());
            }
        }
    }

    /** Lists the pods of a namespace, and its Deployments and StatefulSets without pods, as backends. */
    void addBackends(String namespace, Instant now) throws InterruptedException {
        backends.put(namespace, new LinkedHashSet<>());
        if (!lists.list(
                new Listing("the pods of Services", "pods", namespace),
                "",
                json -> ApiPod.of(json, Events.UNREADABLE, now).ifPresent(this::add))) {
            backends.put(namespace, new LinkedHashSet<>()); // a part would make healthy Services look empty
            return;
        }
        for (String kind : List.of("Deployment", "StatefulSet")) {
            lists.list(
                    new Listing(kind + "s", "apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s", namespace),
                    "",
                    json -> add(new Controller(kind, json)));
        }
    }
}
