package io.kubepods.agent.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kube.ApiException.Reason;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads objects of the Kubernetes API. Any field may be missing, null or of another type, which all mean the same. */
public final class KubernetesJson {
    private static final Logger log = LoggerFactory.getLogger(KubernetesJson.class);
    private static final int SHOWN = 60;

    /** Reads one value from the middle of a document. */
    private static final ObjectReader VALUES =
            JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private KubernetesJson() {}

    /** @throws ApiException if the response is not a complete JSON object */
    public static ObjectNode read(InputStream response) throws IOException {
        return read(response, (item, kind) -> {});
    }

    /**
     * Reads a list. All pods of a node would take more memory than the whole agent, so each is passed on as soon as it is read.
     *
     * @param items gets each object of the list, and the list's kind, which is "" if it comes later
     * @return the list without its objects
     * @throws ApiException if the response is not a complete JSON object
     */
    public static ObjectNode read(InputStream response, BiConsumer<JsonNode, String> items) throws IOException {
        BufferedInputStream in = new BufferedInputStream(response);
        in.mark(SHOWN);
        String start = new String(in.readNBytes(SHOWN), UTF_8).strip();
        in.reset();
        if (!start.startsWith("{")) {
            throw malformed(
                    (start.isEmpty() ? "it is empty" : "it starts with " + ErrorMessages.oneLine(start, SHOWN))
                            + " (is this the API server, or a proxy or login page?)",
                    null);
        }
        try (JsonParser parser = VALUES.createParser(in)) {
            parser.nextToken();
            ObjectNode object = readObject(parser, items);
            if (parser.nextToken() != null) {
                throw malformed("something follows its end", null); // perhaps an event, which must not get lost
            }
            return object;
        } catch (JacksonException e) {
            if (e.getCause() instanceof ApiException incomplete) {
                throw incomplete;
            }
            log.debug("Cannot parse a response.", e);
            throw malformed(ErrorMessages.of(e), e);
        }
    }

    private static ApiException malformed(String why, @Nullable Throwable e) {
        return new ApiException(Reason.MALFORMED, "the response is not the expected JSON object: " + why, e);
    }

    /** Like {@link #read(InputStream, BiConsumer)}, after the start of the object. The result has an empty list of items if there was one. */
    public static ObjectNode readObject(JsonParser parser, BiConsumer<JsonNode, String> items) {
        ObjectNode object = VALUES.createObjectNode();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
                object.putArray(field);
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.accept(VALUES.readTree(parser), text(object, "kind"));
                }
            } else {
                object.set(field, VALUES.readTree(parser));
            }
        }
        return object;
    }

    /** The text of a field, or "". */
    public static String text(JsonNode object, String field) {
        return object.path(field).asString("");
    }

    /** The objects in a field's list. */
    public static Stream<JsonNode> objects(JsonNode object, String field) {
        return object.path(field).valueStream().filter(JsonNode::isObject);
    }

    /** The first object in a field's list that has this value, or a missing node. */
    public static JsonNode find(JsonNode object, String field, String key, String value) {
        return objects(object, field)
                .filter(each -> text(each, key).equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The texts in a field's list. */
    public static List<String> texts(JsonNode object, String field) {
        return object.path(field).valueStream().map(text -> text.asString("")).toList();
    }
}
