package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Workload;
import java.util.Locale;

/**
 * A problem without its numbers and words, so that it stays equal while it lasts.
 *
 * @param container "" for the whole pod
 * @param id as in docs/reference/problems.md
 * @param isSuspected true if the agent cannot prove the problem
 */
public record OngoingProblem(
        String namespace,
        String pod,
        Workload workload,
        String container,
        String id,
        Level level,
        boolean isSuspected) {
    /** A range of severities. */
    public enum Level {
        INFO,
        WARNING,
        CRITICAL;

        public static Level of(int severity) {
            if (severity >= Problem.CRITICAL) {
                return CRITICAL;
            }
            return severity >= Problem.WARNING ? WARNING : INFO;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
