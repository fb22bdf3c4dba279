package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Instant;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One version of a workload's template: a ReplicaSet or a ControllerRevision.
 *
 * @param number as in {@code kubectl rollout history}
 */
public record Revision(long number, String name, JsonNode template, Instant created) {
    public static Revision of(JsonNode json) {
        JsonNode metadata = json.path("metadata");
        JsonNode number = json.has("revision")
                ? json.path("revision")
                : metadata.path("annotations").path("deployment.kubernetes.io/revision");
        return new Revision(
                number.asLong(0),
                text(metadata, "name"),
                json.at(json.has("data") ? "/data/spec/template" : "/spec/template"),
                Api.time(metadata, "creationTimestamp", Instant.EPOCH));
    }

    /** Returns true for a pod of this revision. A StatefulSet's label has the whole name, and others have its end. */
    boolean includes(ApiPod pod) {
        JsonNode labels = pod.json().at("/metadata/labels");
        return Stream.of("controller-revision-hash", "pod-template-hash")
                .map(label -> text(labels, label))
                .anyMatch(hash -> name.equals(hash) || name.endsWith("-" + hash));
    }

    @Override
    public String toString() {
        return "revision " + number;
    }
}
