package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.workload.Revision;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fetches the revisions and the pods of a workload. */
public record RolloutCollector(ObjectSource cluster, InstantSource clock) {
    /** The age until which a pod is young: the default progress deadline of a Deployment. */
    private static final Duration YOUNG_AGE = Duration.ofMinutes(10);

    /** Fetches a rollout for {@code explain --wait}. That polls, so Events are listed only if they are needed. */
    public Snapshot collect(Target target) throws IOException, InterruptedException {
        ObjectCollector objects = new ObjectCollector(cluster);
        Controller workload = objects.named(target).stream()
                .filter(each -> Rollout.KINDS.contains(each.kind()))
                .findFirst()
                .orElse(null);
        if (workload == null && !objects.notChecked().isEmpty()) {
            throw new IOException("Cannot read " + String.join("; ", objects.notChecked()) + ".");
        }
        if (workload == null) {
            throw new IllegalArgumentException("--wait needs a Deployment, StatefulSet or DaemonSet, but the namespace "
                    + target.namespace() + " has none with the name " + target.name() + ".");
        }
        List<Revision> revisions = revisions(workload);
        List<JsonNode> pods = pods(workload);
        boolean isPending =
                pods.stream().anyMatch(pod -> text(pod.path("status"), "phase").equals("Pending"));
        boolean needsEvents = isPending || workload.template().findValue("livenessProbe") != null;
        Events events = needsEvents
                ? objects.podEvents(target.namespace(), isPending ? "" : ",reason=Unhealthy", _ -> true)
                : Events.UNREADABLE;
        Rollout rollout = rollout(workload, revisions, pods, events);
        return Snapshot.of(rollout, neighbours(rollout), clock.instant());
    }

    /** Returns the young pods of other workloads in the namespace, but only if a pod of this rollout crashes. */
    private List<ApiPod> neighbours(Rollout rollout) throws IOException, InterruptedException {
        List<ApiPod> found = new ArrayList<>();
        if (rollout.pods().stream().anyMatch(pod -> pod.restarts() > 0 && !pod.isReady())) {
            Set<ObjectRef> own = rollout.pods().stream().map(ApiPod::ref).collect(Collectors.toSet());
            cluster.list(
                    "pods",
                    rollout.workload().namespace(),
                    "",
                    "",
                    json -> ApiPod.of(json, Events.UNREADABLE, clock.instant())
                            .filter(pod -> !own.contains(pod.ref()) && !pod.isOlder(pod.created(), YOUNG_AGE))
                            .ifPresent(found::add));
        }
        return found;
    }

    /** Fetches the revisions and pods of a workload whose Events are already known. */
    Rollout collect(Controller workload, Events events) throws IOException, InterruptedException {
        announce(workload);
        return rollout(workload, revisions(workload), pods(workload), events);
    }

    void announce(Controller workload) {
        Stream.of("pods", "apps/v1/" + revisionsOf(workload))
                .forEach(resource -> cluster.announce(resource, workload.namespace(), workload.labelSelector(), ""));
    }

    private Rollout rollout(Controller workload, List<Revision> revisions, List<JsonNode> pods, Events events) {
        Instant now = clock.instant();
        Map<String, List<Event>> byPod = events.all().stream().collect(Collectors.groupingBy(Event::name));
        Workload name = new Workload(workload.kind(), workload.name());
        return new Rollout(
                workload,
                revisions,
                pods.stream()
                        .flatMap(json -> ApiPod.of(
                                json,
                                new Events(byPod.getOrDefault(Api.name(json), List.of()), events.isReadable()),
                                now)
                                .stream())
                        .filter(pod -> workload.owns(pod.json())
                                || pod.parsed().workload().equals(name))
                        .toList());
    }

    /** Returns the resource in which this kind of workload keeps its revisions. */
    static String revisionsOf(Controller workload) {
        return workload.kind().equals("Deployment") ? "replicasets" : "controllerrevisions";
    }

    private List<Revision> revisions(Controller workload) throws IOException, InterruptedException {
        return list("apps/v1/" + revisionsOf(workload), workload).stream()
                .filter(workload::owns)
                .map(Revision::of)
                .sorted(Comparator.comparingLong(Revision::number).reversed())
                .toList();
    }

    private List<JsonNode> pods(Controller workload) throws IOException, InterruptedException {
        return list("pods", workload);
    }

    private List<JsonNode> list(String resource, Controller workload) throws IOException, InterruptedException {
        List<JsonNode> found = new ArrayList<>();
        cluster.list(resource, workload.namespace(), workload.labelSelector(), "", found::add);
        return found;
    }
}
