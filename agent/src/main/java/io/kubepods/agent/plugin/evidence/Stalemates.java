package io.kubepods.agent.plugin.evidence;

import static io.kubepods.agent.kube.KubernetesJson.elements;
import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.history.Series;
import io.kubepods.history.Timeline;
import io.kubepods.report.PodReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds pods that wait for something that Kubernetes will not do by itself. */
final class Stalemates {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** A container below this waits rather than works. */
    static final double IDLE_CORES = 0.01;

    private Stalemates() {}

    /** A pod that runs to completion waits for all its main containers. If the last ones are busy, they may be workers too. */
    static Optional<Problem> keptRunning(ApiPod pod, Predicate<String> isIdle) {
        List<JsonNode> statuses = elements(pod.status(), "containerStatuses");
        List<String> done = names(statuses, each -> pod.parsed().hasSucceeded(text(each, "name")));
        List<String> running = names(statuses, each -> each.path("state").has("running"));
        Instant last = pod.parsed().lastExit().orElse(pod.now());
        if (text(pod.spec(), "restartPolicy").equals("Always") || done.isEmpty() || running.isEmpty()) {
            return Optional.empty();
        }
        boolean isStuck = pod.isOlder(last, LONG) && running.stream().allMatch(isIdle);
        String names = HumanUnits.listed(running);
        return Optional.of(PluginKind.KEPT_RUNNING
                .problem(
                        isStuck ? 40 : 0,
                        "cannot complete while " + names + (running.size() == 1 ? " still runs" : " still run"))
                .evidence(HumanUnits.listed(done) + " completed " + HumanUnits.ago(last, pod.now()) + ".")
                .evidence(isStuck ? "The rest of the pod has been idle for a minute." : "")
                .suspicion(isStuck ? "What still runs is a sidecar, which never ends by itself." : null)
                .fix(
                        "Make a sidecar an init container with restartPolicy: Always. The kubelet then stops it when the work is done.")
                .build());
    }

    private static List<String> names(List<JsonNode> statuses, Predicate<JsonNode> which) {
        return statuses.stream().filter(which).map(each -> text(each, "name")).toList();
    }

    static @Nullable Double coresOfLastMinute(String container, PodReport report) {
        Series cpu = report.history().stream()
                .filter(each -> each.container().equals(container))
                .map(Timeline::millicores)
                .findFirst()
                .orElse(null);
        if (cpu == null || cpu.size() == 0) {
            return null;
        }
        return IntStream.range(0, cpu.size())
                .filter(i -> cpu.secondsAgo()[i] < LONG.toSeconds())
                .mapToDouble(i -> cpu.values()[i] / 1_000.0)
                .average()
                .orElse(0);
    }

    /** With OrderedReady, the controller updates nothing while a pod is not ready (kubernetes#67250). */
    static void addOutdatedReplica(ApiPod pod, Controller owner, List<Problem> problems) {
        JsonNode spec = owner.json().path("spec");
        JsonNode labels = pod.json().at("/metadata/labels");
        String revision = text(owner.json().path("status"), "updateRevision");
        boolean isKept = owner.kind().equals("StatefulSet")
                && owner.owns(pod.json())
                && !text(spec, "podManagementPolicy").equals("Parallel")
                && !revision.isEmpty()
                && !revision.equals(text(labels, "controller-revision-hash"))
                && labels.path("apps.kubernetes.io/pod-index").asInt(0)
                        >= spec.at("/updateStrategy/rollingUpdate/partition").asInt(0)
                && !Api.condition(pod.json(), "Ready", "False").isMissingNode()
                && !pod.isDeleted();
        if (!isKept) {
            return;
        }
        String delete = "If the new template fixes this, delete the pod: kubectl delete pod -n "
                + pod.parsed().namespace() + " " + pod.parsed().name();
        problems.stream()
                .filter(each -> !each.isNote())
                .max(Comparator.comparingInt(Problem::severity))
                .ifPresent(worst -> problems.set(
                        problems.indexOf(worst),
                        worst.toBuilder()
                                .evidence("The pod is of an older template. " + owner
                                        + " does not replace a pod that is not ready.")
                                .fix(worst.fix() + " " + delete)
                                .build()));
    }
}
