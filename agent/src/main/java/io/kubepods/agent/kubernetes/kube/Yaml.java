package io.kubepods.agent.kubernetes.kube;

import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads YAML and JSON as kubectl does (sigs.k8s.io/yaml, which implements YAML 1.1). Only the first document counts, the last of two equal
 * keys wins, and {@code <<} merges mappings.
 */
final class Yaml {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE");

    /** The value of any other key keeps its spelling, so that a namespace may be called "no". */
    private static final Set<String> BOOLEAN_KEYS =
            Set.of("insecure-skip-tls-verify", "disable-compression", "provideClusterInfo");

    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Pattern TABS_AFTER_TEXT = Pattern.compile("(?<=\\S) *\\t[ \\t]*");

    /** Aliases share one result, so a small file cannot expand to a huge tree. */
    private final IdentityHashMap<Node, JsonNode> converted = new IdentityHashMap<>();

    private Yaml() {}

    /** Returns a null node if the text has no content. */
    static JsonNode read(String text) throws IOException {
        try {
            try {
                return firstDocument(text);
            } catch (MarkedYamlEngineException e) {
                if (!e.getProblem().contains("TAB")) {
                    throw e;
                }
                // YAML forbids tabs only as indentation, but SnakeYAML also refuses them between tokens.
                return firstDocument(TABS_AFTER_TEXT.matcher(text).replaceAll(" "));
            }
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            throw new IOException("line " + line + ": " + e.getProblem(), e);
        } catch (RuntimeException | StackOverflowError e) {
            throw new IOException(ErrorMessages.of(e), e);
        }
    }

    private static JsonNode firstDocument(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .setBufferSize(text.length() + 1) // with a small buffer, the time for a long value is quadratic
                .build();
        Iterator<Node> documents =
                new Compose(settings).composeAllFromString(text).iterator();
        return documents.hasNext() ? new Yaml().convert(documents.next(), "") : NODES.nullNode();
    }

    private JsonNode convert(Node node, String key) {
        if (node instanceof ScalarNode scalar) {
            return scalar.isPlain() ? plain(scalar.getValue(), key) : NODES.stringNode(scalar.getValue());
        }
        JsonNode result = converted.get(node);
        if (result == null) {
            result = node instanceof MappingNode mapping ? object(mapping) : array((SequenceNode) node);
            converted.put(node, result);
        }
        return result;
    }

    private static JsonNode plain(String value, String key) {
        if (NULL.contains(value)) {
            return NODES.nullNode();
        }
        boolean mayBeBoolean = BOOLEAN_KEYS.contains(key) || value.equals("true") || value.equals("false");
        if (mayBeBoolean && (TRUE.contains(value) || FALSE.contains(value))) {
            return NODES.booleanNode(TRUE.contains(value));
        }
        return INTEGER.matcher(value).matches() ? NODES.numberNode(Long.parseLong(value)) : NODES.stringNode(value);
    }

    private ArrayNode array(SequenceNode sequence) {
        ArrayNode array = NODES.arrayNode();
        sequence.getValue().forEach(element -> array.add(convert(element, "")));
        return array;
    }

    private ObjectNode object(MappingNode mapping) {
        ObjectNode object = NODES.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
            String key = entry.getKeyNode() instanceof ScalarNode name ? name.getValue() : "";
            JsonNode value = convert(entry.getValueNode(), key);
            if (key.equals("<<")) {
                merge(value, object);
            } else {
                object.set(key, value);
            }
        }
        return object;
    }

    /** The first of several mappings wins. Unlike the specification, go-yaml v2 lets them replace the keys above the merge. */
    private static void merge(JsonNode value, ObjectNode into) {
        List<JsonNode> sources = value.isArray() ? value.valueStream().toList() : List.of(value);
        for (int i = sources.size() - 1; i >= 0; i--) {
            if (!(sources.get(i) instanceof ObjectNode source)) {
                throw new YamlEngineException("the value of << must be a mapping or a list of mappings");
            }
            into.setAll(source);
        }
    }
}
