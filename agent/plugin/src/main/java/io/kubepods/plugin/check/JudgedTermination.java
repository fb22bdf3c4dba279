package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.termination.Termination;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One termination with its own problem. In contrast, a pod's diagnosis merges terminations with the same problem.
 *
 * @param record the agent's record; null if only Kubernetes knows the termination
 */
public record JudgedTermination(Problem problem, Termination facts, TerminationReport.@Nullable Entry record) {
    public JudgedTermination map(UnaryOperator<Problem> change) {
        return new JudgedTermination(change.apply(problem), facts, record);
    }
}
