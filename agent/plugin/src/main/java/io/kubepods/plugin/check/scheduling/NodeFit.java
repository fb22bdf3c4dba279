package io.kubepods.plugin.check.scheduling;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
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
import tools.jackson.databind.JsonNode;

/** Says what keeps a pod off the nodes, because the scheduler's message has neither labels nor values. {@link NodeMatcher} finds the nodes. */
public final class NodeFit {
    private static final int MAX_NAMES = 3;

    private final ApiPod pod;
    private final Inventory inventory;
    private final NodeMatcher nodes;

    public NodeFit(ApiPod pod, Inventory inventory) {
        this.pod = pod;
        this.inventory = inventory;
        nodes = new NodeMatcher(pod, inventory);
    }

    /** Adds the one thing that keeps the pod off the nodes. Adds nothing if that is not known. */
    public Problem.Builder addTo(Problem.Builder problem) {
        Refusal closest = Refusal.closest(pod.refusal()).orElse(null);
        if (closest == null || nodes.candidates().isEmpty()) {
            return problem;
        }
        return switch (closest) {
            case SELECTOR, TAINT, CORDON -> nodes.selected().isEmpty() ? addMissingLabel(problem) : addTaint(problem);
            case RESOURCES -> addLargeRequests(problem);
            case HOST_PORT -> problem.evidence(portHolderSentence());
            default -> problem;
        };
    }

    private Problem.Builder addMissingLabel(Problem.Builder problem) {
        List<JsonNode> terms = nodes.affinityTerms();
        List<Requirement> required = new ArrayList<>(nodes.nodeSelector());
        String field = terms.isEmpty() || !nodes.anyCandidateMeets(required) ? "nodeSelector" : "node affinity";
        if (!terms.isEmpty()) {
            required.addAll(Requirement.ofSelector(terms.getFirst()));
        }
        List<Requirement> unmet = required.stream()
                .filter(each -> !nodes.anyCandidateMeets(List.of(each)))
                .toList();
        String labels = Requirement.joined(unmet.isEmpty() ? required : unmet);
        if (labels.isEmpty()) {
            return problem;
        }
        boolean skipsControlPlane =
                nodes.candidates().size() < inventory.all(Inventory.Part.NODES).size();
        return problem.cause(new Cause(Cause.Kind.NO_NODE_FITS, labels))
                .evidence("No node matches " + labels + ", which its " + field + " asks for.")
                .evidence(skipsControlPlane ? "The control plane does not count." : "")
                .evidence(
                        unmet.isEmpty()
                                ? ""
                                : existingValuesSentence(unmet.getFirst().key()))
                .fix("Correct its " + field + ", or change the labels of a node.");
    }

    private String existingValuesSentence(String label) {
        List<String> values = nodes.candidates().stream()
                .map(node -> text(node.at("/metadata/labels"), label))
                .filter(value -> !value.isEmpty())
                .distinct()
                .limit(MAX_NAMES)
                .toList();
        return values.isEmpty() ? "" : "Values of " + label + " include " + HumanUnits.listed(values) + ".";
    }

    private Problem.Builder addTaint(Problem.Builder problem) {
        if (!nodes.usable().isEmpty()) {
            return problem;
        }
        Map.Entry<String, List<JsonNode>> mostCommon = Collections.max(
                nodesByTaint().entrySet(),
                Comparator.comparingInt(each -> each.getValue().size()));
        String taint = mostCommon.getKey();
        List<JsonNode> tainted = mostCommon.getValue();
        String first = Api.name(tainted.getFirst());
        boolean isOne = tainted.size() == 1;
        String names = isOne ? "The node " + first : tainted.size() + " nodes, such as " + first + ",";
        problem.cause(new Cause(Cause.Kind.NO_NODE_FITS, taint));
        if (taint.equals(NodeMatcher.CORDON)) {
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

    /** Groups the selected nodes by first untolerated taint. The control plane counts only if nothing else does. */
    private Map<String, List<JsonNode>> nodesByTaint() {
        List<JsonNode> workers = nodes.selected().stream()
                .filter(node -> !NodeMatcher.isControlPlane(node))
                .toList();
        List<JsonNode> counted = workers.isEmpty() ? nodes.selected() : workers;
        return counted.stream()
                .collect(Collectors.groupingBy(
                        node -> nodes.untoleratedTaints(node).getFirst(), TreeMap::new, Collectors.toList()));
    }

    private Problem.Builder addLargeRequests(Problem.Builder problem) {
        Quantities requests = pod.parsed().info().resources().requests();
        return problem.evidence(excessSentence("cpu", requests, Quantities::cpuMillis, QuantityText::milliCpu))
                .evidence(excessSentence("memory", requests, Quantities::memoryBytes, HumanUnits::bytes));
    }

    private String excessSentence(
            String resource, Quantities requests, ToLongFunction<Quantities> amount, LongFunction<String> format) {
        long requested = amount.applyAsLong(requests);
        long maxAllocatable = nodes.usable().stream()
                .map(node -> QuantityReader.quantities(node.at("/status/allocatable")))
                .mapToLong(amount)
                .max()
                .orElse(0);
        return maxAllocatable > 0 && requested > maxAllocatable
                ? "It requests " + resource + " " + format.apply(requested) + ", but its largest node offers "
                        + format.apply(maxAllocatable) + "."
                : "";
    }

    private String portHolderSentence() {
        List<String> names = nodes.usable().stream().map(Api::name).toList();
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
