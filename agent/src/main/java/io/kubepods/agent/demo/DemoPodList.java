package io.kubepods.agent.demo;

import static java.util.stream.Collectors.joining;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodPriority;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.ResourceAmounts;
import io.kubepods.model.kubelet.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the node and its pods as {@code kubectl get} prints them in JSON, with only the fields the agent reads. */
final class DemoPodList {
    /** The kubelet's default threshold for evictions: memory.available below 100Mi. */
    private static final long EVICTION_BYTES = 100L << 20;

    private static final String NODE = """
        {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%s"}, "status": {
         "allocatable": {"cpu": "%2$d", "memory": "%3$d"}, "capacity": {"cpu": "%2$d", "memory": "%4$d"},
         "nodeInfo": {"kubeletVersion": "v1.37.0"}}}\
        """;

    private static final String POD = """
        {"apiVersion": "v1", "kind": "Pod",
         "metadata": {"namespace": "%s", "name": "%s", "uid": "%s", "creationTimestamp": "%s", "annotations": {%s}%s},
         "spec": {"nodeName": "%s", "restartPolicy": "Always", "priority": %d, "priorityClassName": "%s"%s,
          "containers": [%s], "initContainers": [%s]},
         "status": {%s, "qosClass": "%s", "startTime": "%4$s",
          "containerStatuses": [%s], "initContainerStatuses": [%s]}}\
        """;

    private static final String MIRROR = """
        "kubernetes.io/config.hash": "%1$s", "kubernetes.io/config.mirror": "%1$s\"\
        """;

    private static final String OWNER = """
        , "labels": {"app": "%s"%s}, "ownerReferences": [{"kind": "%s", "name": "%s", "controller": true}]\
        """;

    private static final String STATUS = """
        {"name": "%1$s", "image": "registry.example/%1$s:1.4.2", "imageID": "%2$s", \
        "containerID": "containerd://%3$s", "restartCount": %4$d,
         "ready": %5$b, "started": %5$b, "state": {%6$s}, "lastState": {%7$s}}\
        """;

    private static final String DISRUPTED = """
        "phase": "Failed", "reason": "%s", "message": "%s", "conditions": [
         {"type": "DisruptionTarget", "status": "True", "reason": "%s", "message": "%2$s", "lastTransitionTime": "%s"}]\
        """;
    private static final String TERMINATED = """
        "terminated": {"containerID": "containerd://%s", "exitCode": %d, "reason": "%s", "startedAt": "%s",
         "finishedAt": "%s"}\
        """;

    private static final String OVERSIZED_HEAP = """
        , "env": [{"name": "NODE_OPTIONS", "value": "--max-old-space-size=128"}]\
        """;

    /** The containers that get a port. They never catch up, and a port shows that clients wait for them. */
    private static final Set<String> WITH_PORT = Set.of("cart", "quotes");

    private DemoPodList() {}

    static String json(List<DemoPod> pods, Instant createdAt) {
        long allocatableBytes = DemoHost.MEMORY_BYTES - EVICTION_BYTES;
        String node = NODE.formatted(DemoHost.NAME, DemoHost.CPUS, allocatableBytes, DemoHost.MEMORY_BYTES);
        return Stream.concat(Stream.of(node), pods.stream().map(pod -> pod(pod, createdAt)))
                .collect(joining(",\n", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n", "]}\n"));
    }

    private static String pod(DemoPod pod, Instant createdAt) {
        PodPriority priority = pod.spec.priority();
        return POD.formatted(
                pod.demoSpec.namespace(),
                pod.demoSpec.name(),
                pod.uid,
                createdAt.minus(pod.demoSpec.age()),
                pod.configHash == null ? acceptAnnotation(pod) : MIRROR.formatted(pod.configHash),
                pod.configHash == null ? owner(pod.demoSpec.name()) + deletionField(pod) : "",
                DemoHost.NAME,
                priority.value(),
                priority.className(),
                pod.spec.resources() == null ? "" : ", " + resources(pod.spec.resources()),
                joined(pod, /* sidecars= */ false, DemoPodList::container),
                joined(pod, /* sidecars= */ true, DemoPodList::container),
                phase(pod),
                QosClass.of(pod.spec).apiName(),
                joined(pod, /* sidecars= */ false, DemoPodList::status),
                joined(pod, /* sidecars= */ true, DemoPodList::status));
    }

    /** Returns the annotation that accepts io_wait for the database, which is meant to wait for its disk; else "". */
    private static String acceptAnnotation(DemoPod pod) {
        boolean isDatabase = pod.containers.getFirst().spec.workload() == DemoPodSpec.Workload.CACHE;
        return isDatabase ? "\"kubepods-exporter/accept\": \"io_wait\"" : "";
    }

    /** Returns the deletionTimestamp of a stopped pod, or "". The kubelet leaves a pod that it evicts in the API. */
    private static String deletionField(DemoPod pod) {
        DemoPodSpec.Ending ending = pod.disruption();
        return ending == null || ending.disruption().equals("Evicted")
                ? ""
                : ", \"deletionTimestamp\": \"%s\""
                        .formatted(pod.containers.getFirst().run.finishedAt());
    }

    private static String phase(DemoPod pod) {
        DemoPodSpec.Ending ending = pod.disruption();
        if (ending == null) {
            return "\"phase\": \"Running\"";
        }
        boolean isEvicted = ending.disruption().equals("Evicted");
        return DISRUPTED.formatted(
                isEvicted ? "Evicted" : "",
                ending.message(),
                isEvicted ? "TerminationByKubelet" : ending.disruption(),
                pod.containers.getFirst().run.finishedAt());
    }

    /** The controller and labels that belong to a name like cart-7c9d8b6f5d-4xk2p or catalog-db-0. */
    private static String owner(String pod) {
        String controller = pod.substring(0, pod.lastIndexOf('-'));
        boolean isStateful = pod.matches(".*-\\d+");
        String app = isStateful ? controller : controller.substring(0, controller.lastIndexOf('-'));
        String hash =
                isStateful ? "" : ", \"pod-template-hash\": \"%s\"".formatted(controller.substring(app.length() + 1));
        return OWNER.formatted(app, hash, isStateful ? "StatefulSet" : "ReplicaSet", controller);
    }

    /** Returns the JSON of either the sidecars or the other containers, separated by commas. */
    private static String joined(DemoPod pod, boolean sidecars, Function<DemoContainer, String> part) {
        return pod.containers.stream()
                .filter(container -> container.spec.spec().sidecar() == sidecars)
                .map(part)
                .collect(joining(",\n  "));
    }

    private static String container(DemoContainer container) {
        ContainerSpec spec = container.spec.spec();
        return "{\"name\": \"%1$s\", \"image\": \"registry.example/%1$s:1.4.2\", %2$s%3$s%4$s%5$s%6$s}"
                .formatted(
                        spec.name(),
                        resources(spec.resources()),
                        spec.sidecar() ? ", \"restartPolicy\": \"Always\"" : "",
                        container.spec.workload() == DemoPodSpec.Workload.SPIN ? ", \"livenessProbe\": {}" : "",
                        spec.name().equals("webhook") ? OVERSIZED_HEAP : "",
                        WITH_PORT.contains(spec.name()) ? ", \"ports\": [{\"containerPort\": 8080}]" : "");
    }

    private static String resources(Resources resources) {
        return "\"resources\": {\"requests\": {%s}, \"limits\": {%s}}"
                .formatted(quantities(resources.requests()), quantities(resources.limits()));
    }

    private static String quantities(ResourceAmounts amounts) {
        return Stream.of(
                        amounts.hasCpu() ? "\"cpu\": \"" + QuantityText.cpu(amounts) + '"' : "",
                        amounts.hasMemory() ? "\"memory\": \"" + QuantityText.memory(amounts) + '"' : "")
                .filter(quantity -> !quantity.isEmpty())
                .collect(joining(", "));
    }

    private static String status(DemoContainer container) {
        DemoContainer.Run run = container.run;
        DemoContainer.Run previous = container.previousRun;
        return STATUS.formatted(
                container.spec.spec().name(),
                container.imageId,
                run.id(),
                container.restarts,
                run.finishedAt() == null,
                state(run, container.ending),
                previous == null ? "" : state(previous, container.ending));
    }

    private static String state(DemoContainer.Run run, DemoPodSpec.@Nullable Ending ending) {
        int exitCode = ending == null ? 137 : ending.exitCode();
        String reason = ending == null ? "OOMKilled" : reasonOf(exitCode);
        return run.finishedAt() == null
                ? "\"running\": {\"startedAt\": \"%s\"}".formatted(run.startedAt())
                : TERMINATED.formatted(run.id(), exitCode, reason, run.startedAt(), run.finishedAt());
    }

    private static String reasonOf(int exitCode) {
        return switch (exitCode) {
            case 0 -> "Completed";
            case 255 -> "Unknown";
            default -> "Error";
        };
    }
}
