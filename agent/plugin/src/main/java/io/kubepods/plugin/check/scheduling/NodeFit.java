package io.kubepods.plugin.check.scheduling;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.diagnosis.Cause;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.ObjectRef;
import io.kubepods.diagnosis.Problem;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Inventory;
import io.kubepods.plugin.objects.Kubectl;
import io.kubepods.plugin.objects.Requirement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Compares a pod with the nodes, because the scheduler's message has neither labels nor values. */
public record NodeFit(ApiPod pod, Inventory inventory) {
    private static final int MAX_NAMES = 3;
    private static final String CORDON = "node.kubernetes.io/unschedulable";

    /** Adds the one thing that keeps the pod off the nodes. Adds nothing if that is not known. */
    public Problem.Builder addTo(Problem.Builder problem) {
        Refusal closest = Refusal.closest(pod.refusal()).orElse(null);
        if (closest == null || nodes().isEmpty()) {
            return problem;
        }
        return switch (closest) {
            case SELECTOR, TAINT, CORDON -> selected().isEmpty() ? withoutLabel(problem) : closed(problem);
            case RESOURCES -> tooLarge(problem);
            case HOST_PORT -> problem.evidence(portHolder());
            default -> problem;
        };
    }

    /** A pod that only avoids some labels has not meant the closed nodes of the control plane. */
    private List<JsonNode> nodes() {
        List<String> operators = terms().stream()
                .flatMap(term -> term.findValuesAsString("operator").stream())
                .toList();
        boolean onlyAvoids =
                !operators.isEmpty() && List.of("NotIn", "DoesNotExist").containsAll(operators);
        return inventory.all(Inventory.Part.NODES).stream()
                .filter(node ->
                        !onlyAvoids || !isControlPlane(node) || taints(node).isEmpty())
                .toList();
    }

    /** By the labels from which kubectl takes a node's roles. */
    private static boolean isControlPlane(JsonNode node) {
        JsonNode labels = node.at("/metadata/labels");
        return Stream.of("control-plane", "master")
                .anyMatch(role -> labels.has("node-role.kubernetes.io/" + role)
                        || text(labels, "kubernetes.io/role").equals(role));
    }

    private List<JsonNode> terms() {
        return elements(
                pod.spec().at("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"),
                "nodeSelectorTerms");
    }

    private List<JsonNode> selected() {
        return nodes().stream()
                .filter(node -> meets(node, Requirement.ofLabels(pod.spec().path("nodeSelector"))))
                .filter(node -> terms().isEmpty()
                        || terms().stream()
                                .anyMatch(term -> meets(node, Requirement.ofSelector(term)) && isNamed(node, term)))
                .toList();
    }

    /** The nodes that it selects and tolerates. */
    public List<JsonNode> open() {
        return selected().stream().filter(node -> taints(node).isEmpty()).toList();
    }

    private static boolean meets(JsonNode node, List<Requirement> all) {
        return all.stream().allMatch(each -> each.isMetBy(node.at("/metadata/labels")));
    }

    /** A DaemonSet names the node of each pod in this way. */
    private static boolean isNamed(JsonNode node, JsonNode term) {
        return objects(term, "matchFields")
                .allMatch(field -> texts(field, "values").contains(Api.name(node))
                        == text(field, "operator").equals("In"));
    }

    private Problem.Builder withoutLabel(Problem.Builder problem) {
        List<Requirement> all = new ArrayList<>(Requirement.ofLabels(pod.spec().path("nodeSelector")));
        String field = terms().isEmpty() || nodes().stream().noneMatch(node -> meets(node, all))
                ? "nodeSelector"
                : "node affinity";
        terms().stream().limit(1).map(Requirement::ofSelector).forEach(all::addAll);
        List<Requirement> unmet = all.stream()
                .filter(each -> nodes().stream().noneMatch(node -> meets(node, List.of(each))))
                .toList();
        String labels = Requirement.joined(unmet.isEmpty() ? all : unmet);
        if (labels.isEmpty()) {
            return problem;
        }
        List<String> existing = unmet.stream()
                .limit(1)
                .flatMap(each -> nodes().stream().map(node -> text(node.at("/metadata/labels"), each.key())))
                .filter(value -> !value.isEmpty())
                .distinct()
                .limit(MAX_NAMES)
                .toList();
        return problem.cause(new Cause(Cause.Kind.NO_NODE_FITS, labels))
                .evidence("No node matches " + labels + ", which its " + field + " asks for.")
                .evidence(
                        nodes().size() < inventory.all(Inventory.Part.NODES).size()
                                ? "The control plane does not count."
                                : "")
                .evidence(
                        existing.isEmpty()
                                ? ""
                                : "Values of " + unmet.get(0).key() + " include " + HumanUnits.listed(existing) + ".")
                .fix("Correct its " + field + ", or change the labels of a node.");
    }

    /** The control plane is closed on purpose, so it counts only if the pod selects nothing else. */
    private Problem.Builder closed(Problem.Builder problem) {
        if (!open().isEmpty()) {
            return problem;
        }
        List<JsonNode> workers =
                selected().stream().filter(node -> !isControlPlane(node)).toList();
        Map.Entry<String, List<JsonNode>> most = Collections.max(
                (workers.isEmpty() ? selected() : workers)
                        .stream()
                                .collect(Collectors.groupingBy(
                                        node -> taints(node).get(0), TreeMap::new, Collectors.toList()))
                                .entrySet(),
                Comparator.comparingInt(each -> each.getValue().size()));
        String taint = most.getKey();
        String first = Api.name(most.getValue().get(0));
        boolean isOne = most.getValue().size() == 1;
        String names = isOne ? "The node " + first : most.getValue().size() + " nodes, such as " + first + ",";
        problem.cause(new Cause(Cause.Kind.NO_NODE_FITS, taint));
        if (taint.equals(CORDON)) {
            return problem.evidence(names + (isOne ? " is" : " are") + " cordoned.")
                    .fix("Uncordon a node when its maintenance is over, or add one.")
                    .fixedBy(Problem.OPERATOR);
        }
        problem.evidence(names + (isOne ? " has" : " have") + " the taint " + taint + ", which it does not tolerate.");
        return taint.startsWith("node.kubernetes.io/")
                ? problem.cause(Cause.of(Cause.Kind.NODE, ObjectRef.node(first)))
                        .fix("Look at the node. Kubernetes removes this taint when the node is healthy.")
                        .fixedBy(Problem.OPERATOR)
                        .lookup(Kubectl.describeNode(first))
                : problem.fix(
                        "If such a node is meant for it, add a toleration. Otherwise remove the taint, or add a node.");
    }

    /** Returns those that keep the pod away, with a cordon as the last. */
    private List<String> taints(JsonNode node) {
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
        return Stream.of("key", "effect")
                        .allMatch(field -> List.of("", text(taint, field)).contains(text(toleration, field)))
                && (text(toleration, "operator").equals("Exists")
                        || text(toleration, "value").equals(text(taint, "value")));
    }

    private Problem.Builder tooLarge(Problem.Builder problem) {
        Quantities requests = pod.parsed().info().resources().requests();
        return problem.evidence(excess("cpu", requests, Quantities::cpuMillis, QuantityText::milliCpu))
                .evidence(excess("memory", requests, Quantities::memoryBytes, HumanUnits::bytes));
    }

    private String excess(
            String resource, Quantities requests, ToLongFunction<Quantities> amount, LongFunction<String> format) {
        long asked = amount.applyAsLong(requests);
        long most = open().stream()
                .map(node -> QuantityReader.quantities(node.at("/status/allocatable")))
                .mapToLong(amount)
                .max()
                .orElse(0);
        return most > 0 && asked > most
                ? "It requests " + resource + " " + format.apply(asked) + ", but its largest node offers "
                        + format.apply(most) + "."
                : "";
    }

    private String portHolder() {
        List<String> names = open().stream().map(Api::name).toList();
        return inventory.all(Inventory.Part.PORT_HOLDERS).stream()
                .flatMap(json -> ApiPod.of(json, Events.UNREADABLE, pod.now()).stream())
                .filter(other -> !other.hasEnded() && names.contains(other.node()))
                .flatMap(other -> other.hostPorts().stream()
                        .filter(pod.hostPorts()::contains)
                        .map(port -> "The pod " + other.ref().path() + " holds the host port " + port + " on "
                                + other.node() + "."))
                .findFirst()
                .orElse("");
    }
}
