package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A node or a PersistentVolumeClaim with its Events, as {@code kubectl describe} shows it. */
public record Described(JsonNode json, Events events) {
    public static final Described UNKNOWN = new Described(MissingNode.getInstance(), Events.UNREADABLE);

    /** Returns a node's condition Ready unless its status is True, and otherwise a missing node. */
    public JsonNode unreadiness() {
        JsonNode ready = find(json.path("status"), "conditions", "type", "Ready");
        return text(ready, "status").equals("True") ? MissingNode.getInstance() : ready;
    }
}
