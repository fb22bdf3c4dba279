package io.kubepods.agent.plugin.evidence;

import static io.kubepods.agent.kube.KubernetesJson.elements;
import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.agent.pods.QuantityReader;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.host.CpuStolen;
import io.kubepods.kubelet.Quantities;
import io.kubepods.kubelet.QuantityText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Compares a pod's requests and limits with those that are enforced, and with its template. A fix must name the place where a value is set. */
final class Settings {
    private static final List<String> KINDS = List.of("limits", "requests");
    private static final List<String> RESOURCES = List.of(Problem.CPU, Problem.MEMORY);

    /** A higher limit does not help against these problems. */
    private static final Set<String> OF_NODE = Set.of("cpu_contention", "node_memory_short", "node_oom_killed");

    /** One value of a container in two places. An amount is negative if it is not set. */
    private record Difference(String container, String kind, String resource, long actual, long other) {
        boolean isLower() {
            boolean isOtherUnlimited = other < 0 && kind.equals("limits");
            return actual >= 0 && (actual < other || isOtherUnlimited);
        }

        boolean causes(Problem problem) {
            return isLower()
                    && !CpuStolen.isCauseOf(problem)
                    && !problem.isNote()
                    && container.equals(problem.container())
                    && resource.equals(problem.resource())
                    && kind.equals(OF_NODE.contains(problem.id()) ? "requests" : "limits");
        }

        String setting() {
            return kind + "." + resource;
        }

        String format(long amount) {
            if (amount < 0) {
                return "none";
            }
            return resource.equals(Problem.CPU) ? QuantityText.milliCpu(amount) : QuantityText.bytes(amount);
        }
    }

    private Settings() {}

    /** Adds a resize that is not applied, and corrects the fixes that ask for it. */
    static void addResize(ApiPod pod, List<Problem> problems) {
        JsonNode pending = Api.condition(pod.json(), "PodResizePending", "True");
        JsonNode progress = Api.condition(pod.json(), "PodResizeInProgress", "True");
        String says = Api.says(text(pending, "message"));
        problems.replaceAll(each -> each.id().equals("resize_infeasible")
                ? each.toBuilder().evidence(says).build()
                : each);
        if (text(progress, "reason").equals("Error")) {
            problems.add(PluginKind.RESIZE_FAILED
                    .problem(30, "a resize cannot be applied")
                    .evidence(Api.says(text(progress, "message")))
                    .fix("Fix what the message names, or undo the resize. The kubelet keeps trying.")
                    .build());
        }
        // Before 1.33, the status has a field instead of the condition.
        if (!text(pending, "reason").equals("Deferred")
                && !text(pod.status(), "resize").equals("Deferred")) {
            return;
        }
        Problem.Builder deferred =
                PluginKind.RESIZE_DEFERRED.problem(30, "a resize is deferred: it waits for room on the node");
        for (JsonNode status : pod.statuses()) {
            String name = text(status, "name");
            for (Difference each :
                    status.has("resources") ? differences(name, status, pod.specOf(name)) : List.<Difference>of()) {
                deferred.evidence(each.setting() + " of " + name + " is still " + each.format(each.actual) + ", not "
                        + each.format(each.other) + ".");
                String fix = "The raise of its " + each.setting() + " to " + each.format(each.other)
                        + " waits for room on the node.";
                problems.replaceAll(problem ->
                        each.causes(problem) ? problem.toBuilder().fix(fix).build() : problem);
            }
        }
        problems.add(deferred.evidence(says)
                .fix("Free room on the node, or replace the pod so that it can move to another.")
                .build());
    }

    static void addTemplate(ApiPod pod, Controller owner, List<Problem> problems) {
        List<JsonNode> templates = elements(owner.templateOf(pod.json()), "initContainers", "containers");
        for (JsonNode template : templates) {
            String name = text(template, "name");
            JsonNode spec = pod.specOf(name);
            List<Difference> differences = spec.isMissingNode() ? List.of() : differences(name, spec, template);
            List<Difference> causes = differences.stream()
                    .filter(each -> problems.stream().anyMatch(each::causes))
                    .toList();
            // The API server and LimitRanges fill in what a template leaves out.
            List<Difference> shown = differences.stream()
                    .filter(each -> each.other >= 0 || causes.contains(each))
                    .toList();
            if (!shown.isEmpty()) {
                problems.add(differs(owner, shown, causes));
            }
        }
    }

    private static Problem differs(Controller owner, List<Difference> shown, List<Difference> causes) {
        Difference first = (causes.isEmpty() ? shown : causes).get(0);
        Problem.Builder problem = PluginKind.DIFFERS_FROM_TEMPLATE
                .problem(causes.isEmpty() ? 0 : 5, "its " + first.setting() + " differs from the template of " + owner)
                .container(first.container, null);
        shown.forEach(each -> problem.evidence(each.setting() + " is " + each.format(each.actual)
                + ", but the template has " + each.format(each.other) + "."));
        problem.evidence("A webhook, an autoscaler, a LimitRange or a resize has set it.");
        if (causes.isEmpty()) {
            return problem.build();
        }
        return problem.fix(
                        first.other < 0
                                ? "Set it in the template."
                                : "Change it there. A higher value in the template may not reach the pod.")
                .build();
    }

    private static List<Difference> differences(String container, JsonNode actual, JsonNode other) {
        List<Difference> found = new ArrayList<>();
        for (String kind : KINDS) {
            for (String resource : RESOURCES) {
                Difference pair = new Difference(
                        container, kind, resource, amount(actual, kind, resource), amount(other, kind, resource));
                if (pair.actual != pair.other) {
                    found.add(pair);
                }
            }
        }
        return found;
    }

    static long amount(JsonNode container, String kind, String resource) {
        Quantities amounts =
                QuantityReader.quantities(container.path("resources").path(kind));
        long amount = resource.equals(Problem.CPU) ? amounts.cpuMillis() : amounts.memoryBytes();
        return amount > 0 ? amount : -1;
    }
}
