package io.kubepods.agent.view;

import io.kubepods.advice.Basis;
import io.kubepods.advice.SideEffect;
import io.kubepods.audit.Accepted;
import io.kubepods.audit.Asked;
import io.kubepods.kubelet.OomScoreReason;
import io.kubepods.kubelet.QosReason;
import io.kubepods.report.PodReport;
import io.kubepods.report.Reason;
import java.util.Objects;

/** Puts the reasons in reports into words. Java 17 cannot check that each type has a branch, so ArchitectureTest does. */
public final class Sentences {
    private static final String NOT_LISTED =
            "The list of pods does not have this pod. If the pod is new, try again in a few seconds.";

    private Sentences() {}

    public static String of(Reason<?> reason) {
        return reason instanceof Reason.Fact<?> fact ? describe(fact.value()) : ((Reason.Quoted<?>) reason).text();
    }

    private static String describe(Object fact) {
        if (fact instanceof Basis basis) {
            return AdviceSentences.of(basis);
        } else if (fact instanceof SideEffect effect) {
            return AdviceSentences.of(effect);
        } else if (fact instanceof QosReason qos) {
            return KubeletSentences.of(qos);
        } else if (fact instanceof OomScoreReason score) {
            return KubeletSentences.of(score);

        } else if (fact instanceof Asked asked) {
            return AuditSentences.of(asked);
        } else if (fact instanceof Accepted values) {
            return values.toString();
        } else if (fact instanceof PodReport.MissingSpec spec) {
            return Objects.requireNonNullElse(spec.sourceProblem(), NOT_LISTED);
        }
        throw missing(fact);
    }

    static IllegalStateException missing(Object fact) {
        return new IllegalStateException("no sentence for " + fact);
    }
}
