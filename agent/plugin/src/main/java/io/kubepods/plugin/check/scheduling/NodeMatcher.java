package io.kubepods.plugin.check.scheduling;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Inventory;
import io.kubepods.plugin.objects.Requirement;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Matches a pod's node selector, node affinity and tolerations against the nodes, as the scheduler does. */
public record NodeMatcher(ApiPod pod, Inventory inventory) {
    static final String CORDON = "node.kubernetes.io/unschedulable";

    /** Returns all nodes. If the affinity has only NotIn and DoesNotExist, leaves out the control plane's nodes that the pod does not tolerate. */
    List<JsonNode> candidates() {
        List<String> operators = affinityTerms().stream()
                .flatMap(term -> term.findValuesAsString("operator").stream())
                .toList();
        boolean onlyAvoids =
                !operators.isEmpty() && List.of("NotIn", "DoesNotExist").containsAll(operators);
        return inventory.all(Inventory.Part.NODES).stream()
                .filter(node -> !onlyAvoids
                        || !isControlPlane(node)
                        || untoleratedTaints(node).isEmpty())
                .toList();
    }

    /** Returns the candidates that match the node selector, and one term of the node affinity. */
    List<JsonNode> selected() {
        List<JsonNode> terms = affinityTerms();
        return candidates().stream()
                .filter(node -> meets(node, nodeSelector()))
                .filter(node -> terms.isEmpty() || terms.stream().anyMatch(term -> matchesTerm(node, term)))
                .toList();
    }

    /** The nodes that the pod selects and tolerates. */
    public List<JsonNode> usable() {
        return selected().stream()
                .filter(node -> untoleratedTaints(node).isEmpty())
                .toList();
    }

    boolean anyCandidateMeets(List<Requirement> all) {
        return candidates().stream().anyMatch(node -> meets(node, all));
    }

    List<Requirement> nodeSelector() {
        return Requirement.ofLabels(pod.spec().path("nodeSelector"));
    }

    List<JsonNode> affinityTerms() {
        return elements(
                pod.spec().at("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"),
                "nodeSelectorTerms");
    }

    /** Reads the labels from which kubectl takes a node's roles. */
    static boolean isControlPlane(JsonNode node) {
        JsonNode labels = node.at("/metadata/labels");
        return Stream.of("control-plane", "master")
                .anyMatch(role -> labels.has("node-role.kubernetes.io/" + role)
                        || text(labels, "kubernetes.io/role").equals(role));
    }

    private static boolean meets(JsonNode node, List<Requirement> all) {
        return all.stream().allMatch(each -> each.isMetBy(node.at("/metadata/labels")));
    }

    private static boolean matchesTerm(JsonNode node, JsonNode term) {
        // A DaemonSet names the node of each pod with matchFields.
        boolean matchesName = objects(term, "matchFields")
                .allMatch(field -> texts(field, "values").contains(Api.name(node))
                        == text(field, "operator").equals("In"));
        return matchesName && meets(node, Requirement.ofSelector(term));
    }

    /** Returns the node's taints that keep the pod away, each as key=value. A cordon comes last. */
    List<String> untoleratedTaints(JsonNode node) {
        // A controller adds the taint of a cordon, but the scheduler does not wait for it.
        Stream<JsonNode> cordon = node.at("/spec/unschedulable").asBoolean(false)
                ? Stream.of(
                        JsonNodeFactory.instance.objectNode().put("key", CORDON).put("effect", "NoSchedule"))
                : Stream.empty();
        return Stream.concat(objects(node.path("spec"), "taints"), cordon)
                .filter(taint -> !text(taint, "effect").equals("PreferNoSchedule")
                        && objects(pod.spec(), "tolerations").noneMatch(each -> tolerates(each, taint)))
                .map(taint -> text(taint, "key") + (text(taint, "value").isEmpty() ? "" : "=" + text(taint, "value")))
                .sorted(Comparator.comparing(CORDON::equals))
                .toList();
    }

    private static boolean tolerates(JsonNode toleration, JsonNode taint) {
        boolean matchesKeyAndEffect = Stream.of("key", "effect")
                .allMatch(field -> List.of("", text(taint, field)).contains(text(toleration, field)));
        return matchesKeyAndEffect
                && (text(toleration, "operator").equals("Exists")
                        || text(toleration, "value").equals(text(taint, "value")));
    }
}
