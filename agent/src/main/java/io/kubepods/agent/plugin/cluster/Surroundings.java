package io.kubepods.agent.plugin.cluster;

import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.agent.plugin.evidence.Controller;
import io.kubepods.agent.plugin.evidence.Event;
import io.kubepods.agent.plugin.evidence.Events;
import io.kubepods.agent.plugin.evidence.WorkloadProblems;
import io.kubepods.diagnosis.Problem;
import io.kubepods.kubelet.Workload;
import java.io.IOException;
import java.time.Instant;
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
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Looks up the Events, workloads and nodes of pods. An answer can do without each of them, and then says so. */
final class Surroundings {
    private static final Map<String, String> RESOURCES = new TreeMap<>(Map.of(
            "Deployment", "apps/v1/deployments",
            "ReplicaSet", "apps/v1/replicasets",
            "StatefulSet", "apps/v1/statefulsets",
            "DaemonSet", "apps/v1/daemonsets",
            "Job", "batch/v1/jobs",
            "CronJob", "batch/v1/cronjobs"));

    /** Above this, one list of all objects replaces the requests by name. */
    private static final int FEW = 5;

    private final Cluster cluster;
    private final String namespace;
    private final Map<Workload, List<Controller>> loaded = new HashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();

    Surroundings(Cluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    /** What could not be read, with the reason in parentheses. */
    List<String> notChecked() {
        return failures.entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue().replaceFirst("\\.$", "") + ")")
                .toList();
    }

    Events events(String fields, Predicate<Event> isWanted) throws InterruptedException {
        List<Event> found = new ArrayList<>();
        boolean isRead = list(
                "Events",
                "events",
                namespace,
                fields,
                json -> Stream.of(Event.of(json)).filter(isWanted).forEach(found::add));
        return isRead ? Events.of(found) : Events.UNREADABLE;
    }

    /** Returns those that exist and are of a known kind. */
    List<Controller> controllers(Collection<Workload> names) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        for (Workload name : new LinkedHashSet<>(names)) {
            if (!loaded.containsKey(name) && RESOURCES.containsKey(name.kind())) {
                loaded.put(name, controllers(name.kind(), "metadata.name=" + name.name()));
            }
            found.addAll(loaded.getOrDefault(name, List.of()));
        }
        return found;
    }

    private List<Controller> controllers(String kind, String fields) throws InterruptedException {
        List<Controller> found = new ArrayList<>();
        list(
                kind + "s",
                Objects.requireNonNull(RESOURCES.get(kind)),
                namespace,
                fields,
                json -> found.add(new Controller(kind, json)));
        return found;
    }

    /** Returns the workloads that the target names. It may have no pods. */
    List<Controller> named(Target target, List<ClusterPod> pods) throws InterruptedException {
        Stream<Workload> candidates = pods.isEmpty()
                ? RESOURCES.keySet().stream().map(kind -> new Workload(kind, target.name()))
                : pods.stream().flatMap(pod -> Stream.of(pod.workload(), pod.controller()));
        return controllers(candidates.filter(target::is).toList());
    }

    /** Returns the problems and notes of these workloads, and those of the newest Job of a CronJob. */
    List<Problem> problems(List<Controller> workloads, Instant now) throws InterruptedException {
        List<Controller> all = new ArrayList<>(workloads);
        for (Controller workload : workloads) {
            if (workload.kind().equals("CronJob")) {
                controllers("Job", "").stream()
                        .filter(job -> job.isOwnedBy(workload))
                        .max(Comparator.comparing(job -> text(job.json().path("metadata"), "creationTimestamp")))
                        .ifPresent(all::add);
            }
        }
        List<Problem> found = new ArrayList<>();
        for (Controller each : all) {
            Events events =
                    events("involvedObject.kind=" + each.kind() + ",involvedObject.name=" + each.name(), event -> true);
            found.addAll(WorkloadProblems.of(each, events, now));
        }
        return found;
    }

    /** Finds the Job of a deleted pod by the Job's Events. A Job deletes its pods at its deadline. */
    List<Controller> jobOf(String pod) throws InterruptedException {
        Events created =
                events("involvedObject.kind=Job", event -> event.message().endsWith(" pod: " + pod));
        return controllers(created.all().stream()
                .map(event -> new Workload("Job", event.name()))
                .toList());
    }

    Map<String, JsonNode> nodes(Set<String> names) throws InterruptedException {
        return byName("nodes", "", names);
    }

    Map<String, JsonNode> pods(Set<String> names) throws InterruptedException {
        return byName("pods", namespace, names);
    }

    private Map<String, JsonNode> byName(String resource, String scope, Set<String> names) throws InterruptedException {
        Map<String, JsonNode> found = new HashMap<>();
        for (String fields : names.size() > FEW
                ? List.of("")
                : names.stream().map(name -> "metadata.name=" + name).toList()) {
            list(resource, resource, scope, fields, object -> {
                String name = text(object.path("metadata"), "name");
                if (names.contains(name)) {
                    found.put(name, object);
                }
            });
        }
        return found;
    }

    /** Returns false if the list could not be read. */
    private boolean list(String what, String resource, String scope, String fields, Consumer<JsonNode> items)
            throws InterruptedException {
        try {
            if (!failures.containsKey(what)) {
                cluster.list(resource, scope, "", fields, items);
            }
        } catch (Cluster.ForbiddenException e) {
            failures.put(what, "you may not list " + resource.substring(resource.lastIndexOf('/') + 1));
        } catch (IOException e) {
            failures.put(what, String.valueOf(e.getMessage()));
        }
        return !failures.containsKey(what);
    }
}
