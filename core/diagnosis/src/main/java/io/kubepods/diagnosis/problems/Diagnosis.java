package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What is wrong with a pod.
 *
 * @param problems the worst first, without those that another one explains
 * @param notes hints and old terminations, which have the severity 0
 * @param notChecked what could not be checked, with the reason in parentheses
 * @param hasFailure true if a check has failed because of a bug
 */
public record Diagnosis(List<Problem> problems, List<Problem> notes, List<String> notChecked, boolean hasFailure) {
    private static final Comparator<Problem> WORST_FIRST = Comparator.comparingInt(Problem::severity)
            .thenComparing(Problem::time, Comparator.nullsLast(Comparator.naturalOrder()))
            .reversed();

    public Diagnosis(List<Problem> problems, List<Problem> notes, List<String> notChecked) {
        this(problems, notes, notChecked, false);
    }

    /** Returns true if the problem itself is unproven, and not only its cause. */
    public static boolean isSuspected(Problem problem) {
        return problem.hasSuspicion() && problem.has(Trait.MAY_BE_UNPROVEN);
    }

    /**
     * Runs all checks on the current facts, and adds the problems of terminations.
     *
     * @param current the facts of the pod and of each container
     * @param terminations from {@link TerminationProblems#summarize}
     */
    public static Diagnosis of(List<Facts> current, List<Problem> terminations) {
        return of(current, terminations, _ -> {});
    }

    /** Like {@link #of(List, List)}, and calls {@code onFailure} for each check that throws. */
    public static Diagnosis of(List<Facts> current, List<Problem> terminations, Consumer<Bug> onFailure) {
        List<Problem> found = new ArrayList<>(terminations);
        Set<String> notChecked = new LinkedHashSet<>();
        List<Bug> bugs = new ArrayList<>();
        for (Facts facts : current) {
            for (Check check : Catalogue.CHECKS) {
                Check.Kind kind = Catalogue.kind(check);
                Check.Result result = applies(kind.scope(), facts) ? run(check, facts, bugs::add) : Check.Result.FINE;
                Problem problem = result.problem();
                if (problem != null) {
                    Problem named = (facts.inheritsMemoryLimit() ? problem.withPodsMemoryLimit() : problem)
                            .toBuilder()
                                    .id(kind.id())
                                    .container(facts.container(), null)
                                    .build();
                    Pod pod = facts.pod();
                    found.add(pod == null ? named : Acceptance.apply(named, pod.accepted()));
                } else if (result.notChecked() != null) {
                    notChecked.add(result.notChecked());
                }
            }
        }
        bugs.forEach(onFailure);
        Diagnosis all = ordered(found, notChecked);
        return new Diagnosis(all.problems, all.notes, all.notChecked, !bugs.isEmpty());
    }

    /** Runs one check. If the check throws, only its own result is lost, and becomes "not checked". */
    static Check.Result run(Check check, Facts facts, Consumer<Bug> onFailure) {
        try {
            return check.run(facts);
        } catch (RuntimeException | Error e) {
            Bug bug = Bug.caught(check.kind().id(), e);
            onFailure.accept(bug);
            return new Check.Result(null, bug.notChecked());
        }
    }

    /** Returns a copy with these entries under "not checked". They name checks that failed because of a bug. */
    public Diagnosis withFailures(Collection<String> entries) {
        if (entries.isEmpty()) {
            return this;
        }
        List<String> allNotChecked =
                Stream.concat(notChecked.stream(), entries.stream()).distinct().toList();
        return new Diagnosis(problems, notes, allNotChecked, /* hasFailure= */ true);
    }

    private static boolean applies(Check.Scope scope, Facts facts) {
        return switch (scope) {
            case RUNNING_CONTAINER -> facts.isRunning();
            case CONTAINER -> facts.container() != null;
            case POD -> facts.container() == null;
            case POD_AND_CONTAINERS -> true;
            case END -> false;
        };
    }

    /** Sorts problems and notes, and drops those that another problem explains. */
    public static Diagnosis ordered(List<Problem> found, Collection<String> notChecked) {
        List<Problem> problems = new ArrayList<>();
        List<Problem> notes = new ArrayList<>();
        for (Problem each : found) {
            if (!isExplained(each, found)) {
                (each.isNote() ? notes : problems).add(withEffects(each, found));
            }
        }
        problems.sort(WORST_FIRST);
        notes.sort(WORST_FIRST);
        return new Diagnosis(List.copyOf(problems), List.copyOf(notes), List.copyOf(notChecked));
    }

    private static boolean isExplained(Problem effect, List<Problem> found) {
        for (Problem cause : found) {
            if (explains(cause, effect)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the first problem causes the second, which is then not listed on its own. */
    private static boolean explains(Problem cause, Problem effect) {
        boolean isSameSubject = cause.container() == null
                || effect.container() == null
                || cause.container().equals(effect.container());
        // A termination explains only the note that its container was restarted or is down, and no current slowness.
        if (cause.time() != null) {
            return isSameSubject && effect.isNote() && effect.has(Trait.FOLLOWS_TERMINATION);
        }
        return isSameSubject && !cause.isNote() && Catalogue.explains(cause, effect);
    }

    /** Raises the cause to its worst effect's severity, and names the effects, because an alert may be about one. */
    private static Problem withEffects(Problem cause, List<Problem> found) {
        List<Problem> effects = new ArrayList<>();
        for (Problem effect : found) {
            if (cause.time() == null && !effect.isNote() && explains(cause, effect)) {
                effects.add(effect);
            }
        }
        if (effects.isEmpty()) {
            return cause;
        }
        int worstSeverity = effects.stream().mapToInt(Problem::severity).max().orElse(0);
        return cause.toBuilder()
                .severity(Math.max(worstSeverity, cause.severity()))
                .evidence(ProblemLine.quote("Likely consequences:", effects))
                .build();
    }

    /** Keeps what concerns this container or the whole pod. */
    public Diagnosis about(String container) {
        Predicate<Problem> concerns =
                each -> each.container() == null || each.container().equals(container);
        return new Diagnosis(
                problems.stream().filter(concerns).toList(),
                notes.stream().filter(concerns).toList(),
                Stream.concat(notChecked.stream(), Stream.of("other containers (only " + container + " was asked for)"))
                        .toList(),
                hasFailure);
    }

    /** Returns what an answer begins with: the problems, and then the risks that cannot be judged yet. */
    public List<Problem> first() {
        return Stream.concat(problems.stream(), notes.stream().filter(Problem::isUnclearRisk))
                .toList();
    }

    /** The notes that are not among the {@link #first}. */
    public List<Problem> laterNotes() {
        return notes.stream().filter(each -> !each.isUnclearRisk()).toList();
    }

    /** Returns a copy without the notes about the style of the spec. */
    public Diagnosis withoutStyle() {
        return new Diagnosis(
                problems,
                notes.stream().filter(each -> !each.has(Trait.OF_STYLE)).toList(),
                notChecked,
                hasFailure);
    }

    /** The severity of the worst problem; 0 if there is none. */
    public int severity() {
        return problems.isEmpty() ? 0 : problems.getFirst().severity();
    }

    /** Applies a change to each problem, but not to the notes. The change must keep the severity. */
    public Diagnosis map(UnaryOperator<Problem> change) {
        return problems.isEmpty()
                ? this
                : new Diagnosis(problems.stream().map(change).toList(), notes, notChecked, hasFailure);
    }
}
