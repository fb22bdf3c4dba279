package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.plugin.check.service.Backend;
import io.kubepods.plugin.check.service.Service;
import io.kubepods.plugin.check.service.ServiceProblems;
import io.kubepods.plugin.check.service.Services;
import io.kubepods.plugin.fetch.OptionalLists.Listing;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import io.kubepods.diagnosis.report.PodReport;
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

/** Gathers Services, and what they see of the pods. */
final class ServiceCollector {
    private static final Pattern OTHER_NAMESPACE = Pattern.compile("\\w\\.([a-z0-9-]+)\\.svc");
    private static final int MAX_NAMESPACES = 4;

    /** Each takes a port forwarding. */
    private static final int MAX_SOCKETS = 20;

    final Map<String, ObjectRef> workloadOfPod = new HashMap<>();
    private final OptionalLists lists;
    private final Map<String, List<Service>> services = new TreeMap<>();
    private final Map<String, Set<Backend>> backends = new HashMap<>();
    private final Map<ObjectRef, List<String>> listening = new ConcurrentHashMap<>();
    private final Map<ObjectRef, Snapshot.OnNode<String>> readyPods = new HashMap<>();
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
            readyPods.putIfAbsent(backend.workload(), new Snapshot.OnNode<>(pod.node(), path));
        }
    }

    /** The Service of a workload without pods has no wrong selector. */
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

    /** @param namespace "" for all */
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
     * Marks them for the judge, and asks agents for the sockets of their pods. Without an answer, the verdict rests on the specs.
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
                .flatMap(workload -> Stream.ofNullable(readyPods.get(workload)))
                .limit(MAX_SOCKETS)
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

    /** Adds the pods of a namespace only if the text names one of its Services. */
    void addNamedIn(String calls, ApiPod pod) throws InterruptedException {
        String own = pod.parsed().namespace();
        Stream<String> others = OTHER_NAMESPACE.matcher(calls).results().map(found -> found.group(1));
        for (String namespace : calls.isEmpty()
                ? List.<String>of()
                : Stream.concat(Stream.of(own), others).distinct().toList()) {
            if (!backends.containsKey(namespace)
                    && (services.containsKey(namespace) || services.size() < MAX_NAMESPACES)
                    && list(namespace).stream().anyMatch(each -> each.isNamedIn(calls, own))) {
                addBackends(namespace, pod.now());
            }
        }
    }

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
