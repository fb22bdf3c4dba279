package io.kubepods.plugin.check.start;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Inventory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** Suspects a ConfigMap that was edited in the hour before a pod began to fail. Its managedFields have the time. */
public final class EditedConfigMaps {
    private static final Duration MAX_TIME_TO_FAILURE = Duration.ofHours(1);

    private EditedConfigMaps() {}

    public static Problem addTo(Problem problem, ApiPod pod, Inventory inventory) {
        if (problem.isNote()
                || problem.hasSuspicion()
                || !problem.edits().isEmpty()
                || problem.cause().object() != null
                || !(problem.has(Trait.IN_LAST_LOG) || problem.id().equals(NotReady.ID))) {
            return problem;
        }
        Instant unreadyAt = Api.time(
                Api.condition(pod.json(), "Ready", "False"),
                "lastTransitionTime",
                Objects.requireNonNullElse(problem.time(), pod.now()));
        Instant failedAt = pod.events()
                .withReason("BackOff")
                .newest()
                .map(Event::first)
                .filter(unreadyAt::isAfter)
                .orElse(unreadyAt);
        for (JsonNode configMap : inventory.all(Inventory.Part.CONFIG_MAPS)) {
            Instant editedAt = editedAt(configMap.path("metadata"));
            if (Api.namespace(configMap).equals(pod.parsed().namespace())
                    && pod.configMaps().contains(Api.name(configMap))
                    && !editedAt.isAfter(failedAt)
                    && editedAt.plus(MAX_TIME_TO_FAILURE).isAfter(failedAt)) {
                return problem.toBuilder()
                        .suspicion("Its ConfigMap " + Api.name(configMap) + " was edited "
                                + HumanUnits.duration(Duration.between(editedAt, failedAt)) + " before the failures.")
                        .build();
            }
        }
        return problem;
    }

    /** Returns when the ConfigMap's data was last edited; 1970 if it has not changed since its creation. */
    private static Instant editedAt(JsonNode metadata) {
        Instant created = Api.time(metadata, "creationTimestamp", Instant.EPOCH);
        return objects(metadata, "managedFields")
                .filter(each -> each.path("fieldsV1").has("f:data"))
                .map(each -> Api.time(each, "time", created))
                .filter(created.plusSeconds(1)::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }
}
