package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.agent.kubernetes.pods.PodReader;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A pod as the API server has it at the time {@code now}. An instance is one run of one of its containers.
 *
 * @param parsed the pod as an agent reads it
 * @param events this pod's Events, without those that our agents wrote, and without those of earlier pods of its name
 */
public record ApiPod(JsonNode json, Pod parsed, Events events, Instant now) {
    public static Optional<ApiPod> of(JsonNode json, Events events, Instant now) {
        // The kubelet's Events about a static pod have its hash, not the uid of its mirror.
        return PodReader.read(json, Set.of())
                .map(pod -> new ApiPod(
                        json,
                        pod,
                        events.where(each -> !each.isOfAgent()
                                && (each.uid().equals(pod.uid()) || each.uid().equals(pod.apiUid()))),
                        now));
    }

    public ObjectRef ref() {
        return ObjectRef.pod(parsed.namespace(), parsed.name());
    }

    public JsonNode spec() {
        return json.path("spec");
    }

    public JsonNode status() {
        return json.path("status");
    }

    public String node() {
        return text(spec(), "nodeName");
    }

    public boolean hasEnded() {
        return parsed.info().hasEnded();
    }

    public boolean isDeleted() {
        return parsed.lifecycle().isDeleted();
    }

    /** Returns when the deletion was requested. The deletionTimestamp is the end of the grace period. */
    public Instant deletedAt() {
        JsonNode metadata = json.path("metadata");
        return Api.time(metadata, "deletionTimestamp", now)
                .minusSeconds(metadata.path("deletionGracePeriodSeconds").asInt(0));
    }

    public Instant created() {
        return Api.time(json.path("metadata"), "creationTimestamp", now);
    }

    public List<JsonNode> statuses() {
        return elements(status(), "initContainerStatuses", "containerStatuses");
    }

    public JsonNode statusOf(String container) {
        return named(statuses(), container);
    }

    public JsonNode specOf(String container) {
        return named(elements(spec(), "initContainers", "containers"), container);
    }

    /** Returns the field {@code terminated} of the instance with this id, or a missing node. */
    public JsonNode terminated(String containerId) {
        return statuses().stream()
                .flatMap(each -> Stream.of(each.at("/state/terminated"), each.at("/lastState/terminated")))
                .filter(each -> text(each, "containerID").endsWith("://" + containerId))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns the duration from this time until now, as text. */
    public String since(Instant time) {
        return duration(Duration.between(time, now));
    }

    /** Returns true if at least {@code age} has passed since {@code time}. */
    public boolean isOlder(Instant time, Duration age) {
        return !time.plus(age).isAfter(now);
    }

    public static JsonNode named(List<JsonNode> containers, String name) {
        return containers.stream()
                .filter(each -> text(each, "name").equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    public boolean isReady() {
        return !Api.condition(json, "Ready", "True").isMissingNode();
    }

    /** Returns when the pod became ready; now if it is not ready. */
    public Instant readySince() {
        return Api.time(Api.condition(json, "Ready", "True"), "lastTransitionTime", now);
    }

    /** Returns when the container's running instance started; now if none runs. */
    public Instant runningSince(String container) {
        return Api.time(statusOf(container).at("/state/running"), "startedAt", now);
    }

    public int restarts() {
        return statuses().stream()
                .mapToInt(each -> each.path("restartCount").asInt(0))
                .sum();
    }

    /** Returns the names of the pod's PersistentVolumeClaims. An ephemeral volume's claim is named after the pod. */
    public List<String> claims() {
        return objects(spec(), "volumes")
                .map(volume -> volume.has("ephemeral")
                        ? parsed.name() + "-" + text(volume, "name")
                        : text(volume.path("persistentVolumeClaim"), "claimName"))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the newest field {@code terminated} of a container's status, or a missing node. */
    public static JsonNode lastExit(JsonNode status) {
        return status.at(status.path("state").has("terminated") ? "/state/terminated" : "/lastState/terminated");
    }

    /** Returns how long the container's last terminated instance ran; zero if that is unknown. */
    public static Duration lastRun(JsonNode status) {
        JsonNode exit = lastExit(status);
        Instant finishedAt = Api.time(exit, "finishedAt", Instant.EPOCH);
        return Duration.between(Api.time(exit, "startedAt", finishedAt), finishedAt);
    }

    public List<Integer> hostPorts() {
        return spec().findValues("hostPort").stream().map(port -> port.asInt(0)).toList();
    }

    /** Returns the names of the pod's ConfigMaps, without the one that Kubernetes adds to every pod. */
    public List<String> configMaps() {
        return Stream.of("configMap", "configMapRef", "configMapKeyRef")
                .flatMap(field -> spec().findValues(field).stream())
                .map(each -> text(each, "name"))
                .filter(name -> !name.equals("kube-root-ca.crt"))
                .distinct()
                .toList();
    }

    /** Returns the message of the condition PodScheduled=False, also that of a scheduling gate; otherwise "". */
    public String refusal() {
        return text(Api.condition(json, "PodScheduled", "False"), "message");
    }
}
