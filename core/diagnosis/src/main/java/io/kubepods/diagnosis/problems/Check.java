package io.kubepods.diagnosis.problems;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks for one kind of problem. Its id, threshold, severity and words are in one file. {@link Catalogue} lists all checks. */
public interface Check {
    /** What a check is run for. */
    enum Scope {
        /** Each running container, and a terminated one with the facts from just before its termination. */
        RUNNING_CONTAINER,
        /** Each container of the spec, also if it does not run. */
        CONTAINER,
        POD,
        POD_AND_CONTAINERS,
        /** A termination, which is in {@link Facts#end}. The first check that finds a problem decides. */
        END
    }

    /**
     * A kind of problem. docs/reference/problems.md has its words.
     *
     * @param when the manual's text on what the problem means, and when it is reported
     * @param explains the checks whose problems this one causes, so that they are not listed beside it
     * @param triggers when the problem opens an alert
     */
    record Kind(
            String id,
            Scope scope,
            String when,
            String remedy,
            Set<Class<? extends Check>> explains,
            Set<Trait> traits,
            List<Trigger> triggers) {
        public Kind(String id, Scope scope, String when, String remedy) {
            this(id, scope, when, remedy, Set.of());
        }

        public Kind(String id, Scope scope, String when, String remedy, Set<Class<? extends Check>> explains) {
            this(id, scope, when, remedy, explains, Set.of(), List.of());
        }

        public Problem.Builder problem(int severity, String title) {
            return Problem.titled(title).id(id).severity(severity);
        }

        public Problem.Builder note(String title) {
            return problem(0, title);
        }

        public boolean matches(Problem problem) {
            return id.equals(problem.id());
        }

        public Kind with(Trait... newTraits) {
            return new Kind(id, scope, when, remedy, explains, Set.of(newTraits), triggers);
        }

        public Kind alerts(Trigger... newTriggers) {
            return new Kind(id, scope, when, remedy, explains, traits, List.of(newTriggers));
        }
    }

    /**
     * The outcome of a check: a problem, a reason why the check was not possible, or neither.
     *
     * @param problem without its id, container and time, which the caller adds
     * @param notChecked what could not be checked, with the reason in parentheses
     */
    record Result(@Nullable Problem problem, @Nullable String notChecked) {
        public static final Result FINE = new Result(null, null);

        public static Result of(Problem.Builder problem) {
            return new Result(problem.build(), null);
        }

        public static Result unknown(String what, String why) {
            return new Result(null, what + " (" + why + ")");
        }
    }

    Kind kind();

    Result run(Facts facts);

    /** Returns further ids or names of alerts. An owner who accepts one of them also accepts this problem. */
    default Set<String> acceptedAs() {
        return Set.of();
    }
}
