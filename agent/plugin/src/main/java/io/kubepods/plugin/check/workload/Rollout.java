package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A Deployment, StatefulSet or DaemonSet with its revisions and pods. The pods are grouped once, for all checks. */
public final class Rollout {
    public static final Set<String> KINDS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    private final Controller workload;
    private final List<Revision> revisions;
    private final List<ApiPod> pods;
    private final List<ApiPod> activePods;
    private final Optional<Revision> current;
    private final List<ApiPod> oldPods;
    private final List<ApiPod> readyOldPods;

    /** Takes the revisions, the newest first, and all pods of the workload, also if the user asked about one. */
    public Rollout(Controller workload, List<Revision> revisions, List<ApiPod> pods) {
        this.workload = workload;
        this.revisions = revisions;
        this.pods = pods;
        activePods =
                pods.stream().filter(pod -> !pod.isDeleted() && !pod.hasEnded()).toList();
        JsonNode json = workload.json();
        boolean isObserved = json.at("/status/observedGeneration").asLong(0)
                >= json.at("/metadata/generation").asLong(0);
        boolean recreates = text(json.at("/spec/strategy"), "type").equals("Recreate");
        current = revisions.stream().findFirst().filter(newest -> isObserved && (!recreates || hasTemplateOf(newest)));
        oldPods = current.stream()
                .flatMap(newest -> activePods.stream().filter(pod -> !newest.includes(pod)))
                .toList();
        readyOldPods = oldPods.stream().filter(ApiPod::isReady).toList();
    }

    public Controller workload() {
        return workload;
    }

    public List<Revision> revisions() {
        return revisions;
    }

    public List<ApiPod> pods() {
        return pods;
    }

    /**
     * Returns the newest revision; empty until the controller has seen the last change. With Recreate, the new revision
     * exists only after the old pods are gone.
     */
    public Optional<Revision> current() {
        return current;
    }

    public boolean hasTemplateOf(Revision revision) {
        return TemplateChanges.between(revision.template(), workload.json().at("/spec/template"), null)
                .isEmpty();
    }

    /** Returns the pods that are not being deleted, and have not terminated. */
    List<ApiPod> activePods() {
        return activePods;
    }

    public List<ApiPod> podsOf(Revision revision) {
        return activePods.stream().filter(revision::includes).toList();
    }

    public List<ApiPod> oldPods() {
        return oldPods;
    }

    List<ApiPod> readyOldPods() {
        return readyOldPods;
    }

    boolean isNewInDeployment(ApiPod pod) {
        return workload.kind().equals("Deployment")
                && current().filter(current -> current.includes(pod)).isPresent();
    }

    public int wantedPods() {
        return workload.kind().equals("DaemonSet")
                ? workload.json().at("/status/desiredNumberScheduled").asInt(0)
                : workload.json().at("/spec/replicas").asInt(1);
    }

    public boolean isPaused() {
        return workload.json().at("/spec/paused").asBoolean(false);
    }

    @Override
    public String toString() {
        return workload.kind() + " " + workload.namespace() + "/" + workload.name();
    }
}
