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
    private static final int MAX_MESSAGE_CHARS = 800; // a termination message can have 4,096

    private Api() {}

    /** Returns the field's time, or null. The kubelet's 1970 for a container that never started gives null too. */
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

    /** Returns the object's condition of this type if it has this status, and otherwise a missing node. */
    public static JsonNode condition(JsonNode object, String type, String status) {
        JsonNode condition = find(object.path("status"), "conditions", "type", type);
        return text(condition, "status").equals(status) ? condition : MissingNode.getInstance();
    }

    public static String says(String message) {
        return quote("Kubernetes says", message);
    }

    /** Returns the message as one line without secrets. A long one loses its middle, as logs end with the error. */
    public static String bounded(String message) {
        String line = SafeText.joined(Secrets.hide(message), Integer.MAX_VALUE);
        int half = MAX_MESSAGE_CHARS / 2;
        return line.length() <= MAX_MESSAGE_CHARS
                ? line
                : SafeText.of(line.substring(0, half) + " … " + line.substring(line.length() - half));
    }

    /** Returns the sentence "source: message.", with a {@link #bounded} message; "" for an empty message. */
    public static String quote(String source, String message) {
        String line = bounded(message);
        return line.isEmpty() ? "" : source + ": " + line + (line.endsWith(".") ? "" : ".");
    }

    /** Shrinks the object's managedFields to the names of the managers, and returns the object. */
    public static JsonNode withShortManagedFields(JsonNode object) {
        objects(object.path("metadata"), "managedFields")
                .forEach(entry -> entry.asObject().retain("manager"));
        return object;
    }

    /** Removes the object's managedFields, which take most of its memory, and returns the object. */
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
