package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final Map<Controller, Events> workloads = new LinkedHashMap<>();
    private final List<Controller> owners = new ArrayList<>();
    private final Map<String, JsonNode> nodes = new HashMap<>();
    private final Map<Workload, List<Controller>> loaded = new HashMap<>();
    private final Map<Listing, String> failures = new LinkedHashMap<>();

    /** @param what its name for the user */
    private record Listing(String what, String resource, String namespace) {}

    ObjectCollector(ObjectSource cluster) {
        this.cluster = cluster;
    }

    Snapshot.FromApi result(String notFound) {
        return new Snapshot.FromApi(pods(), podEvents, workloads, owners, nodes, notChecked(), notFound);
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

    void addPods(String namespace, Set<String> names) throws InterruptedException {
        byName(new Listing("pods", "pods", namespace), names)
                .values()
                .forEach(json -> ListedPod.of(json).ifPresent(this::add));
    }

    void addNodes(Set<String> names) throws InterruptedException {
        nodes.putAll(byName(new Listing("nodes", "nodes", ""), names));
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

    private Events events(String namespace, String fields, Predicate<Event> isWanted) throws InterruptedException {
        List<Event> found = new ArrayList<>();
        boolean isRead = list(
                new Listing("Events", "events", namespace),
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
        list(
                new Listing(kind + "s", Objects.requireNonNull(RESOURCES.get(kind)), namespace),
                fields,
                json -> found.add(new Controller(kind, json)));
        return found;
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
        List<Controller> all = new ArrayList<>(named);
        for (Controller workload : named) {
            if (workload.kind().equals("CronJob")) {
                controllers(namespace, "Job", "").stream()
                        .filter(job -> job.isOwnedBy(workload))
                        .max(Comparator.comparing(job -> text(job.json().path("metadata"), "creationTimestamp")))
                        .ifPresent(all::add);
            }
        }
        for (Controller each : all) {
            String fields = "involvedObject.kind=" + each.kind() + ",involvedObject.name=" + each.name();
            workloads.put(each, events(namespace, fields, event -> true));
        }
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
        String resource = listing.resource;
        try {
            if (!failures.containsKey(listing)) {
                cluster.list(resource, listing.namespace, "", fields, items);
            }
        } catch (Cluster.ForbiddenException e) {
            failures.put(listing, "you may not list " + resource.substring(resource.lastIndexOf('/') + 1));
        } catch (IOException e) {
            failures.put(listing, String.valueOf(e.getMessage()));
        }
        return !failures.containsKey(listing);
    }
}
