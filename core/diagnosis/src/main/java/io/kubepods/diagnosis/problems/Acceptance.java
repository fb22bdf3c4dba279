package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a problem into a note if the pod's owner has accepted it, by naming it in an annotation of the pod. */
public final class Acceptance {
    private static final String RULE_PREFIX = "kubepods";

    /** The names by which an annotation can accept the problem of each check, in lower case. */
    private static final Map<Check, Set<String>> NAMES_BY_CHECK =
            Catalogue.CHECKS.stream().collect(Collectors.toMap(check -> check, Acceptance::namesThatAccept));

    /** The ids that only the plugin finds. PluginCatalogueTest compares them with its checks. */
    public static final Set<String> OF_PLUGIN = Set.of(
            "annotation_ignored",
            "completed",
            "deadline_exceeded",
            "differs_from_template",
            "hook_failed",
            "job_hangs",
            "kept_running",
            "node_not_ready",
            "not_scaling",
            "not_started",
            "pods_not_created",
            "resize_deferred",
            "resize_failed",
            "service_mismatch",
            "starting",
            "stuck_terminating",
            "terminating",
            "unschedulable",
            "warning",
            "workload_failed",
            "workload_idle");

    /** The id or the name of an alert that each spelling means, all in lower case. */
    static final Map<String, String> MEANINGS = meanings();

    private Acceptance() {}

    /** Turns a problem or an unclear risk into a note without a fix, if a name in the annotation accepts it. */
    public static Problem apply(Problem problem, Collection<String> accepted) {
        boolean isPlainNote = problem.isNote() && !problem.isUnclearRisk();
        if (accepted.isEmpty() || isPlainNote || !isAccepted(problem.id(), accepted)) {
            return problem;
        }
        return problem.toBuilder()
                .severity(0)
                .evidence("Its annotation " + Pod.ACCEPT + " accepts this.")
                .suspicion(null)
                .fix("")
                .build();
    }

    /** Returns true if the names accept at least one kind of termination. */
    public static boolean includesEnd(Collection<String> accepted) {
        return Catalogue.CHECKS.stream()
                .map(Catalogue::kind)
                .anyMatch(kind -> kind.scope() == Check.Scope.END && isAccepted(kind.id(), accepted));
    }

    /** Returns true if a name accepts the problem with this id. A name is an id, or the name or label of an alert. */
    public static boolean isAccepted(String id, Collection<String> accepted) {
        if (accepted.isEmpty()) {
            return false;
        }
        Check check = Catalogue.find(id);
        Set<String> names = check == null ? Set.of() : NAMES_BY_CHECK.getOrDefault(check, Set.of());
        return accepted.stream().map(Acceptance::meaningOf).anyMatch(each -> each.equals(id) || names.contains(each));
    }

    /** Returns the names that accept no problem. */
    public static List<String> unknown(Collection<String> accepted) {
        return accepted.stream()
                .filter(name -> !OF_PLUGIN.contains(meaningOf(name)))
                .filter(name -> Catalogue.CHECKS.stream()
                        .noneMatch(check -> isAccepted(check.kind().id(), List.of(name))))
                .toList();
    }

    /** Returns a sentence for each name that accepts no problem. */
    public static List<String> errors(Collection<String> accepted) {
        return unknown(accepted).stream()
                .map(name -> Pod.ACCEPT + " has " + name
                        + ", which is neither a problem nor an alert that a pod can accept.")
                .toList();
    }

    private static String meaningOf(String name) {
        String spelling = name.toLowerCase(Locale.ROOT).replace('-', '_');
        return MEANINGS.getOrDefault(spelling, spelling);
    }

    /** Maps each spelling to an id or to the name of an alert. A later entry wins. */
    private static Map<String, String> meanings() {
        // So memory_near_limit means the id, although it is an alert's label too. MemoryNearLimit means the alert.
        List<String> ids = Stream.concat(
                        Catalogue.CHECKS.stream().map(check -> check.kind().id()), OF_PLUGIN.stream())
                .toList();
        Map<String, String> meant = new HashMap<>();
        ids.forEach(id -> meant.put(id.replace("_", ""), id)); // as in OOMKilled
        for (Alert alert : Alert.values()) {
            String rule = alert.ruleName().toLowerCase(Locale.ROOT);
            Stream.of(rule, rule.substring(RULE_PREFIX.length()), alert.label()).forEach(name -> meant.put(name, rule));
        }
        ids.forEach(id -> meant.put(id, id));
        return Map.copyOf(meant);
    }

    private static Set<String> namesThatAccept(Check check) {
        Set<String> names = new HashSet<>(check.acceptedAs());
        names.add(check.kind().id());
        alertsOf(check).filter(alert -> !alert.joinsVictims()).forEach(alert -> names.add(alert.ruleName()));
        // The alert about a crowded node goes to the culprit, so its name stands for the culprit's problem.
        Catalogue.CHECKS.stream()
                .filter(victim -> Catalogue.isCulprit(check, victim))
                .flatMap(Acceptance::alertsOf)
                .filter(Alert::joinsVictims)
                .forEach(alert -> names.add(alert.ruleName()));
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private static Stream<Alert> alertsOf(Check check) {
        return check.kind().triggers().stream().map(Trigger::alert);
    }
}
