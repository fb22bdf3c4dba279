package io.kubepods.plugin.answers;

import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Decides whether a new pod may fail only because something deployed with it, such as its database, is not ready. */
final class Dependencies {
    /** The time for a new workload's dependencies, which may be outside its namespace, or come from an operator. */
    private static final Duration INSTALLATION = Duration.ofMinutes(5);

    /** The time for the endpoints of a Service to reach all nodes. */
    private static final Duration ROUTING = Duration.ofSeconds(10);

    private static final Duration DEPLOYED_TOGETHER = Duration.ofMinutes(3);
    private static final Duration START_WITHOUT_PROBE = Duration.ofMinutes(2);

    private final Rollout rollout;
    private final List<ApiPod> ofOtherWorkloads;

    Dependencies(Snapshot snapshot) {
        rollout = snapshot.rollout();
        Workload own =
                new Workload(rollout.workload().kind(), rollout.workload().name());
        ofOtherWorkloads = snapshot.api().pods().stream()
                .filter(each -> !each.pod().workload().equals(own))
                .flatMap(each -> ApiPod.of(each.json(), Events.UNREADABLE, snapshot.time()).stream())
                .toList();
    }

    /** True if the workload has only its first revision, and the pod is less than five minutes old. */
    boolean isBeingInstalled(ApiPod pod) {
        return rollout.revisions().stream().allMatch(each -> each.number() == 1)
                && !pod.isOlder(pod.created(), INSTALLATION);
    }

    /** True if this crash proves nothing, because the container may have started before a dependency was usable. */
    boolean mayExplain(ApiPod pod, JsonNode exit) {
        Instant startedAt = Api.time(exit, "startedAt", pod.now());
        return isBeingInstalled(pod)
                || ofOtherWorkloads.stream()
                        .filter(other -> Duration.between(other.created(), pod.created())
                                        .abs()
                                        .compareTo(DEPLOYED_TOGETHER)
                                < 0)
                        .filter(other -> !other.isDeleted() && (other.isReady() || other.restarts() < 2))
                        .filter(other -> !other.parsed().workload().kind().equals("CronJob"))
                        .anyMatch(other -> usableSince(other).plus(ROUTING).isAfter(startedAt));
    }

    /** Returns since when other pods can rely on this one. A Job, such as a migration, must have ended. */
    private static Instant usableSince(ApiPod pod) {
        if (pod.hasEnded()) {
            return pod.parsed().lastExit().orElse(pod.created());
        }
        if (pod.parsed().workload().kind().equals("Job")) {
            return pod.now();
        }
        return pod.spec().findValue("readinessProbe") == null
                ? pod.readySince().plus(START_WITHOUT_PROBE)
                : pod.readySince();
    }
}
