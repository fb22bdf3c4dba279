package io.kubepods.plugin.judge;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.Startup;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether an unready container is still starting. A readiness probe sets no deadline, so the ready pods of the
 * workload show how long a start takes. If the slowest took 2 minutes, a new pod gets 3 minutes.
 */
final class WarmUp {
    /** The longest start that counts. A pod that became ready later had probably been ready before. */
    private static final Duration LONGEST_START = Duration.ofMinutes(20);

    private static final int MAX_REPLICAS = 20;

    private record Container(String namespace, Workload workload, String name) {}

    private final Snapshot snapshot;
    private final Map<Container, Optional<Duration>> usualStarts = new HashMap<>();

    WarmUp(Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Turns "not ready" into a note, until the pod has taken half as long again as the others. */
    Problem settle(Problem problem, PodInputs inputs) {
        String container = problem.container();
        if (container == null || !problem.id().equals(NotReady.ID)) {
            return problem;
        }
        ApiPod pod = ApiPod.of(inputs.json(), inputs.events(), snapshot.time()).orElse(null);
        if (pod == null || !isFirstStart(pod, container)) {
            return problem;
        }
        Instant startedAt = pod.runningSince(container);
        return usualStarts
                .computeIfAbsent(
                        new Container(pod.parsed().namespace(), pod.parsed().workload(), container),
                        _ -> usualStart(pod, container))
                .filter(usual -> !pod.isOlder(startedAt, usual.plus(usual.dividedBy(2))))
                .map(usual -> Startup.STARTING
                        .note("starting for " + pod.since(startedAt) + ", not ready yet")
                        .container(container, null)
                        .evidence("Another pod of its workload took " + HumanUnits.duration(usual) + " to get ready.")
                        .build())
                .orElse(problem);
    }

    private Optional<Duration> usualStart(ApiPod pod, String container) {
        return replicas(pod)
                .filter(ApiPod::isReady)
                .map(other -> Duration.between(other.runningSince(container), other.readySince()))
                .filter(start -> start.compareTo(LONGEST_START) <= 0)
                .max(Comparator.naturalOrder());
    }

    /** True if the pod has never restarted, and the container has not been ready since it started. */
    private static boolean isFirstStart(ApiPod pod, String container) {
        return pod.restarts() == 0
                && pod.parsed().lifecycle().unready().stream()
                        .anyMatch(each -> each.container().equals(container)
                                && each.dueAt().isAfter(each.since()));
    }

    private Stream<ApiPod> replicas(ApiPod pod) {
        Rollout rollout = snapshot.api().surroundings().rollout();
        Workload workload = pod.parsed().workload();
        if (rollout != null) {
            return rollout.pods().stream();
        }
        return snapshot.api().pods().stream()
                .filter(each -> each.pod().workload().equals(workload)
                        && !workload.equals(Workload.NONE)
                        && each.pod().namespace().equals(pod.parsed().namespace()))
                .limit(MAX_REPLICAS)
                .flatMap(each -> ApiPod.of(each.json(), Events.UNREADABLE, snapshot.time()).stream());
    }
}
