package io.kubepods.diagnosis.problems;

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
 * @param notes hints and old ends, which are no trouble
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

    public static boolean isSuspected(Problem problem) {
        return problem.hasSuspicion() && problem.has(Trait.MAY_BE_UNPROVEN);
    }

    /**
     * @param current those of the pod and of each container
     * @param ends from {@link TerminationProblems#summarize}
     */
    public static Diagnosis of(List<Facts> current, List<Problem> ends) {
        return of(current, ends, _ -> {});
    }

    /** @param onFailure is called for each check that throws */
    public static Diagnosis of(List<Facts> current, List<Problem> ends, Consumer<Bug> onFailure) {
        List<Problem> found = new ArrayList<>(ends);
        Set<String> notChecked = new LinkedHashSet<>();
        List<Bug> bugs = new ArrayList<>();
        for (Facts facts : current) {
            for (Check check : Catalogue.CHECKS) {
                Check.Kind kind = Catalogue.kind(check);
                Check.Result result = applies(kind.scope(), facts) ? run(check, facts, bugs::add) : Check.Result.FINE;
                Problem problem = result.problem();
                if (problem != null) {
                    Problem named = problem.toBuilder()
                            .id(kind.id())
                            .container(facts.container(), null)
                            .build();
                    found.add(
                            facts.pod() == null
                                    ? named
                                    : Acceptance.apply(named, facts.pod().accepted()));
                } else if (result.notChecked() != null) {
                    notChecked.add(result.notChecked());
                }
            }
        }
        bugs.forEach(onFailure);
        Diagnosis all = ordered(found, notChecked);
        return new Diagnosis(all.problems, all.notes, all.notChecked, !bugs.isEmpty());
    }

    /** A check with a bug costs only its own verdict. */
    static Check.Result run(Check check, Facts facts, Consumer<Bug> onFailure) {
        try {
            return check.run(facts);
        } catch (RuntimeException | Error e) {
            Bug bug = Bug.caught(check.kind().id(), e);
            onFailure.accept(bug);
            return new Check.Result(null, bug.notChecked());
        }
    }

    /** Adds the entries of checks that have failed because of a bug. */
    public Diagnosis withFailures(Collection<String> entries) {
        return entries.isEmpty()
                ? this
                : new Diagnosis(
                        problems,
                        notes,
                        Stream.concat(notChecked.stream(), entries.stream())
                                .distinct()
                                .toList(),
                        true);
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

    /** An end explains only the note that its container was restarted or is down. What is slow now has another cause. */
    private static boolean explains(Problem cause, Problem effect) {
        boolean isSameSubject = cause.container() == null
                || effect.container() == null
                || cause.container().equals(effect.container());
        if (cause.time() != null) {
            return isSameSubject && effect.isNote() && effect.has(Trait.FOLLOWS_TERMINATION);
        }
        return isSameSubject && !cause.isNote() && Catalogue.explains(cause, effect);
    }

    /** The cause is as severe as its worst effect. It names the effects, because an alert may have been about one of them. */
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
        int worst = effects.stream().mapToInt(Problem::severity).max().orElse(0);
        return cause.toBuilder()
                .severity(Math.max(worst, cause.severity()))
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

    /** What an answer begins with: the problems, and then the risks that cannot be judged yet. */
    public List<Problem> first() {
        return Stream.concat(problems.stream(), notes.stream().filter(Problem::isUnclearRisk))
                .toList();
    }

    /** The notes that are not among the {@link #first}. */
    public List<Problem> laterNotes() {
        return notes.stream().filter(each -> !each.isUnclearRisk()).toList();
    }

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

    /** @param change must keep each problem's severity */
    public Diagnosis map(UnaryOperator<Problem> change) {
        return problems.isEmpty()
                ? this
                : new Diagnosis(problems.stream().map(change).toList(), notes, notChecked, hasFailure);
    }
}
