package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Parses one page of a list. It skips the details of managedFields, which are a large part of a pod. */
final class ListReader implements JsonFilter {
    /** Unlike the agent, a short command can afford a table of field names. The parser then works on bytes. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(KubernetesJson.CONSTRAINTS)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** No field that the plugin reads is this deep. */
    private static final int MAX_DEPTH = 50;

    private ListReader() {}

    /** Passes each item of the page to the consumer. Returns the token of the next page, or "" after the last. */
    static String readPage(InputStream body, Consumer<JsonNode> items) throws IOException {
        return text(
                KubernetesJson.read(
                                body,
                                in -> FACTORY.createParser(ObjectReadContext.empty(), in),
                                new ListReader(),
                                (item, _) -> items.accept(item))
                        .path("metadata"),
                "continue");
    }

    @Override
    public JsonFilter field(String name) {
        return this;
    }

    @Override
    public JsonNode read(JsonParser parser) {
        return value(parser, MAX_DEPTH);
    }

    /** Reads the current value. Whatever is more than {@code levels} deep becomes null. */
    private static JsonNode value(JsonParser parser, int levels) {
        if (levels == 0) {
            parser.skipChildren();
            return NODES.nullNode();
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, levels);
            case START_ARRAY -> array(parser, levels);
            case VALUE_STRING -> NODES.stringNode(parser.getString());
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.INT
                        ? NODES.numberNode(parser.getIntValue())
                        : NODES.numberNode(parser.getLongValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    /** Reads an object. Of fieldsV1 it keeps only the keys, which say whether a ConfigMap's data was edited. */
    private static JsonNode object(JsonParser parser, int levels) {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            object.set(name, value(parser, name.equals("fieldsV1") ? Math.min(1, levels - 1) : levels - 1));
        }
        return object;
    }

    private static JsonNode array(JsonParser parser, int levels) {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(parser, levels - 1));
        }
        return array;
    }
}
