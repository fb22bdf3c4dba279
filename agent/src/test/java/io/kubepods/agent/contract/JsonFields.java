package io.kubepods.agent.contract;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import tools.jackson.databind.JsonNode;

/** Offers the fields of a JSON document with their types, such as {@code containers[].memory.limitBytes (number)}. */
public final class JsonFields {
    private final Contract to;
    private final Set<String> maps;
    private final BiPredicate<String, String> isChoice;

    /**
     * @param maps names of objects whose keys are data, such as the names of containers; a key is written as {@code *}
     * @param choices names of fields with a fixed set of values; each value is an entry too
     */
    public JsonFields(Contract to, Set<String> maps, Set<String> choices) {
        this(to, maps, (name, _) -> choices.contains(name));
    }

    /** @param isChoice takes the name and the text of a field */
    JsonFields(Contract to, Set<String> maps, BiPredicate<String, String> isChoice) {
        this.to = to;
        this.maps = maps;
        this.isChoice = isChoice;
    }

    public void read(JsonNode document) {
        read("", document);
    }

    /** @param prefix begins each entry */
    void read(String prefix, JsonNode document) {
        read(prefix, "", document);
    }

    private void read(String path, String name, JsonNode node) {
        if (!path.isEmpty()) {
            to.offer(path + " (" + node.getNodeType().name().toLowerCase(Locale.ROOT) + ")");
        }
        if (node.isArray()) {
            node.forEach(element -> read(path + "[]", name, element));
        } else if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                String key = maps.contains(name) && !path.endsWith("]") ? "*" : field.getKey();
                read(path.isEmpty() ? key : path + "." + key, field.getKey(), field.getValue());
            }
        } else if (node.isString() && isChoice.test(name, node.asString())) {
            to.offer(path + " = " + node.asString());
        }
    }
}
