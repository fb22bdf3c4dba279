package io.kubepods.diagnosis.problems;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks for one kind of problem. Its id, threshold, severity and words are in one file. {@link Catalogue} lists all checks. */
public interface Check {
    enum Scope {
        /** Each container that runs, and one that has ended, with the facts from just before. */
        RUNNING_CONTAINER,
        /** Each container of the spec, also if it does not run. */
        CONTAINER,
        POD,
        POD_AND_CONTAINERS,
        /** A {@link Facts#end}. The first check that finds a problem decides. */
        END
    }

    /**
     * A kind of problem. docs/reference/problems.md has its words.
     *
     * @param when what it means, and when it is reported
     * @param explains the checks whose problems this one causes, so that they are not listed beside it
     * @param triggers when it opens an alert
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

        public Kind with(Trait... all) {
            return new Kind(id, scope, when, remedy, explains, Set.of(all), triggers);
        }

        public Kind alerts(Trigger... all) {
            return new Kind(id, scope, when, remedy, explains, traits, List.of(all));
        }
    }

    /**
     * @param problem without its id, container and time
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

    /** The ids of other kinds. An owner who accepts one of those also means this one. */
    default Set<String> acceptedAs() {
        return Set.of();
    }
}
