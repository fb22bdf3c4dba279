package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.pods.PodReader;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Workload;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A pod as the API server knows it.
 *
 * @param node "" until it is scheduled
 * @param controller its direct owner, such as a ReplicaSet
 * @param status one word, as in {@code kubectl get pods}
 * @param message Kubernetes' words about that status, or ""
 * @param verticalAutoscaler the VerticalPodAutoscaler that has set its resources, or ""
 */
public record ClusterPod(
        String namespace,
        String pod,
        String uid,
        String created,
        String node,
        Workload workload,
        Workload controller,
        PodSpec spec,
        String status,
        String message,
        String verticalAutoscaler)
        implements PodName {
    private static final Pattern VPA_UPDATE = Pattern.compile("Pod resources updated by ([\\w.-]{1,253}):");

    /** Parses a pod. The status is a reason from its status, PodScheduled or a waiting container; or else its phase. */
    static Optional<ClusterPod> of(JsonNode json) {
        JsonNode owner = find(json.path("metadata"), "ownerReferences", "controller", "true");
        JsonNode status = json.path("status");
        Stream<JsonNode> waiting = Stream.concat(
                        objects(status, "initContainerStatuses"), objects(status, "containerStatuses"))
                .map(each -> each.at("/state/waiting"));
        JsonNode scheduled = find(status, "conditions", "type", "PodScheduled");
        JsonNode withReason = Stream.concat(Stream.of(status, scheduled), waiting)
                .filter(each -> !text(each, "reason").isEmpty())
                .findFirst()
                .orElse(status);
        return PodReader.read(json, Set.of())
                .map(pod -> new ClusterPod(
                        pod.namespace(),
                        pod.name(),
                        pod.apiUid(),
                        text(json.path("metadata"), "creationTimestamp"),
                        text(json.path("spec"), "nodeName"),
                        pod.workload(),
                        new Workload(text(owner, "kind"), text(owner, "name")),
                        pod.info().spec(),
                        withReason.path("reason").asString(text(status, "phase")),
                        (text(withReason, "message") + describeFailedExits(pod)).strip(),
                        verticalAutoscaler(json)));
    }

    private static String verticalAutoscaler(JsonNode pod) {
        Matcher update = VPA_UPDATE.matcher(text(pod.at("/metadata/annotations"), "vpaUpdates"));
        return update.lookingAt() ? update.group(1) : "";
    }

    private static String describeFailedExits(Pod pod) {
        return pod.containers().values().stream()
                .flatMap(each -> Stream.ofNullable(each.exit())
                        .filter(exit -> exit.code() != 0)
                        .map(exit -> " Container " + each.name() + " ended with " + exit.reason() + " (exit code "
                                + exit.code() + ", restarts: " + each.restarts() + ")."))
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    public static Set<String> nodes(Collection<ClusterPod> pods) {
        return pods.stream()
                .map(ClusterPod::node)
                .filter(node -> !node.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
