package io.kubepods.plugin.check;

import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.termination.Termination;
import io.kubepods.report.TerminationReport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One termination with its own verdict. A diagnosis merges equal ones.
 *
 * @param record the agent's; null if only Kubernetes knows the termination
 */
public record JudgedEnd(Problem problem, Termination facts, TerminationReport.@Nullable Entry record) {
    public JudgedEnd map(UnaryOperator<Problem> change) {
        return new JudgedEnd(change.apply(problem), facts, record);
    }
}
