package io.kubepods.diagnosis;

import io.kubepods.model.kubelet.Pod;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the problems that a pod's owner has accepted into notes. */
public final class Acceptance {
    /** The names by which an annotation can accept the problem of each check, in lower case. */
    private static final Map<Check, Set<String>> NAMES =
            Catalogue.CHECKS.stream().collect(Collectors.toMap(check -> check, Acceptance::namesOf));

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
        return Catalogue.CHECKS.stream()
                .map(Catalogue::kind)
                .anyMatch(kind -> kind.scope() == Check.Scope.END && isAccepted(kind.id(), accepted));
    }

    /** @param accepted ids of problems, and names of alerts as in their messages */
    public static boolean isAccepted(String id, Collection<String> accepted) {
        if (accepted.isEmpty()) {
            return false;
        }
        Check check = Catalogue.find(id);
        Set<String> names = check == null ? Set.of() : NAMES.getOrDefault(check, Set.of());
        return accepted.stream()
                .anyMatch(each -> each.equalsIgnoreCase(id) || names.contains(each.toLowerCase(Locale.ROOT)));
    }

    private static Set<String> namesOf(Check check) {
        Set<String> names = new HashSet<>(check.acceptedAs());
        names.add(check.kind().id());
        alertsOf(check).filter(alert -> !alert.joinsVictims()).forEach(alert -> names.add(alert.ruleName()));
        // The alert about a crowded node goes to the culprit, so its name stands for the culprit's problem.
        Catalogue.CHECKS.stream()
                .filter(victim -> check.getClass().equals(victim.culprit()))
                .flatMap(Acceptance::alertsOf)
                .filter(Alert::joinsVictims)
                .forEach(alert -> names.add(alert.ruleName()));
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private static Stream<Alert> alertsOf(Check check) {
        return check.kind().triggers().stream().map(Trigger::alert);
    }
}
