package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.ago;

import io.kubepods.agent.kubernetes.pods.PodEvents;
import io.kubepods.diagnosis.problems.Quote;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An Event (core/v1), which stands for all occurrences of one message.
 *
 * @param name the name of the object that the Event is about. {@code kind} and {@code uid} are that object's too
 * @param container the container that the Event is about; "" for the whole object
 * @param node the node whose kubelet wrote the Event; "" if no kubelet did
 * @param isOfAgent true if one of our agents wrote the Event
 * @param related the namespace and name of a second object, or ""
 */
public record Event(
        String kind,
        String name,
        String uid,
        String container,
        String node,
        boolean isOfAgent,
        boolean isWarning,
        String reason,
        String message,
        String related,
        Instant first,
        Instant last,
        int count) {
    /** After ten different messages with one reason, client-go keeps only the last one, in one Event with this prefix. */
    private static final String COMBINED = "(combined from similar events): ";

    private static final Pattern CONTAINER = Pattern.compile("spec\\.\\w+\\{(.+)}");

    public static Event of(JsonNode json) {
        JsonNode object = json.path("involvedObject");
        JsonNode source = json.path("source");
        JsonNode related = json.path("related");
        Matcher container = CONTAINER.matcher(text(object, "fieldPath"));
        String message = text(json, "message");
        boolean isCombined = message.startsWith(COMBINED);
        // The scheduler uses events.k8s.io, which has eventTime and series instead of the timestamps and count.
        Instant created = Api.time(json.path("metadata"), "creationTimestamp", Instant.EPOCH);
        Instant first = Api.time(json, "firstTimestamp", Api.time(json, "eventTime", created));
        Instant last = Api.time(json.path("series"), "lastObservedTime", Api.time(json, "lastTimestamp", first));
        return new Event(
                text(object, "kind"),
                text(object, "name"),
                text(object, "uid"),
                container.matches() ? container.group(1) : "",
                text(source, "component").equals("kubelet") ? text(source, "host") : "",
                text(source, "component").equals(PodEvents.COMPONENT),
                text(json, "type").equals("Warning"),
                text(json, "reason"),
                isCombined ? message.substring(COMBINED.length()) : message,
                related.has("name") ? text(related, "namespace") + "/" + text(related, "name") : "",
                isCombined ? last : first,
                last,
                Math.max(1, json.at("/series/count").asInt(json.path("count").asInt(1))));
    }

    /** Returns true if the first or the last occurrence is in this span. The times of the others are unknown. */
    public boolean occurred(Instant from, Instant to) {
        return Stream.of(first, last).anyMatch(time -> !time.isBefore(from) && !time.isAfter(to));
    }

    /** Returns a key that is equal for Events that say the same, such as for two containers that lack one image. */
    public String id() {
        return reason + ": " + message;
    }

    public Quote quote(Instant now) {
        String times = count == 1 ? "" : count + " times, last ";
        return new Quote(id(), Api.quote("Event " + reason + " (" + times + ago(last, now) + ")", message));
    }

    public boolean isDisruption() {
        return List.of("Preempted", "Preempting", "Evicted").contains(reason);
    }
}
