package io.kubepods.plugin.judge;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Decides whether a pod has got over a termination. Its own answer still has the termination, but an answer for many pods only counts it. */
final class PastFailure {
    private static final Duration LEAST_RECOVERY = Duration.ofMinutes(1);
    private static final Duration START = Duration.ofMinutes(10);

    /** A pod that has ended can stay in the API for weeks. */
    private static final Duration RECENT = Duration.ofHours(1);

    private PastFailure() {}

    /** A lack of CPU or memory, or a probe that keeps killing, is not over just because the container runs again. */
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
                pod.restarts() == 1 && endedAt.isBefore(pod.created().plus(START));
        Duration proof = wasAtStart
                ? Duration.ZERO
                : ApiPod.lastRun(pod.statusOf(container)).multipliedBy(2);
        boolean willReturn = problem.resource() != null
                || problem.id().equals(OomKilled.ID)
                || (problem.id().equals(ProbeKill.ID) && problem.count() > 1);
        return pod.isReady()
                && !willReturn
                && pod.isOlder(pod.runningSince(container), Collections.max(List.of(LEAST_RECOVERY, proof)));
    }
}
