package io.kubepods.plugin.check.log;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.termination.ExitCodes;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last lines of the log of one instance, which is one run of a container.
 *
 * @param containerId the instance's id, without the runtime's prefix
 * @param endedAt when the instance terminated; null if it still runs
 * @param failure why the log could not be read; "" if it was read
 */
public record ContainerLog(
        String container, String containerId, @Nullable Instant endedAt, List<LogLine> lines, String failure) {
    /** An error at most this long before the exit, or before the last line, counts as the cause. */
    private static final Duration ERROR_TO_EXIT = Duration.ofSeconds(10);

    /** Returns true if this log may explain the problem, or an unclear risk such as a long init container. */
    public boolean concerns(Problem problem) {
        if (endedAt != null) {
            return containerId.equals(problem.containerId())
                    && (problem.has(Trait.IN_LAST_LOG) || problem.id().equals(OomKilled.ID));
        }
        return container.equals(problem.container())
                && problem.time() == null
                && (problem.has(Trait.IN_CURRENT_LOG) || problem.isUnclearRisk());
    }

    /** Returns the problem with an excerpt of this log, and with the cause and fix that the excerpt shows. */
    public Problem addTo(Problem problem) {
        if (lines.isEmpty()) {
            return problem.id().equals(Failed.ID) ? withEmptyLog(problem) : problem;
        }
        Excerpt excerpt = new Excerpt(lines);
        Problem.Builder result = problem.toBuilder().log(excerpt.lines());
        if (endedAt != null && problem.id().equals(Failed.ID)) {
            explainExit(problem, excerpt, endedAt, result);
        } else if (problem.has(Trait.IN_CURRENT_LOG) && !problem.hasSuspicion()) {
            Instant last = lines.getLast().time();
            excerpt.exhaustion(last.minus(ERROR_TO_EXIT))
                    .ifPresent(cause -> result.suspicion("The last error in its log is the cause: " + cause.title + ".")
                            .cause(cause.cause())
                            .fix(cause.fix));
        }
        return result.build();
    }

    private static Problem withEmptyLog(Problem problem) {
        Problem.Builder result = problem.toBuilder().evidence("Its log is empty.");
        if (!problem.hasSuspicion()) {
            result.fix("Check its command and configuration, and let it log to stderr.");
        }
        return result.build();
    }

    private static void explainExit(Problem problem, Excerpt excerpt, Instant endedAt, Problem.Builder result) {
        Exhaustion cause = excerpt.exhaustion(endedAt.minus(ERROR_TO_EXIT)).orElse(null);
        boolean isGuessFromExitCode = ExitCodes.suspectsHeap(problem);
        if (cause != null) {
            // The agent's fix is better, if it has seen which limit was hit.
            boolean isMeasured = problem.hasSuspicion()
                    && !isGuessFromExitCode
                    && !(problem.before().isEmpty() && problem.edits().isEmpty());
            result.moreExactTitle(cause.title).cause(cause.cause());
            if (isMeasured) {
                result.proven();
            } else {
                result.suspicion(null).fix(cause.fix);
            }
        } else if (!problem.hasSuspicion() || (isGuessFromExitCode && !excerpt.mentionsExhaustion())) {
            result.suspicion(null)
                    .cause(excerpt.hashOfError()
                            .map(hash -> new Cause(Cause.Kind.LOGGED_ERROR, hash))
                            .orElse(Cause.UNKNOWN))
                    .evidence(excerpt.hasError() ? "" : "Its log has no error that the plugin recognises.")
                    .fix(
                            excerpt.hasError()
                                    ? "Fix the error in its log."
                                    : "If its last lines do not explain the exit, check its command and configuration.");
        }
    }
}
