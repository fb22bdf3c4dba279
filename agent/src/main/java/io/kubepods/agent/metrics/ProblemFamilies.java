package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.report.OngoingProblem;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/**
 * The diagnosis.
 *
 * <pre>
 * kubepods_container_problem{container="api",namespace="shop",pod="order-api-0",problem="throttled",severity="warning"} 1.0
 * kubepods_container_problem{namespace="shop",pod="order-api-1",problem="evicted",severity="critical"} 1.0
 * </pre>
 */
final class ProblemFamilies {
    static final List<Family<OngoingProblem>> ALL = new Families<OngoingProblem>()
            .add("kubepods_container_problem", problem -> 1)
            .help(
                    "1 for each problem that explain shows, by its id. A problem of the whole pod has no container."
                            + " severity is critical, warning or info. suspected is true if the agent cannot prove the problem.")
            .text("problem", OngoingProblem::id)
            .text("severity", problem -> problem.level().label())
            .text("suspected", problem -> problem.isSuspected() ? "true" : "")
            .toList();

    static final List<Family<List<OngoingProblem>>> NODE = new Families<List<OngoingProblem>>()
            .add("kubepods_node_problems", List::size)
            .help("Number of series of kubepods_container_problem. 0 shows that the agent has looked for problems.")
            .toList();

    private ProblemFamilies() {}

    static Labels labels(OngoingProblem problem) {
        Labels pod = Labels.of("namespace", problem.namespace(), "pod", problem.pod());
        return problem.container().isEmpty() ? pod : pod.add("container", problem.container());
    }
}
