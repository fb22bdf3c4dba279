package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reports a pod that cannot complete, because some main containers still run after others have succeeded. That is only
 * a note while the running containers are busy, because they may be workers too.
 */
final class KeptRunning implements PodCheck {
    static final Kind KEPT_RUNNING = new Kind(
            "kept_running",
            Check.Scope.POD,
            "Some containers have finished, but others still run and keep the pod from completing. It is only a note until the running containers have been idle for a minute.",
            "Move the sidecar to `initContainers`, with `restartPolicy: Always`.");

    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    @Override
    public List<Kind> kinds() {
        return List.of(KEPT_RUNNING);
    }

    @Override
    public Stream<Problem> run(KnownPod known) {
        ApiPod pod = known.api();
        List<JsonNode> statuses = elements(pod.status(), "containerStatuses");
        List<String> done = names(statuses, each -> pod.parsed().hasSucceeded(text(each, "name")));
        List<String> running = names(statuses, each -> each.path("state").has("running"));
        Instant lastExitAt = pod.parsed().lastExit().orElse(pod.now());
        if (!known.shouldRunOnNode()
                || text(pod.spec(), "restartPolicy").equals("Always")
                || done.isEmpty()
                || running.isEmpty()) {
            return Stream.empty();
        }
        boolean isStuck =
                pod.isOlder(lastExitAt, STUCK_AFTER) && running.stream().allMatch(known.activity()::isIdle);
        String names = HumanUnits.listed(running);
        return Stream.of(KEPT_RUNNING
                .problem(
                        isStuck ? 40 : 0,
                        "cannot complete while " + names + (running.size() == 1 ? " still runs" : " still run"))
                .evidence(HumanUnits.listed(done) + " completed " + HumanUnits.ago(lastExitAt, pod.now()) + ".")
                .evidence(isStuck ? "The rest of the pod has been idle for a minute." : "")
                .suspicion(isStuck ? "What still runs is a sidecar, which never ends by itself." : null)
                .fix(
                        "Move the sidecar to initContainers, with restartPolicy: Always. The kubelet then stops it when the work is done.")
                .build());
    }

    private static List<String> names(List<JsonNode> statuses, Predicate<JsonNode> which) {
        return statuses.stream().filter(which).map(each -> text(each, "name")).toList();
    }
}
