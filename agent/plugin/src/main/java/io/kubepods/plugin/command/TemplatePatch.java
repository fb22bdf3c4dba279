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

    /** @param path of the pod's spec in the workload, as a JSON pointer */
    public TemplatePatch(String path) {
        this.path = path;
    }

    public ObjectNode json() {
        return json;
    }

    public ObjectNode spec() {
        return json.withObject(path);
    }

    /** Returns the entry of a list such as containers or volumes, which Kubernetes merges by name. */
    public ObjectNode entry(String list, String name) {
        return find(spec(), list, "name", name) instanceof ObjectNode known
                ? known
                : spec().withArrayProperty(list).addObject().put("name", name);
    }

    /** @param field below the spec or an entry, such as {@code resources.limits.cpu} */
    public static void set(ObjectNode parent, String field, JsonNode value) {
        JsonPointer pointer = JsonPointer.compile("/" + field.replace('.', '/'));
        parent.withObject(pointer.head()).set(pointer.last().getMatchingProperty(), value);
    }
}
