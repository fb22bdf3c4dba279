package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reports requests and limits that differ from the pod's template. A fix must name where a value is set. */
public final class TemplateDifference implements Amendment {
    public static final Kind DIFFERS_FROM_TEMPLATE = new Kind(
            "differs_from_template",
            Check.Scope.POD,
            "A request or limit of the pod differs from its workload's template. It is a problem if the pod has the lower value and suffers from it. Otherwise it is only a note.",
            "Change it where it is set: in a webhook, an autoscaler or a LimitRange.");

    @Override
    public List<Kind> kinds() {
        return List.of(DIFFERS_FROM_TEMPLATE);
    }

    @Override
    public void apply(KnownPod pod, List<Problem> problems) {
        pod.owners().forEach(owner -> apply(pod.api(), owner, problems));
    }

    private static void apply(ApiPod pod, Controller owner, List<Problem> problems) {
        List<JsonNode> templates = elements(owner.templateOf(pod.json()), "initContainers", "containers");
        for (JsonNode template : templates) {
            String name = text(template, "name");
            JsonNode spec = pod.specOf(name);
            List<Difference> differences = spec.isMissingNode() ? List.of() : Difference.between(name, spec, template);
            List<Difference> causes = differences.stream()
                    .filter(each -> problems.stream().anyMatch(each::causes))
                    .toList();
            // The API server and LimitRanges fill in what a template leaves out.
            List<Difference> shown = differences.stream()
                    .filter(each -> each.other() >= 0 || causes.contains(each))
                    .toList();
            if (!shown.isEmpty()) {
                problems.add(differs(owner, shown, causes));
            }
        }
    }

    private static Problem differs(Controller owner, List<Difference> shown, List<Difference> causes) {
        Difference first = (causes.isEmpty() ? shown : causes).getFirst();
        Problem.Builder problem = DIFFERS_FROM_TEMPLATE
                .problem(causes.isEmpty() ? 0 : 5, "its " + first.setting() + " differs from the template of " + owner)
                .container(first.container(), null);
        shown.forEach(each -> problem.evidence(each.setting() + " is " + each.format(each.actual())
                + ", but the template has " + each.format(each.other()) + "."));
        problem.evidence("A webhook, an autoscaler, a LimitRange or a resize has set it.");
        if (causes.isEmpty()) {
            return problem.build();
        }
        return problem.fix(
                        first.other() < 0
                                ? "Set it in the template."
                                : "Change it where it was set. A higher value in the template may not reach the pod.")
                .build();
    }
}
