package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.workload.AutoscalerProblems;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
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
    private static final Map<String, String> RESOURCES = new TreeMap<>(Map.of(
            "Deployment", "apps/v1/deployments",
            "ReplicaSet", "apps/v1/replicasets",
            "StatefulSet", "apps/v1/statefulsets",
            "DaemonSet", "apps/v1/daemonsets",
            "Job", "batch/v1/jobs",
            "CronJob", "batch/v1/cronjobs"));

    /** Above this, one list of all objects replaces the requests by name. */
    private static final int FEW = 5;

    private final ObjectSource cluster;
    private final Map<String, ListedPod> pods = new LinkedHashMap<>();
    private final Map<String, Events> podEvents = new LinkedHashMap<>();
    private final List<Snapshot.NamedWorkload> workloads = new ArrayList<>();
    private final List<Controller> owners = new ArrayList<>();
    private final Map<String, Described> nodes = new HashMap<>();
    private final Map<String, Described> claims = new HashMap<>();
    private final Map<String, List<ContainerLog>> logs = new HashMap<>();
    private final Map<Workload, List<Controller>> loaded = new HashMap<>();
    private final Map<Listing, String> failures = new LinkedHashMap<>();
    private @Nullable Rollout rollout;

    /** @param what its name for the user */
    private record Listing(String what, String resource, String namespace) {}

    ObjectCollector(ObjectSource cluster) {
        this.cluster = cluster;
    }

    Snapshot.FromApi result(String notFound) {
        return new Snapshot.FromApi(
                pods(),
                podEvents,
                workloads,
                new Snapshot.Surroundings(nodes, owners, claims, logs, rollout),
                notChecked(),
                notFound);
    }

    List<String> notChecked() {
        return failures.entrySet().stream()
                .map(each -> each.getKey().what + " (" + each.getValue().replaceFirst("\\.$", "") + ")")
                .distinct()
                .toList();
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
        byName(new Listing("pods", "pods", namespace), names)
                .values()
                .forEach(json -> ListedPod.of(json).ifPresent(this::add));
    }

    void addNodes(Set<String> names) throws InterruptedException {
        Set<String> missing = new TreeSet<>(names);
        missing.removeAll(nodes.keySet());
        byName(new Listing("nodes", "nodes", ""), missing)
                .forEach((name, json) -> nodes.put(name, new Described(json, Events.UNREADABLE)));
    }

    /** Adds the nodes without an answer. If one is not ready, that replaces the error of the connection. */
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
    void addBoots(Set<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            addNodes(names);
            Events boots = events(
                    new Listing("restarts of nodes", "events", "default"),
                    "involvedObject.kind=Node,reason=Rebooted",
                    event -> true);
            nodes.replaceAll((name, node) ->
                    new Described(node.json(), boots.where(event -> event.name().equals(name))));
        }
    }

    /** Adds the claims of the pods that have no node. Use it for one namespace only. */
    void addClaims(String namespace, Instant now) throws InterruptedException {
        Set<String> names = pods.values().stream()
                .filter(each -> each.pod().node().isEmpty())
                .flatMap(each -> ApiPod.of(each.json(), Events.UNREADABLE, now).stream())
                .flatMap(pod -> pod.claims().stream())
                .collect(Collectors.toSet());
        Map<String, JsonNode> found = byName(new Listing("claims", "persistentvolumeclaims", namespace), names);
        if (!found.isEmpty()) {
            Events events = events(
                    namespace, "involvedObject.kind=PersistentVolumeClaim", event -> names.contains(event.name()));
            found.forEach((name, json) ->
                    claims.put(name, new Described(json, events.about(text(json.path("metadata"), "uid")))));
        }
    }

    /** A request to a node that is down would only time out. */
    void addLogs(LogCollector collector, List<ApiPod> selected, String container) throws InterruptedException {
        logs.putAll(collector.collect(
                selected.stream().filter(pod -> !isDown(pod.node())).toList(), container));
    }

    void addRollout(RolloutCollector collector, String namespace, Workload name, Events events)
            throws InterruptedException {
        for (Controller workload : controllers(namespace, List.of(name))) {
            attempt(
                    new Listing("what the last rollout has changed", RolloutCollector.revisionsOf(workload), namespace),
                    () -> rollout = collector.collect(workload, events));
        }
    }

    /** Returns the Events about pods. {@link #addEvents} keeps them. */
    Events podEvents(String namespace, String fields, Predicate<String> isWanted) throws InterruptedException {
        return events(namespace, "involvedObject.kind=Pod" + fields, event -> isWanted.test(event.name()));
    }

    void addEvents(String namespace, Set<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            addEvents(namespace, names, podEvents(namespace, "", names::contains));
        }
    }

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
        boolean isRead = list(new Listing("Events", "events", namespace), "involvedObject.kind=Pod", json -> {
            Event event = Event.of(json);
            String path = text(json.path("metadata"), "namespace") + "/" + event.name();
            if (paths.contains(path) || isWanted.test(event)) {
                byPath.computeIfAbsent(path, unused -> new ArrayList<>()).add(event);
            }
        });
        byPath.forEach((path, events) -> podEvents.put(path, isRead ? Events.of(events) : Events.UNREADABLE));
    }

    Coverage withNotChecked(Coverage coverage) {
        return failures.isEmpty() ? coverage : coverage.with("Not checked: " + String.join("; ", notChecked()) + ".");
    }

    Events events(String namespace, String fields, Predicate<Event> isWanted) throws InterruptedException {
        return events(new Listing("Events", "events", namespace), fields, isWanted);
    }

    private Events events(Listing listing, String fields, Predicate<Event> isWanted) throws InterruptedException {
        List<Event> found = new ArrayList<>();
        boolean isRead = list(
                listing,
                fields,
                json -> Stream.of(Event.of(json)).filter(isWanted).forEach(found::add));
        return isRead ? Events.of(found) : Events.UNREADABLE;
    }

    void addOwners(String namespace, List<Workload> names) throws InterruptedException {
        owners.addAll(controllers(namespace, names));
    }

    /** Returns those that exist and are of a known kind. Use it for one namespace only. */
    private List<Controller> controllers(String namespace, Collection<Workload> names) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        for (Workload name : new LinkedHashSet<>(names)) {
            if (!loaded.containsKey(name) && RESOURCES.containsKey(name.kind())) {
                loaded.put(name, controllers(namespace, name.kind(), "metadata.name=" + name.name()));
            }
            found.addAll(loaded.getOrDefault(name, List.of()));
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
                ? new Listing("autoscalers", "autoscaling/v2/horizontalpodautoscalers", namespace)
                : new Listing(kind + "s", Objects.requireNonNull(RESOURCES.get(kind)), namespace);
        list(listing, fields, json -> items.accept(new Controller(kind, Api.withShortManagedFields(json))));
    }

    /** Returns the workloads that the target names. It may have no pods. */
    List<Controller> named(Target target) throws InterruptedException {
        Stream<Workload> candidates = pods.isEmpty()
                ? RESOURCES.keySet().stream().map(kind -> new Workload(kind, target.name()))
                : pods.values().stream()
                        .map(ListedPod::pod)
                        .flatMap(pod -> Stream.of(pod.workload(), pod.controller()));
        return controllers(target.namespace(), candidates.filter(target::is).toList());
    }

    /** Returns the other namespaces that have a pod or workload of this name, as far as the user may list them. */
    List<String> otherNamespaces(Target target) throws InterruptedException {
        List<String> resources = new ArrayList<>(target.mayBePod() ? List.of("pods") : List.of());
        RESOURCES.forEach((kind, resource) -> {
            if (target.is(new Workload(kind, target.name()))) {
                resources.add(resource);
            }
        });
        Set<String> found = new TreeSet<>();
        try {
            for (String resource : resources) {
                cluster.list(
                        resource,
                        "",
                        "",
                        "metadata.name=" + target.name(),
                        json -> found.add(text(json.path("metadata"), "namespace")));
            }
        } catch (IOException e) {
            // Many users may list only their own namespace.
        }
        found.remove(target.namespace());
        return List.copyOf(found);
    }

    /** Finds the Job of a deleted pod by the Job's Events. A Job deletes its pods at its deadline. */
    List<Controller> jobOf(String namespace, String pod) throws InterruptedException {
        Events created = events(
                namespace, "involvedObject.kind=Job", event -> event.message().endsWith(" pod: " + pod));
        return controllers(
                namespace,
                created.all().stream()
                        .map(event -> new Workload("Job", event.name()))
                        .toList());
    }

    /** Adds these workloads and the newest Job of a CronJob, with their Events. */
    void addWorkloads(String namespace, List<Controller> named) throws InterruptedException {
        for (Controller workload : named) {
            String fields = "involvedObject.kind=" + workload.kind() + ",involvedObject.name=" + workload.name();
            List<Controller> dependents = dependents(namespace, workload);
            workloads.add(new Snapshot.NamedWorkload(workload, events(namespace, fields, event -> true), dependents));
            if (workload.kind().equals("CronJob")) {
                addWorkloads(
                        namespace,
                        dependents.stream().max(Controller.BY_AGE).stream().toList());
            }
        }
    }

    /** Adds the ReplicaSets to the dependents of the named Deployments. */
    void addReplicaSets(Predicate<Controller> isWanted) throws InterruptedException {
        for (int i = 0; i < workloads.size(); i++) {
            Snapshot.NamedWorkload named = workloads.get(i);
            if (named.controller().kind().equals("Deployment") && isWanted.test(named.controller())) {
                String namespace = named.controller().namespace();
                List<Controller> all = new ArrayList<>(named.dependents());
                Listing listing = new Listing("ReplicaSets", "apps/v1/replicasets", namespace);
                attempt(
                        listing,
                        () -> cluster.list(
                                listing.resource,
                                namespace,
                                named.controller().labelSelector(),
                                "",
                                json -> all.add(new Controller("ReplicaSet", json))));
                workloads.set(i, new Snapshot.NamedWorkload(named.controller(), named.events(), all));
            }
        }
    }

    boolean hasFailedJob() {
        return workloads.stream()
                .anyMatch(each -> !Api.condition(each.controller().json(), "Failed", "True")
                        .isMissingNode());
    }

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

    private Map<String, JsonNode> byName(Listing listing, Set<String> names) throws InterruptedException {
        Map<String, JsonNode> found = new HashMap<>();
        for (String fields : names.size() > FEW
                ? List.of("")
                : names.stream().map(name -> "metadata.name=" + name).toList()) {
            list(listing, fields, object -> {
                String name = text(object.path("metadata"), "name");
                if (names.contains(name)) {
                    found.put(name, object);
                }
            });
        }
        return found;
    }

    /** Returns false if the list could not be read. */
    private boolean list(Listing listing, String fields, Consumer<JsonNode> items) throws InterruptedException {
        return attempt(listing, () -> cluster.list(listing.resource, listing.namespace, "", fields, items));
    }

    private interface Requests {
        void send() throws IOException, InterruptedException;
    }

    private boolean attempt(Listing listing, Requests requests) throws InterruptedException {
        String resource = listing.resource;
        try {
            if (!failures.containsKey(listing)) {
                requests.send();
            }
        } catch (Cluster.ForbiddenException e) {
            failures.put(listing, "you may not list " + resource.substring(resource.lastIndexOf('/') + 1));
        } catch (IOException e) {
            failures.put(listing, String.valueOf(e.getMessage()));
        }
        return !failures.containsKey(listing);
    }
}
