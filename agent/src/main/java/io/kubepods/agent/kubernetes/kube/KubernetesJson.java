package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads objects of the Kubernetes API. Any field may be missing, null or of another type, which all mean the same. */
public final class KubernetesJson {
    private static final Logger log = LoggerFactory.getLogger(KubernetesJson.class);
    private static final int QUOTED_BYTES = 60;

    /** The longest name, number or text, which the parser holds whole. The API server accepts no object above 3 MiB. */
    private static final int MAX_TOKEN_LENGTH = 4 << 20;

    /**
     * The parser's limits, which accept all that the API server does. A pod's managedFields can have names of any
     * length, nested up to 10,000 deep. With Jackson's defaults, one such pod would make the whole list unreadable.
     */
    public static final StreamReadConstraints CONSTRAINTS = StreamReadConstraints.builder()
            .maxNameLength(MAX_TOKEN_LENGTH)
            .maxNumberLength(MAX_TOKEN_LENGTH)
            .maxStringLength(MAX_TOKEN_LENGTH)
            .maxNestingDepth(10_100)
            .build();

    /** Has no table of field names. Each pod brings new names, and the table would keep thousands of them, of any length. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(CONSTRAINTS)
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    /** A filter that keeps everything. It is a class of its own, so that reading pods does not create a mapper. */
    private static final class Whole implements JsonFilter {
        private static final ObjectReader VALUES =
                JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

        @Override
        public JsonNode read(JsonParser parser) {
            return VALUES.readTree(parser);
        }

        @Override
        public JsonFilter field(String name) {
            return this;
        }
    }

    private KubernetesJson() {}

    /** Reads an object, without the items of a list. Throws {@link ApiException} unless it is a complete object. */
    public static ObjectNode read(InputStream response) throws IOException {
        return read(response, (_, _) -> {});
    }

    /** Reads a list, and passes each of its objects, with all fields, to {@code items}. */
    public static ObjectNode read(InputStream response, BiConsumer<JsonNode, String> items) throws IOException {
        return read(response, new Whole(), items);
    }

    /**
     * Reads a list. All pods of a node would take more memory than the whole agent, so each is passed on as soon as it is read.
     *
     * @param filter for the list and for each of its objects
     * @param items gets each object of the list, and the list's kind, which is "" if it follows the items
     * @return the list without its objects
     * @throws ApiException if the response is not a complete JSON object
     */
    public static ObjectNode read(InputStream response, JsonFilter filter, BiConsumer<JsonNode, String> items)
            throws IOException {
        return read(response, in -> parser(new InputStreamReader(in, UTF_8)), filter, items);
    }

    /** Like {@link #read(InputStream, JsonFilter, BiConsumer)}, but with the caller's parser. */
    public static ObjectNode read(
            InputStream response,
            Function<InputStream, JsonParser> parsers,
            JsonFilter filter,
            BiConsumer<JsonNode, String> items)
            throws IOException {
        BufferedInputStream in = new BufferedInputStream(response);
        in.mark(QUOTED_BYTES);
        String start = new String(in.readNBytes(QUOTED_BYTES), UTF_8).strip();
        in.reset();
        if (!start.startsWith("{")) {
            throw malformed(
                    (start.isEmpty() ? "it is empty" : "it starts with " + ErrorMessages.oneLine(start, QUOTED_BYTES))
                            + " (is this the API server, or a proxy or login page?)",
                    null);
        }
        try (JsonParser parser = parsers.apply(in)) {
            parser.nextToken();
            ObjectNode object = readObject(parser, filter, items);
            if (parser.nextToken() != null) {
                throw malformed("something follows its end", null);
            }
            return object;
        } catch (JacksonException e) {
            throw unreadable(e);
        }
    }

    /** Gets the events of a watch. */
    @FunctionalInterface
    public interface EventHandler {
        void handle(JsonNode event) throws IOException;
    }

    /** Reads one object after the other until the response ends. */
    public static void readEvents(InputStream response, JsonFilter filter, EventHandler handler) throws IOException {
        try (JsonParser parser = parser(new InputStreamReader(response, UTF_8))) {
            while (parser.nextToken() != null) {
                if (!parser.isExpectedStartObjectToken()) {
                    throw malformed("an event is not an object", null);
                }
                handler.handle(filter.read(parser));
            }
        } catch (JacksonException e) {
            throw unreadable(e);
        }
    }

    public static JsonParser parser(Reader json) {
        return FACTORY.createParser(ObjectReadContext.empty(), json);
    }

    private static ApiException unreadable(JacksonException e) {
        if (e.getCause() instanceof ApiException incomplete) {
            return incomplete;
        }
        log.debug("Cannot parse a response.", e);
        return malformed(ErrorMessages.of(e), e);
    }

    private static ApiException malformed(String why, @Nullable Throwable e) {
        return new ApiException(Reason.MALFORMED, "the response is not the expected JSON object: " + why, e);
    }

    /** Reads an object after its start. The entries of its field "items" go to {@code items}, and are not kept. */
    public static ObjectNode readObject(JsonParser parser, JsonFilter filter, BiConsumer<JsonNode, String> items) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            JsonFilter fieldFilter = filter.field(field);
            if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
                object.putArray(field);
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.accept(filter.read(parser), text(object, "kind"));
                }
            } else if (fieldFilter == null) {
                parser.skipChildren();
            } else {
                object.set(field, fieldFilter.read(parser));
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

    /** The elements of several fields' lists. */
    public static List<JsonNode> elements(JsonNode object, String... fields) {
        List<JsonNode> all = new ArrayList<>();
        for (String field : fields) {
            for (JsonNode each : object.path(field)) {
                all.add(each);
            }
        }
        return all;
    }

    /** The first object in a field's list that has this value, or a missing node. */
    public static JsonNode find(JsonNode object, String field, String key, String value) {
        for (JsonNode each : object.path(field)) {
            if (each.isObject() && text(each, key).equals(value)) {
                return each;
            }
        }
        return MissingNode.getInstance();
    }

    /** The texts in a field's list. */
    public static List<String> texts(JsonNode object, String field) {
        return object.path(field).valueStream().map(text -> text.asString("")).toList();
    }
}
