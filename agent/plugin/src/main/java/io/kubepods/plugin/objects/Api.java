package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.text.SafeText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads times, conditions and messages of Kubernetes objects. */
public final class Api {
    /** Characters of a quoted message. A termination message can have 4,096. */
    private static final int MAX_MESSAGE = 800;

    private Api() {}

    /** Returns null if the field has no time. The kubelet writes 1970 for a container that never started. */
    public static @Nullable Instant time(JsonNode object, String field) {
        try {
            Instant time = OffsetDateTime.parse(text(object, field)).toInstant();
            return time.getEpochSecond() > 0 ? time : null;
        } catch (DateTimeException _) {
            return null;
        }
    }

    public static Instant time(JsonNode object, String field, Instant otherwise) {
        return Objects.requireNonNullElse(time(object, field), otherwise);
    }

    /** Returns a missing node unless the condition has this status. */
    public static JsonNode condition(JsonNode object, String type, String status) {
        JsonNode condition = find(object.path("status"), "conditions", "type", type);
        return text(condition, "status").equals(status) ? condition : MissingNode.getInstance();
    }

    public static String says(String message) {
        return quote("Kubernetes says", message);
    }

    /** Returns one line without secrets. A long message loses its middle, because a log ends with the error. */
    public static String bounded(String message) {
        String line = SafeText.joined(Secrets.hide(message), Integer.MAX_VALUE);
        int half = MAX_MESSAGE / 2;
        return line.length() <= MAX_MESSAGE
                ? line
                : SafeText.of(line.substring(0, half) + " … " + line.substring(line.length() - half));
    }

    /** Returns a sentence, or "" without a message. */
    public static String quote(String source, String message) {
        String line = bounded(message);
        return line.isEmpty() ? "" : source + ": " + line + (line.endsWith(".") ? "" : ".");
    }

    /** Keeps only the names of those who have written the object. */
    public static JsonNode withShortManagedFields(JsonNode object) {
        objects(object.path("metadata"), "managedFields")
                .forEach(entry -> entry.asObject().retain("manager"));
        return object;
    }

    /** Removes the field that takes most of an object's memory. */
    public static JsonNode withoutManagedFields(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        return object;
    }

    public static String name(JsonNode object) {
        return text(object.path("metadata"), "name");
    }

    public static String namespace(JsonNode object) {
        return text(object.path("metadata"), "namespace");
    }
}
