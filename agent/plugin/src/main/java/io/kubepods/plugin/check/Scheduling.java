package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.plugin.check.scheduling.NodeFit;
import io.kubepods.plugin.check.scheduling.PendingClaim;
import io.kubepods.plugin.check.scheduling.Refusal;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Inventory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Says why a pod has no node. */
final class Scheduling implements PodCheck {
    static final Kind UNSCHEDULABLE = new Kind(
            "unschedulable",
            Check.Scope.POD,
            "The pod has no node: none fits, its claim has no volume, it has scheduling gates, or no scheduler has handled it for 30 s.",
            "`explain` quotes the scheduler. Change what the pod asks for, or add a node that fits.");

    private static final Duration USUAL_WAIT = Duration.ofSeconds(30);
    private static final Duration PROVISIONING_WAIT = Duration.ofMinutes(1);
    private static final int SEVERITY = 70;

    @Override
    public List<Kind> kinds() {
        return List.of(UNSCHEDULABLE);
    }

    @Override
    public Stream<Problem> run(KnownPod pod) {
        return pod.shouldRun() && pod.api().node().isEmpty()
                ? Stream.of(
                        problem(pod.api(), pod.related().claims(), pod.related().inventory()))
                : Stream.empty();
    }

    private static Problem problem(ApiPod pod, Map<String, Described> claims, Inventory inventory) {
        String waited = "not scheduled for " + pod.since(pod.created());
        List<String> gates = objects(pod.spec(), "schedulingGates")
                .map(gate -> text(gate, "name"))
                .toList();
        if (!gates.isEmpty()) {
            return UNSCHEDULABLE
                    .problem(SEVERITY / 2, waited + ": it has scheduling gates")
                    .evidence(Api.quote("The scheduler ignores it until these are removed", String.join(", ", gates)))
                    .fix("Look at the controller that should remove them from spec.schedulingGates.")
                    .build();
        }
        JsonNode refusal = Api.condition(pod.json(), "PodScheduled", "False");
        PendingClaim claim =
                PendingClaim.of(pod, claims, text(refusal, "message")).orElse(null);
        if (claim != null) {
            String title = waited + ": its claim " + claim.name() + " has no volume";
            Duration normalWait = claim.hasFailed() ? USUAL_WAIT : PROVISIONING_WAIT;
            if (refusal.isMissingNode() && !pod.isOlder(pod.created(), normalWait)) {
                return Startup.STARTING.note(title + " yet").build();
            }
            return claim.addTo(UNSCHEDULABLE.problem(SEVERITY, title), inventory, pod.now())
                    .evidence(Api.says(pod.refusal()))
                    .build();
        }
        if (!refusal.isMissingNode()) {
            return refused(pod, refusal, inventory, waited);
        }
        if (!pod.isOlder(pod.created(), USUAL_WAIT)) {
            return Startup.STARTING.note(waited).build();
        }
        return UNSCHEDULABLE
                .problem(SEVERITY, waited + ": no scheduler has decided on it")
                .cause(new Cause(Cause.Kind.SCHEDULER, text(pod.spec(), "schedulerName")))
                .evidence(pod.events().quote(pod.now()))
                .fix((claims.keySet().containsAll(pod.claims()) ? "Check" : "Check that its claims have volumes, and")
                        + " that the scheduler "
                        + pod.spec().path("schedulerName").asString("default-scheduler") + " runs.")
                .fixedBy(Problem.OPERATOR)
                .build();
    }

    private static Problem refused(ApiPod pod, JsonNode refusal, Inventory inventory, String waited) {
        String nominated = text(pod.status(), "nominatedNodeName");
        boolean fitsNowhere = text(refusal, "reason").equals("Unschedulable");
        Problem.Builder problem = UNSCHEDULABLE
                .problem(SEVERITY, waited + (fitsNowhere ? ": no node fits" : ""))
                .fix(Refusal.fix(pod.refusal()));
        return new NodeFit(pod, inventory)
                .addTo(problem)
                .evidence(Api.says(text(refusal, "message")))
                .evidence(demands(pod))
                .evidence(nominated.isEmpty() ? "" : "The scheduler expects room for it on node " + nominated + ".")
                .evidence(pod.events()
                        .where(event -> !event.reason().equals("FailedScheduling"))
                        .quote(pod.now()))
                .build();
    }

    /** Returns a sentence with what the pod asks of a node, because the scheduler's message has no values. */
    private static String demands(ApiPod pod) {
        StringJoiner demands = new StringJoiner(", ", "It asks for ", ".").setEmptyValue("");
        Quantities requests = pod.parsed().info().resources().requests();
        if (requests.cpuMillis() > 0) {
            demands.add("cpu " + QuantityText.milliCpu(requests.cpuMillis()));
        }
        if (requests.memoryBytes() > 0) {
            demands.add("memory " + QuantityText.bytes(requests.memoryBytes()));
        }
        objects(pod.spec(), "containers")
                .flatMap(container -> container.at("/resources/requests").propertyStream())
                .filter(request -> !List.of(Problem.CPU, Problem.MEMORY).contains(request.getKey()))
                .forEach(request -> demands.add(request.getValue().asString("") + " of " + request.getKey()));
        pod.spec()
                .path("nodeSelector")
                .properties()
                .forEach(label -> demands.add("the node label " + label.getKey() + "="
                        + label.getValue().asString("")));
        pod.claims().forEach(claim -> demands.add("the claim " + claim));
        pod.hostPorts().forEach(port -> demands.add("the host port " + port));
        return Api.bounded(demands.toString());
    }
}
