package io.kubepods.diagnosis;

import io.kubepods.model.kubelet.Pod;
import java.util.Collection;
import java.util.Collections;
import java.util.stream.Stream;

/** Turns the problems that a pod's owner has accepted into notes. */
public final class Acceptance {
    private Acceptance() {}

    /** @param accepted the ids in the pod's annotation */
    public static Problem apply(Problem problem, Collection<String> accepted) {
        if (accepted.isEmpty()
                || (problem.isNote() && !problem.isUnclearRisk())
                || !isAccepted(problem.id(), accepted)) {
            return problem;
        }
        return problem.toBuilder()
                .severity(0)
                .evidence("Its annotation " + Pod.ACCEPT + " accepts this.")
                .suspicion(null)
                .fix("")
                .build();
    }

    /** Returns the ids of all the agent's problems that these ids accept. */
    public static Stream<String> expand(Collection<String> accepted) {
        return Catalogue.CHECKS.stream().map(check -> check.kind().id()).filter(id -> isAccepted(id, accepted));
    }

    public static boolean includesEnd(Collection<String> accepted) {
        return accepted.stream()
                .map(Catalogue::find)
                .anyMatch(check -> check != null && Catalogue.kind(check).scope() == Check.Scope.END);
    }

    public static boolean isAccepted(String id, Collection<String> accepted) {
        Check check = Catalogue.find(id);
        return accepted.contains(id)
                || (check != null
                        && (accepted.contains(check.kind().id())
                                || !Collections.disjoint(check.acceptedAs(), accepted)));
    }
}
