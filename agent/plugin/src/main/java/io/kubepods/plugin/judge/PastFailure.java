package io.kubepods.plugin.judge;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Decides whether a pod has recovered from a termination. An answer for many pods then only counts it, while the pod's
 * own answer still shows it. For example, a container has crashed after 30 minutes. The crash is past when the pod is
 * ready, and the container has run for twice as long: 60 minutes.
 */
final class PastFailure {
    private static final Duration MIN_RECOVERY_TIME = Duration.ofMinutes(1);
    private static final Duration STARTUP_TIME = Duration.ofMinutes(10);

    /** The time for which the failure of an ended pod counts. Such a pod can stay in the API for weeks. */
    private static final Duration RECENT = Duration.ofHours(1);

    private PastFailure() {}

    /** True if the termination is past. A restart cures neither a lack of CPU or memory, nor repeated probe kills. */
    static boolean is(Problem problem, ApiPod pod) {
        Instant endedAt = problem.time();
        if (endedAt == null) {
            return false;
        }
        if (pod.hasEnded()) {
            return pod.isOlder(endedAt, RECENT);
        }
        String container = String.valueOf(problem.container());
        boolean wasAtStart =
                pod.restarts() == 1 && endedAt.isBefore(pod.created().plus(STARTUP_TIME));
        Duration requiredRun = wasAtStart
                ? Duration.ZERO
                : ApiPod.lastRun(pod.statusOf(container)).multipliedBy(2);
        boolean willRecur = problem.resource() != null
                || problem.id().equals(OomKilled.ID)
                || (problem.id().equals(ProbeKill.ID) && problem.count() > 1);
        return pod.isReady()
                && !willRecur
                && pod.isOlder(pod.runningSince(container), Collections.max(List.of(MIN_RECOVERY_TIME, requiredRun)));
    }
}
