package io.kubepods.plugin.check.log;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Kubectl;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Adds an excerpt of a container's log to its problems, and the kubectl command that shows the whole log. */
public final class LogEvidence {
    private LogEvidence() {}

    public static void add(ApiPod pod, List<ContainerLog> logs, List<Problem> problems, Set<String> notChecked) {
        problems.replaceAll(problem -> {
            ContainerLog log = logs.stream()
                    .filter(each -> each.concerns(problem))
                    .findFirst()
                    .orElse(null);
            if (log != null && log.failure().isEmpty()) {
                return log.lines().isEmpty() ? log.addTo(problem) : withCommand(pod, log.addTo(problem));
            }
            if (log != null) {
                notChecked.add("the log of " + log.container() + " (" + log.failure() + ")");
            }
            return withoutLog(pod, problem);
        });
    }

    /** Returns true if the container's policy makes the kubelet copy its log's end into the termination message. */
    public static boolean hasLogInStatus(ApiPod pod, String container) {
        return text(pod.specOf(container), "terminationMessagePolicy").equals("FallbackToLogsOnError");
    }

    /** For a log that was not fetched, adds its copy in the status, if any, and the command to read the log. */
    public static Problem withoutLog(ApiPod pod, Problem problem) {
        String container = String.valueOf(problem.container());
        String id = String.valueOf(problem.containerId());
        JsonNode exit = pod.terminated(id);
        if (exit.isMissingNode() || !problem.has(Trait.IN_LAST_LOG)) { // the kubelet keeps only the last exit's log
            return problem;
        }
        Instant endedAt = Api.time(exit, "finishedAt", pod.now());
        if (hasLogInStatus(pod, container) && !text(exit, "message").isBlank()) {
            return new ContainerLog(container, id, endedAt, LogLine.of(endedAt, text(exit, "message")), "")
                    .addTo(withCommand(pod, problem));
        }
        return withCommand(pod, problem);
    }

    private static Problem withCommand(ApiPod pod, Problem problem) {
        String container = String.valueOf(problem.container());
        JsonNode exit = pod.terminated(String.valueOf(problem.containerId()));
        boolean isPrevious =
                !exit.isMissingNode() && !exit.equals(pod.statusOf(container).at("/state/terminated"));
        return problem.toBuilder()
                .lookup(Kubectl.logs(pod.ref(), container, isPrevious))
                .build();
    }
}
