package io.kubepods.plugin.check;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.host.CpuStolen;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A request or limit (the {@code kind}) whose actual amount differs from the other one, such as the template's. Amounts
 * are in millicores or bytes, and negative if they are not set.
 */
record Difference(String container, String kind, String resource, long actual, long other) {
    private static final List<String> KINDS = List.of("limits", "requests");
    private static final List<String> RESOURCES = List.of(Problem.CPU, Problem.MEMORY);

    static List<Difference> between(String container, JsonNode actual, JsonNode other) {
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

    private boolean isLower() {
        boolean isOtherUnlimited = other < 0 && kind.equals("limits");
        return actual >= 0 && (actual < other || isOtherUnlimited);
    }

    /** Returns true if the actual amount is the lower one, and the problem comes from a lack of this setting. */
    boolean causes(Problem problem) {
        return isLower()
                && !CpuStolen.isCauseOf(problem)
                && !problem.isNote()
                && container.equals(problem.container())
                && resource.equals(problem.resource())
                && kind.equals(problem.has(Trait.OF_NODE) ? "requests" : "limits");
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
