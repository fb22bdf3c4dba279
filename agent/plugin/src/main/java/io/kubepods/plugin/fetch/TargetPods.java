package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the pods of a target and their Events, and lists as few other pods as it can. Prefetches what comes next. */
final class TargetPods {
    /** The listed pods that are not the target's. */
    final List<ClusterPod> others = new ArrayList<>();

    private final Collector sources;
    private final Target target;
    private final ObjectCollector objects;

    /** The workload by whose selector the pods were listed; null if no selector was used. */
    private @Nullable Controller selectedBy;

    private boolean isOnePod;

    TargetPods(Collector sources, Target target, ObjectCollector objects) {
        this.sources = sources;
        this.target = target;
        this.objects = objects;
    }

    boolean isOnePod() {
        return isOnePod;
    }

    /** Lists the target's pods. For a workload, {@code needsOthers} lists all pods of the namespace. */
    void list(boolean needsOthers) throws IOException, InterruptedException {
        if (target.mayBePod()) {
            list("", "metadata.name=" + target.name());
        }
        isOnePod = !objects.pods().isEmpty();
        if (isOnePod) {
            ClusterPod pod = objects.pods().getFirst().pod();
            sources.cluster().announce("events", target.namespace(), "", "involvedObject.kind=Pod" + eventFields());
            Stream.of(pod.controller(), pod.workload()).forEach(owner -> objects.announce(target.namespace(), owner));
            return;
        }
        // These requests need no selector. They also open the connections that the next requests will use.
        Rollout.KINDS.stream()
                .filter(kind -> kind.equalsIgnoreCase(target.kind()))
                .map(kind -> new Workload(kind, target.name()))
                .forEach(name -> {
                    objects.announce(target.namespace(), name);
                    objects.announceDependents(target.namespace(), name);
                    announceEvents();
                });
        // Kinds that the user may not list matter only if there are no pods.
        List<Controller> named = new ObjectCollector(sources.cluster()).named(target);
        if (!needsOthers
                && named.size() == 1
                && Rollout.KINDS.contains(named.getFirst().kind())) {
            selectedBy = named.getFirst();
            new RolloutCollector(sources.cluster(), sources.clock()).announce(selectedBy);
            announceEvents();
        }
        named.forEach(each -> objects.announceDependents(each.namespace(), new Workload(each.kind(), each.name())));
        list(selectedBy == null ? "" : selectedBy.labelSelector(), "");
    }

    /** Prefetches the Events of the pods whose names start with the target's name. */
    private void announceEvents() {
        String prefix = target.name()
                .substring(0, Math.min(Target.KEPT_OF_NAME, target.name().length()));
        sources.cluster()
                .announce(
                        "events",
                        target.namespace(),
                        "",
                        "involvedObject.kind=Pod",
                        event -> text(event.path("involvedObject"), "name").startsWith(prefix));
    }

    private void list(String labels, String fields) throws IOException, InterruptedException {
        sources.cluster()
                .list(
                        "pods",
                        target.namespace(),
                        labels,
                        fields,
                        json -> ClusterPod.of(json).ifPresent(pod -> {
                            if (target.includes(pod)) {
                                objects.add(Snapshot.ListedPod.of(pod, json));
                            } else {
                                others.add(pod);
                            }
                        }));
    }

    private String eventFields() {
        return isOnePod ? ",involvedObject.name=" + target.name() : "";
    }

    /** Fetches, stores and returns the Events of the target's pods, including its deleted pods. */
    Events addEvents() throws InterruptedException {
        Set<String> ownPods = objects.pods().stream().map(each -> each.name()).collect(Collectors.toSet());
        Events likely = objects.podEvents(
                target.namespace(), eventFields(), name -> ownPods.contains(name) || target.mayHaveOwned(name));
        Set<String> names = likely.all().stream().map(Event::name).collect(Collectors.toCollection(LinkedHashSet::new));
        others.forEach(pod -> names.remove(pod.pod()));
        if (selectedBy != null) {
            names.removeAll(podsOfOtherWorkloads(names, ownPods, selectedBy));
        }
        Events events = likely.where(event -> names.contains(event.name()));
        names.addAll(ownPods);
        names.add(target.name());
        objects.addEvents(target.namespace(), names, events);
        return events;
    }

    /** Returns the named pods that exist although the selector has not found them. Their names are only similar. */
    private Set<String> podsOfOtherWorkloads(Set<String> names, Set<String> ownPods, Controller workload)
            throws InterruptedException {
        Set<String> unknown = new TreeSet<>(names);
        unknown.removeAll(ownPods);
        if (!unknown.isEmpty() && workload.kind().equals("Deployment")) {
            objects.replicaSets(workload).forEach(set -> unknown.removeIf(name -> name.startsWith(set.name() + "-")));
        }
        return objects.lists
                .byName(new OptionalLists.Listing("pods", "pods", target.namespace()), unknown)
                .keySet();
    }
}
