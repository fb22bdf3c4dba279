package io.kubepods.plugin.command;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;

import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A strategic merge patch of a workload's template, for fixes and for {@code advise}. */
public final class TemplatePatch {
    private final ObjectNode json = JsonMapper.shared().createObjectNode();
    private final String path;

    /** Creates an empty patch. The path is the JSON pointer to the pod's spec in the workload. */
    public TemplatePatch(String path) {
        this.path = path;
    }

    public ObjectNode json() {
        return json;
    }

    public ObjectNode spec() {
        return json.withObject(path);
    }

    /** Returns the entry with this name in a list such as containers, and adds it if needed. Lists merge by name. */
    public ObjectNode entry(String list, String name) {
        return find(spec(), list, "name", name) instanceof ObjectNode known
                ? known
                : spec().withArrayProperty(list).addObject().put("name", name);
    }

    /** Sets a field with a dotted path, such as {@code resources.limits.cpu}, below the spec or an entry. */
    public static void set(ObjectNode parent, String field, JsonNode value) {
        JsonPointer pointer = JsonPointer.compile("/" + field.replace('.', '/'));
        parent.withObject(pointer.head()).set(pointer.last().getMatchingProperty(), value);
    }
}
