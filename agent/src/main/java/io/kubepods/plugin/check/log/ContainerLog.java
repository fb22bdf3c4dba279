package io.kubepods.plugin.check.log;

import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.NotReady;
import io.kubepods.diagnosis.checks.NotRunning;
import io.kubepods.diagnosis.checks.ends.ExitCodes;
import io.kubepods.diagnosis.checks.ends.Exited;
import io.kubepods.diagnosis.checks.ends.Failed;
import io.kubepods.diagnosis.checks.ends.Killed;
import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.diagnosis.checks.ends.ProbeFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The end of the log of one instance of a container.
 *
 * @param containerId without the runtime's prefix
 * @param endedAt null if it still runs
 * @param failure why the log could not be read; "" if it was read
 */
public record ContainerLog(
        String container, String containerId, @Nullable Instant endedAt, List<LogLine> lines, String failure) {
    /** An error this close to the exit has caused it. */
    private static final Duration ERROR_TO_EXIT = Duration.ofSeconds(10);

    private static final Set<String> OF_ENDED = Set.of(Failed.ID, Exited.ID, Killed.ID, ProbeFailed.ID, OomKilled.ID);
    private static final Set<String> OF_RUNNING = Set.of(NotReady.ID, NotRunning.NOT_STARTED, ProbeFailed.ID);

    /** A risk that cannot be judged yet, such as a long init container, also gets the log. */
    public boolean concerns(Problem problem) {
        if (endedAt != null) {
            return containerId.equals(problem.containerId()) && OF_ENDED.contains(problem.id());
        }
        return container.equals(problem.container())
                && problem.time() == null
                && (OF_RUNNING.contains(problem.id()) || problem.isUnclearRisk());
    }

    public Problem addTo(Problem problem) {
        if (lines.isEmpty()) {
            return problem.id().equals(Failed.ID) ? withEmptyLog(problem) : problem;
        }
        Excerpt excerpt = new Excerpt(lines);
        Problem.Builder result = problem.toBuilder().log(excerpt.lines());
        if (endedAt != null && problem.id().equals(Failed.ID)) {
            explainExit(problem, excerpt, endedAt, result);
        } else if (OF_RUNNING.contains(problem.id()) && problem.suspicion() == null) {
            Instant last = lines.get(lines.size() - 1).time();
            excerpt.exhaustion(last.minus(ERROR_TO_EXIT))
                    .ifPresent(cause -> result.suspicion("The last error in its log is the cause: " + cause.title + ".")
                            .fix(cause.fix));
        }
        return result.build();
    }

    private static Problem withEmptyLog(Problem problem) {
        Problem.Builder result = problem.toBuilder().evidence("Its log is empty.");
        if (problem.suspicion() == null) {
            result.fix("Check its command and configuration, and let it log to stderr.");
        }
        return result.build();
    }

    private static void explainExit(Problem problem, Excerpt excerpt, Instant endedAt, Problem.Builder result) {
        Exhaustion cause = excerpt.exhaustion(endedAt.minus(ERROR_TO_EXIT)).orElse(null);
        boolean isGuess = ExitCodes.suspectsHeap(problem);
        if (cause != null) {
            // The agent's fix is better, if it has seen which limit was hit.
            boolean isMeasured = problem.suspicion() != null
                    && !isGuess
                    && !(problem.before().isEmpty() && problem.edits().isEmpty());
            result.title(cause.title).evidence("It " + problem.title() + ".").suspicion(null);
            if (isMeasured) {
                result.evidence(String.valueOf(problem.suspicion()));
            } else {
                result.fix(cause.fix);
            }
        } else if (problem.suspicion() == null || (isGuess && !excerpt.mentionsExhaustion())) {
            result.suspicion(null).fix("Fix what its log names.");
        }
    }
}
