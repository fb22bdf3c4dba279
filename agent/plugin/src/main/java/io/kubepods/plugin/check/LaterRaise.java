package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Corrects an OOM kill whose memory limit has been raised since. An agent sees raises in pods, not in templates. */
final class LaterRaise {
    private LaterRaise() {}

    /** Adds a later raise to an OOM kill. For a deleted pod (null), the kill then becomes a note. */
    static Problem addTo(Problem problem, PodReport report, @Nullable ApiPod pod, List<Controller> owners) {
        String container = problem.container();
        if (container == null || !isKillAtOwnLimit(problem, report)) {
            return problem;
        }
        return report.history().stream()
                .filter(run -> run.containerId().equals(problem.containerId()))
                .flatMap(run -> Stream.ofNullable(run.limitBytes()))
                .findFirst()
                .flatMap(hitBytes -> pod == null
                        ? raiseInTemplate(owners, container, hitBytes)
                        : raiseInPod(pod, container, hitBytes))
                .map(raise -> problem.toBuilder()
                        .severity(pod == null ? 0 : problem.severity())
                        .evidence(raise)
                        .fix("Nothing, unless the kill repeats.")
                        .build())
                .orElse(problem);
    }

    private static boolean isKillAtOwnLimit(Problem problem, PodReport report) {
        return problem.id().equals(OomKilled.ID)
                && !problem.cause().is(Cause.Kind.FAILED_RESIZE)
                && report.terminations().stream()
                        .filter(end -> end.time().equals(problem.time()))
                        .flatMap(end -> Stream.ofNullable(end.oomCause()))
                        .anyMatch(cause -> cause.is(OomCause.CONTAINER_LIMIT));
    }

    /** Describes a higher limit of the pod. The status comes first, because a pending resize has not changed it. */
    private static Optional<String> raiseInPod(ApiPod pod, String container, long hitBytes) {
        JsonNode status = pod.statusOf(container);
        return limitAbove(status.has("resources") ? status : pod.specOf(container), hitBytes)
                .map(limit -> "Its limits.memory is " + limit + " now.");
    }

    private static Optional<String> raiseInTemplate(List<Controller> owners, String container, long hitBytes) {
        for (Controller owner : owners) {
            List<JsonNode> containers = elements(owner.template(), "initContainers", "containers");
            Optional<String> limit = limitAbove(ApiPod.named(containers, container), hitBytes);
            if (limit.isPresent()) {
                return Optional.of("The template of " + owner + " has a higher limits.memory: " + limit.get() + ".");
            }
        }
        return Optional.empty();
    }

    /** Returns the memory limit if it is at least 64Ki higher. The kernel rounds down to pages of up to 64Ki. */
    private static Optional<String> limitAbove(JsonNode container, long bytes) {
        long limit = Difference.amount(container, "limits", Problem.MEMORY);
        return limit - bytes >= 64 << 10 ? Optional.of(QuantityText.bytes(limit)) : Optional.empty();
    }
}
