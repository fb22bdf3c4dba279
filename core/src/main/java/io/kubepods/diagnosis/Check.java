package io.kubepods.diagnosis;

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
     * Describes the problem for core/PROBLEMS.md.
     *
     * @param when what it means, and when it is reported
     * @param explains the ids of problems that this one causes, so that they are not listed beside it
     */
    record Kind(String id, Scope scope, String when, String remedy, Set<String> explains) {
        public Kind(String id, Scope scope, String when, String remedy) {
            this(id, scope, when, remedy, Set.of());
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
}
