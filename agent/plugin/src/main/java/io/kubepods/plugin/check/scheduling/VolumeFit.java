package io.kubepods.plugin.check.scheduling;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Requirement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Says why the nearest PersistentVolume does not fit a claim (FindMatchingVolume in component-helpers, 1.34). */
record VolumeFit(JsonNode claim) {
    /** Returns a sentence on the volume with the fewest differences; empty if a volume fits, or none comes close. */
    Optional<String> nearest(List<JsonNode> volumes) {
        return volumes.stream()
                .min(Comparator.comparingInt(
                                (JsonNode each) -> differences(each).size())
                        .thenComparing(this::isTaken))
                .filter(volume ->
                        !differences(volume).isEmpty() && differences(volume).size() <= (isTaken(volume) ? 1 : 2))
                .map(volume -> "The nearest volume, " + Api.name(volume) + ", "
                        + String.join(", and ", differences(volume)) + ".");
    }

    private boolean isTaken(JsonNode volume) {
        JsonNode holder = volume.at("/spec/claimRef");
        return !holder.isMissingNode()
                && !(text(holder, "name").equals(Api.name(claim))
                        && text(holder, "namespace").equals(Api.namespace(claim)));
    }

    private List<String> differences(JsonNode volume) {
        JsonNode asked = claim.path("spec");
        JsonNode spec = volume.path("spec");
        List<String> found = new ArrayList<>();
        if (text(volume.path("status"), "phase").equals("Released")) {
            found.add("is Released, and still has the claimRef of a deleted claim");
        } else if (isTaken(volume)) {
            found.add("is bound to the claim " + text(spec.path("claimRef"), "name"));
        }
        for (String field : List.of("storageClassName", "volumeMode")) {
            if (!text(spec, field).equals(text(asked, field))) {
                found.add("has the " + field + " \"" + text(spec, field) + "\" instead of \"" + text(asked, field)
                        + "\"");
            }
        }
        JsonNode size = asked.at("/resources/requests/storage");
        if (QuantityReader.bytes(spec.at("/capacity/storage")) < QuantityReader.bytes(size)) {
            found.add("has only " + text(spec.path("capacity"), "storage") + " of the requested " + size.asString(""));
        }
        texts(asked, "accessModes").stream()
                .filter(mode -> !texts(spec, "accessModes").contains(mode))
                .forEach(mode -> found.add("lacks the access mode " + mode));
        Requirement.ofSelector(asked.path("selector")).stream()
                .filter(each -> !each.isMetBy(volume.at("/metadata/labels")))
                .forEach(each -> found.add("does not match the selector " + each));
        return found;
    }
}
