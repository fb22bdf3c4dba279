package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.log.LogLine;
import io.kubepods.plugin.check.service.NeededService;
import io.kubepods.plugin.check.workload.AutoscalerProblems;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.OptionalLists.Listing;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Gathers the API server's objects for a snapshot. An answer can do without Events, workloads and nodes, and then says so. */
final class ObjectCollector {
    static final Map<String, String> RESOURCES = new TreeMap<>(Map.of(
            "Deployment", "apps/v1/deployments",
            "ReplicaSet", "apps/v1/replicasets",
            "StatefulSet", "apps/v1/statefulsets",
            "DaemonSet", "apps/v1/daemonsets",
            "Job", "batch/v1/jobs",
            "CronJob", "batch/v1/cronjobs"));

    private static final String AUTOSCALERS = "autoscaling/v2/horizontalpodautoscalers";

    final OptionalLists lists;
    final InventoryCollector inventory;
    final ServiceCollector services;

    private final ObjectSource cluster;
    private final Map<String, ListedPod> pods = new LinkedHashMap<>();
    private final Map<String, Events> podEvents = new LinkedHashMap<>();
    private final List<Snapshot.NamedWorkload> workloads = new ArrayList<>();
    private final List<Controller> owners = new ArrayList<>();
    private final Map<String, Described> nodes = new HashMap<>();
    private final Map<String, List<ContainerLog>> logs = new HashMap<>();
    private final Map<Workload, List<Controller>> controllerCache = new HashMap<>();
    private @Nullable Rollout rollout;

    ObjectCollector(ObjectSource cluster) {
        this.cluster = cluster;
        lists = new OptionalLists(cluster);
        inventory = new InventoryCollector(lists);
        services = new ServiceCollector(lists);
    }

    Snapshot.FromApi result(String notFound) {
        return new Snapshot.FromApi(
                pods(),
                podEvents,
                workloads,
                new Snapshot.Surroundings(
                        nodes,
                        owners,
                        inventory.claims,
                        logs,
                        rollout,
                        inventory.result(),
                        services.result(),
                        services.workloadOfPod),
                notChecked(),
                notFound);
    }

    List<String> notChecked() {
        return lists.notChecked();
    }

    List<ListedPod> pods() {
        return List.copyOf(pods.values());
    }

    void add(ListedPod pod) {
        pods.put(pod.pod().podPath(), pod);
    }

    void add(Snapshot.NamedWorkload workload) {
        workloads.add(workload);
    }

    void addOwner(Controller owner) {
        owners.add(owner);
    }

    void addPods(String namespace, Set<String> names) throws InterruptedException {
        lists.byName(new Listing("pods", "pods", namespace), names)
                .values()
                .forEach(json -> ListedPod.of(json).ifPresent(this::add));
    }

    void addNodes(Set<String> names) throws InterruptedException {
        Set<String> missing = new TreeSet<>(names);
        missing.removeAll(nodes.keySet());
        lists.byName(new Listing("nodes", "nodes", ""), missing)
                .forEach((name, json) -> nodes.put(name, new Described(json, Events.UNREADABLE)));
    }

    /**
     * Fetches the nodes that gave no answer, and returns the coverage with what they show. "Not ready" replaces the
     * error of the connection. Nodes that cannot run an agent are marked as virtual.
     */
    Coverage withNodes(Coverage coverage) throws InterruptedException {
        addNodes(coverage.unanswered().keySet());
        Map<String, String> reasons = new TreeMap<>(coverage.unanswered());
        reasons.replaceAll((node, reason) -> isDown(node) ? "the node is not ready" : reason);
        List<String> virtual = reasons.keySet().stream()
                .filter(node -> Agents.NO_AGENT.equals(reasons.get(node)))
                .filter(node -> !ObjectSource.Node.of(
                                nodes.getOrDefault(node, Described.UNKNOWN).json())
                        .canRunAgent())
                .toList();
        return new Coverage(coverage.nodes(), reasons, coverage.notes(), coverage.noAgent()).withVirtualNodes(virtual);
    }

    private boolean isDown(String node) {
        return !nodes.getOrDefault(node, Described.UNKNOWN).unreadiness().isMissingNode();
    }

    /** Adds these nodes with the Events about their boots, which are in the namespace default. */
    private void addBoots(Set<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            addNodes(names);
            Events boots = lists.events(
                    new Listing("restarts of nodes", "events", "default"),
                    "involvedObject.kind=Node,reason=Rebooted",
                    _ -> true);
            nodes.replaceAll((name, node) ->
                    new Described(node.json(), boots.where(event -> event.name().equals(name))));
        }
    }

    /** Returns the pods that are not ready or have restarted. Other pods need none of the objects around them. */
    List<ApiPod> troubled(Instant now) {
        return pods.values().stream()
                .flatMap(each ->
                        ApiPod.of(each.json(), podEvents.getOrDefault(each.pod().podPath(), Events.UNREADABLE), now)
                                .stream())
                .filter(pod -> !pod.isReady() || pod.restarts() > 0)
                .toList();
    }

    /** Prefetches the nodes of the unready pods, and the first pod's ConfigMaps. */
    void announceSurroundings(List<ApiPod> troubled) {
        cluster.announceByName("nodes", "", nodes(troubled, pod -> !pod.isReady()));
        troubled.stream()
                .limit(1)
                .forEach(pod -> cluster.announceByName(
                        ObjectSource.CONFIG_MAPS, pod.parsed().namespace(), Set.copyOf(pod.configMaps())));
    }

    /**
     * Fetches the nodes, reboots, claims and ConfigMaps that may explain the state of these pods. A node may be down
     * only if its pod is not ready, or its agent gave no answer.
     */
    void addSurroundings(List<ApiPod> troubled) throws InterruptedException {
        addNodes(nodes(troubled, pod -> !pod.isReady()));
        addBoots(nodes(
                troubled,
                pod -> pod.parsed().containers().values().stream()
                        .flatMap(each -> Stream.ofNullable(each.exit()))
                        .anyMatch(ContainerExit::mayBeOfBoot)));
        inventory.addForScheduling(troubled);
        inventory.addConfigMaps(troubled);
    }

    private static Set<String> nodes(List<ApiPod> pods, Predicate<ApiPod> which) {
        return pods.stream()
                .filter(which)
                .map(ApiPod::node)
                .filter(node -> !node.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Adds the Services that the logs and probes of these pods name. */
    void addNamedServices(List<ApiPod> troubled) throws InterruptedException {
        for (ApiPod pod : troubled) {
            Stream<String> lines = logs.getOrDefault(pod.ref().path(), List.of()).stream()
                    .flatMap(log -> log.lines().stream())
                    .map(LogLine::text);
            services.addNamedIn(NeededService.failedCalls(lines, pod), pod);
        }
    }

    /** Fetches the logs of these pods. Skips nodes that are down, because a request would only time out. */
    void addLogs(LogCollector collector, List<ApiPod> selected, String container, int maxLogs)
            throws InterruptedException {
        logs.putAll(collector.collect(
                selected.stream().filter(pod -> !isDown(pod.node())).toList(), container, maxLogs));
    }

    void addRollout(RolloutCollector collector, String namespace, Workload name, Events events)
            throws InterruptedException {
        for (Controller workload : controllers(namespace, List.of(name))) {
            lists.attempt(
                    new Listing("what the last rollout has changed", RolloutCollector.revisionsOf(workload), namespace),
                    () -> rollout = collector.collect(workload, events));
        }
    }

    /** Lists the Events about the wanted pods, but does not store them. {@code fields} is "" or starts with a comma. */
    Events podEvents(String namespace, String fields, Predicate<String> isWanted) throws InterruptedException {
        return events(namespace, "involvedObject.kind=Pod" + fields, event -> isWanted.test(event.name()));
    }

    void addEvents(String namespace, Set<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            addEvents(namespace, names, podEvents(namespace, "", names::contains));
        }
    }

    /** Stores these Events by pod. Each of the named pods gets an entry, even without Events. */
    void addEvents(String namespace, Set<String> names, Events events) {
        Map<String, List<Event>> byPod = events.all().stream().collect(Collectors.groupingBy(Event::name));
        for (String name : names) {
            podEvents.put(namespace + "/" + name, new Events(byPod.getOrDefault(name, List.of()), events.isReadable()));
        }
    }

    /** Adds the Events of these pods, and the wanted Events of others. The namespace may be "" for all. */
    void addEventsByPath(String namespace, Set<String> paths, Predicate<Event> isWanted) throws InterruptedException {
        Map<String, List<Event>> byPath = new TreeMap<>();
        paths.forEach(path -> byPath.put(path, new ArrayList<>()));
        boolean isRead = lists.list(new Listing("Events", "events", namespace), "involvedObject.kind=Pod", json -> {
            Event event = Event.of(json);
            String path = text(json.path("metadata"), "namespace") + "/" + event.name();
            if (paths.contains(path) || isWanted.test(event)) {
                byPath.computeIfAbsent(path, _ -> new ArrayList<>()).add(event);
            }
        });
        byPath.forEach((path, events) -> podEvents.put(path, isRead ? Events.of(events) : Events.UNREADABLE));
    }

    Coverage withNotChecked(Coverage coverage) {
        return notChecked().isEmpty()
                ? coverage
                : coverage.with("Not checked: " + String.join("; ", notChecked()) + ".");
    }

    Events events(String namespace, String fields, Predicate<Event> isWanted) throws InterruptedException {
        return lists.events(new Listing("Events", "events", namespace), fields, isWanted);
    }

    void addOwners(String namespace, List<Workload> names) throws InterruptedException {
        owners.addAll(controllers(namespace, names));
    }

    /** Returns the named workloads that exist and are of a known kind. Its cache allows only one namespace. */
    List<Controller> controllers(String namespace, Collection<Workload> names) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        for (Workload name : new LinkedHashSet<>(names)) {
            if (!controllerCache.containsKey(name) && RESOURCES.containsKey(name.kind())) {
                controllerCache.put(name, controllers(namespace, name.kind(), "metadata.name=" + name.name()));
            }
            found.addAll(controllerCache.getOrDefault(name, List.of()));
        }
        return found;
    }

    private List<Controller> controllers(String namespace, String kind, String fields) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        listControllers(namespace, kind, fields, found::add);
        return found;
    }

    void listControllers(String namespace, String kind, String fields, Consumer<Controller> items)
            throws InterruptedException {
        Listing listing = kind.equals(AutoscalerProblems.AUTOSCALER)
                ? new Listing("autoscalers", AUTOSCALERS, namespace)
                : new Listing(kind + "s", Objects.requireNonNull(RESOURCES.get(kind)), namespace);
        lists.list(listing, fields, json -> items.accept(new Controller(kind, Api.withShortManagedFields(json))));
    }

    /** Returns the workloads that the target names, also if they have no pods. */
    List<Controller> named(Target target) throws InterruptedException {
        Stream<Workload> candidates = pods.isEmpty()
                ? RESOURCES.keySet().stream().map(kind -> new Workload(kind, target.name()))
                : pods.values().stream()
                        .map(ListedPod::pod)
                        .flatMap(pod -> Stream.of(pod.workload(), pod.controller()));
        List<Workload> names = candidates.filter(target::is).distinct().toList();
        names.forEach(name -> announce(target.namespace(), name));
        return controllers(target.namespace(), names);
    }

    void announce(String namespace, Workload name) {
        String resource = RESOURCES.get(name.kind());
        if (resource != null) {
            cluster.announce(resource, namespace, "", "metadata.name=" + name.name());
        }
    }

    /** Prefetches the Events and autoscalers that {@link #addWorkloads} needs. */
    void announceDependents(String namespace, Workload workload) {
        cluster.announce("events", namespace, "", eventsAbout(workload));
        if (List.of("Deployment", "StatefulSet").contains(workload.kind())) {
            cluster.announce(AUTOSCALERS, namespace, "", "");
        }
    }

    private static String eventsAbout(Workload workload) {
        return "involvedObject.kind=" + workload.kind() + ",involvedObject.name=" + workload.name();
    }

    /** Adds these workloads and the newest Job of a CronJob, with their Events. */
    void addWorkloads(String namespace, List<Controller> named) throws InterruptedException {
        for (Controller workload : named) {
            String fields = eventsAbout(new Workload(workload.kind(), workload.name()));
            List<Controller> dependents = dependents(namespace, workload);
            workloads.add(new Snapshot.NamedWorkload(workload, events(namespace, fields, _ -> true), dependents));
            if (workload.kind().equals("CronJob")) {
                addWorkloads(
                        namespace,
                        dependents.stream().max(Controller.BY_AGE).stream().toList());
            }
        }
    }

    /** Adds their ReplicaSets to the dependents of the wanted Deployments in the snapshot. */
    void addReplicaSets(Predicate<Controller> isWanted) throws InterruptedException {
        for (int i = 0; i < workloads.size(); i++) {
            Snapshot.NamedWorkload named = workloads.get(i);
            if (named.controller().kind().equals("Deployment") && isWanted.test(named.controller())) {
                List<Controller> all = new ArrayList<>(named.dependents());
                all.addAll(replicaSets(named.controller()));
                workloads.set(i, new Snapshot.NamedWorkload(named.controller(), named.events(), all));
            }
        }
    }

    List<Controller> replicaSets(Controller deployment) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        Listing listing = new Listing("ReplicaSets", "apps/v1/replicasets", deployment.namespace());
        lists.attempt(
                listing,
                () -> cluster.list(
                        listing.resource(),
                        listing.namespace(),
                        deployment.labelSelector(),
                        "",
                        json -> found.add(new Controller("ReplicaSet", json))));
        return found;
    }

    boolean hasFailedJob() {
        return workloads.stream()
                .anyMatch(each -> !Api.condition(each.controller().json(), "Failed", "True")
                        .isMissingNode());
    }

    /** Returns the Jobs of a CronJob, or the autoscalers of a Deployment or StatefulSet. */
    private List<Controller> dependents(String namespace, Controller workload) throws InterruptedException {
        return switch (workload.kind()) {
            case "CronJob" ->
                controllers(namespace, "Job", "").stream()
                        .filter(job -> job.isOwnedBy(workload))
                        .toList();
            case "Deployment", "StatefulSet" -> autoscalers(namespace, workload);
            default -> List.of();
        };
    }

    private List<Controller> autoscalers(String namespace, Controller workload) throws InterruptedException {
        return controllers(namespace, AutoscalerProblems.AUTOSCALER, "").stream()
                .filter(each -> {
                    JsonNode target = each.json().at("/spec/scaleTargetRef");
                    return text(target, "kind").equalsIgnoreCase(workload.kind())
                            && text(target, "name").equals(workload.name());
                })
                .toList();
    }
}
