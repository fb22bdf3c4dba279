package io.kubepods.agent.contract;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Offers the fields of a JSON document with their types, such as {@code containers[].memory.limitBytes (number)}. */
public final class JsonFields {
    private final Contract to;
    private final Set<String> maps;
    private final Set<String> choices;

    /**
     * @param maps names of objects whose keys are data, such as the names of containers; a key is written as {@code *}
     * @param choices names of fields with a fixed set of values; each value is an entry too
     */
    public JsonFields(Contract to, Set<String> maps, Set<String> choices) {
        this.to = to;
        this.maps = maps;
        this.choices = choices;
    }

    public void read(JsonNode document) {
        read("", "", document);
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
        } else if (choices.contains(name) && node.isString()) {
            to.offer(path + " = " + node.asString());
        }
    }
}
