package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.plugin.check.AgentView;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.Related;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Decides which pods of a list are worth keeping, because they may have a problem. For pods that just run, the checks
 * without an agent depend only on the resources. So a harmless result is cached by resources.
 */
final class PodTriage {
    private static final Set<String> USUAL_CONDITIONS =
            Set.of("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled");
    private static final int MAX_CACHED_SPECS = 1_000;

    private final Set<List<JsonNode>> harmlessResources = new HashSet<>();

    boolean mayHaveProblem(JsonNode pod, Instant now) {
        List<JsonNode> resources = justRuns(pod) ? resources(pod.path("spec")) : null;
        if (resources != null && harmlessResources.contains(resources)) {
            return false;
        }
        Diagnosis diagnosis = new PodDiagnosis(pod, Events.UNREADABLE, Related.NONE, AgentView.SILENT, now).diagnosis();
        boolean isKept = text(pod.path("status"), "phase").equals("Pending")
                || !Api.condition(pod, "Ready", "False").isMissingNode()
                || diagnosis.hasFailure()
                || !diagnosis.problems().isEmpty()
                || diagnosis.notes().stream().anyMatch(note -> note.time() != null);
        if (!isKept && resources != null && harmlessResources.size() < MAX_CACHED_SPECS) {
            harmlessResources.add(resources);
        }
        return isKept;
    }

    private static List<JsonNode> resources(JsonNode spec) {
        return Stream.concat(Stream.of(spec), elements(spec, "initContainers", "containers").stream())
                .map(each -> each.path("resources"))
                .toList();
    }

    /** True if the pod runs, is ready, has never restarted, and has nothing unusual, such as a resize or deletion. */
    private static boolean justRuns(JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        JsonNode status = pod.path("status");
        return text(status, "phase").equals("Running")
                && !status.has("resize")
                && !metadata.has("deletionTimestamp")
                && !metadata.path("annotations").has(Pod.ACCEPT)
                && objects(status, "conditions")
                        .allMatch(each -> USUAL_CONDITIONS.contains(text(each, "type"))
                                && text(each, "status").equals("True"))
                && objects(status, "containerStatuses")
                        .allMatch(each -> each.path("state").has("running"))
                && elements(status, "initContainerStatuses", "containerStatuses").stream()
                        .allMatch(each -> each.path("ready").asBoolean(false)
                                && each.path("lastState").isEmpty());
    }
}
