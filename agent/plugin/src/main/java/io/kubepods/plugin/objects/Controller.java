package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.ObjectRef;
import java.util.Comparator;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A workload object: a Deployment, ReplicaSet, StatefulSet, DaemonSet, Job or CronJob. */
public record Controller(String kind, JsonNode json) {
    /** The oldest first. */
    public static final Comparator<Controller> BY_AGE =
            Comparator.comparing(each -> text(each.json.path("metadata"), "creationTimestamp"));

    public String name() {
        return text(json.path("metadata"), "name");
    }

    public String uid() {
        return text(json.path("metadata"), "uid");
    }

    public String namespace() {
        return text(json.path("metadata"), "namespace");
    }

    public ObjectRef ref() {
        return new ObjectRef(kind, namespace(), name());
    }

    /** Returns a kubectl command for this workload. */
    public String kubectl(String verb, String... flags) {
        return Kubectl.command(verb, ref(), flags);
    }

    /** Returns the JSON pointer to the pod spec in the workload's template. */
    public String templatePath() {
        return (kind.equals("CronJob") ? "/spec/jobTemplate" : "") + "/spec/template/spec";
    }

    public JsonNode template() {
        return json.at(templatePath());
    }

    public boolean updatesOnlyDeletedPods() {
        return text(json.at("/spec/updateStrategy"), "type").equals("OnDelete");
    }

    /** Returns true if no update replaces an unready pod: with OnDelete, or OrderedReady (kubernetes#67250). */
    public boolean keepsUnreadyPods() {
        return updatesOnlyDeletedPods()
                || text(json.path("spec"), "podManagementPolicy").equals("OrderedReady");
    }

    public Optional<Deployer> deployer() {
        return Deployer.of(json);
    }

    /** Returns true if another object controls this workload, such as an operator's, which would revert a change. */
    public boolean hasOwner() {
        return !find(json.path("metadata"), "ownerReferences", "controller", "true")
                .isMissingNode();
    }

    /** Returns a selector for {@code kubectl -l} that matches at least all of the workload's pods and revisions. */
    public String labelSelector() {
        return Requirement.joined(Requirement.ofSelector(json.at("/spec/selector")));
    }

    public boolean isOwnedBy(Controller owner) {
        return owner.owns(json);
    }

    public boolean owns(JsonNode object) {
        JsonNode owner = find(object.path("metadata"), "ownerReferences", "controller", "true");
        return text(owner, "kind").equals(kind)
                && text(owner, "name").equals(name())
                && text(owner, "uid").equals(uid());
    }

    /** Returns the template's pod spec if this pod was created from it; a missing node for an older or other pod. */
    public JsonNode templateOf(JsonNode pod) {
        JsonNode labels = pod.at("/metadata/labels");
        boolean isCurrent = switch (kind) {
            case "StatefulSet" ->
                text(labels, "controller-revision-hash").equals(text(json.path("status"), "updateRevision"))
                        && json.at("/status/observedGeneration").equals(json.at("/metadata/generation"));
            case "DaemonSet" ->
                text(labels, "pod-template-generation")
                        .equals(text(json.at("/metadata/annotations"), "deprecated.daemonset.template.generation"));
            default -> true;
        };
        return owns(pod) && isCurrent ? json.at("/spec/template/spec") : MissingNode.getInstance();
    }

    @Override
    public String toString() {
        return kind + " " + name();
    }
}
