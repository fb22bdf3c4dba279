package io.kubepods.plugin.objects;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Lists of objects that only a few checks need. A list that was not fetched is unknown, and not just empty. */
public record Inventory(Map<Part, List<JsonNode>> parts) {
    public static final Inventory UNKNOWN = new Inventory(Map.of());

    public enum Part {
        NODES,
        VOLUMES,
        STORAGE_CLASSES,
        /** Some of the pods that have a host port. */
        PORT_HOLDERS,
        /** The metadata of the ConfigMaps that failing pods use. */
        CONFIG_MAPS
    }

    public boolean knows(Part part) {
        return parts.containsKey(part);
    }

    public List<JsonNode> all(Part part) {
        return parts.getOrDefault(part, List.of());
    }
}
