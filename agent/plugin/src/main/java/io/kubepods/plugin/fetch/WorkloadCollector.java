package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.plugin.check.CompletedJob;
import io.kubepods.plugin.check.workload.AutoscalerProblems;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Fetches the workloads for {@code top} and the overview. It keeps those that may have a problem, and those that show
 * that a pod's problem is over. It drops the others while it lists.
 */
final class WorkloadCollector {
    /** The most Deployments that are kept for their ended or terminating pods. Each takes a request for ReplicaSets. */
    private static final int MAX_WITH_ENDED_PODS = 10;

    private final ObjectCollector objects;
    private final Selection selection;
    private final Instant now;

    /** The autoscalers and Jobs of each workload. */
    private final Map<ObjectRef, List<Controller>> dependents = new HashMap<>();

    WorkloadCollector(ObjectCollector objects, Selection selection, Instant now) {
        this.objects = objects;
        this.selection = selection;
        this.now = now;
    }

    /** Adds the workloads. A selection by labels or node is about pods, so it gets only completed Jobs as owners. */
    void collect() throws InterruptedException {
        List<Controller> jobs = listJobs();
        if (!selection.labels().isEmpty() || !selection.node().isEmpty()) {
            return;
        }
        addWithEvents(
                "Job", jobs.stream().filter(WorkloadCollector::isUnfinished).toList());
        list(
                AutoscalerProblems.AUTOSCALER,
                autoscaler -> AutoscalerProblems.of(autoscaler, now)
                        .ifPresent(_ -> addDependent(autoscaler.json().at("/spec/scaleTargetRef"), autoscaler)));
        Set<ObjectRef> withEndedPods = deploymentsWithTerminatingPods();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet", "CronJob")) {
            List<Controller> kept = new ArrayList<>();
            list(kind, each -> {
                objects.services.add(each);
                if (isUnfinished(each) || dependents.containsKey(each.ref()) || withEndedPods.contains(each.ref())) {
                    kept.add(each);
                }
            });
            addWithEvents(kind, kept);
        }
        objects.addReplicaSets(deployment -> withEndedPods.contains(deployment.ref()));
    }

    /**
     * Returns the unfinished Jobs without a CronJob, and each CronJob's newest Job. A Job that has completed after
     * failures is added as an owner, because it shows that those failures are over.
     */
    private List<Controller> listJobs() throws InterruptedException {
        List<Controller> jobs = new ArrayList<>();
        list("Job", job -> {
            JsonNode owner = KubernetesJson.find(job.json().path("metadata"), "ownerReferences", "kind", "CronJob");
            if (!owner.isMissingNode()) {
                addDependent(owner, job);
            } else if (isUnfinished(job)) {
                jobs.add(job);
            }
            if (CompletedJob.is(job) && job.json().at("/status/failed").asInt(0) > 0) {
                objects.addOwner(job);
            }
        });
        dependents.values().forEach(runs -> jobs.add(Collections.max(runs, Controller.BY_AGE)));
        return jobs;
    }

    private void addDependent(JsonNode reference, Controller dependent) {
        ObjectRef workload = new ObjectRef(text(reference, "kind"), dependent.namespace(), text(reference, "name"));
        dependents.computeIfAbsent(workload, _ -> new ArrayList<>()).add(dependent);
    }

    private Set<ObjectRef> deploymentsWithTerminatingPods() {
        return objects.pods().stream()
                .map(ListedPod::pod)
                .filter(pod -> pod.spec().terminating() && pod.workload().kind().equals("Deployment"))
                .map(pod -> new ObjectRef(
                        pod.workload().kind(), pod.namespace(), pod.workload().name()))
                .distinct()
                .limit(MAX_WITH_ENDED_PODS)
                .collect(Collectors.toSet());
    }

    /** True if the workload's controller may have something left to do. A CronJob is never finished. */
    private static boolean isUnfinished(Controller workload) {
        JsonNode status = workload.json().path("status");
        int wantedPods = workload.json().at("/spec/replicas").asInt(1);
        return switch (workload.kind()) {
            case "Job" -> !CompletedJob.is(workload);
            case "CronJob" -> true;
            case "DaemonSet" ->
                !status.has("observedGeneration")
                        || !status.path("currentNumberScheduled").equals(status.path("desiredNumberScheduled"));
            default ->
                Stream.of("replicas", "readyReplicas", "updatedReplicas")
                        .anyMatch(field -> status.path(field).asInt(0) != wantedPods);
        };
    }

    private void list(String kind, Consumer<Controller> items) throws InterruptedException {
        objects.listControllers(selection.namespace(), kind, "", items);
    }

    private void addWithEvents(String kind, List<Controller> workloads) throws InterruptedException {
        if (!workloads.isEmpty()) {
            Set<String> uids = workloads.stream().map(Controller::uid).collect(Collectors.toSet());
            Events events = objects.events(
                    selection.namespace(), "involvedObject.kind=" + kind, event -> uids.contains(event.uid()));
            workloads.forEach(each -> objects.add(
                    new Snapshot.NamedWorkload(each, events, dependents.getOrDefault(each.ref(), List.of()))));
        }
    }
}
