package io.kubepods.lab.replay;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.plugin.objects.Api;
import tools.jackson.databind.JsonNode;

/** A new version of an object, or its last one. */
record Change(JsonNode object, boolean isDeletion) {
    String kind() {
        return object.path("kind").asString();
    }

    String path() {
        return new ObjectRef(kind(), Api.namespace(object), Api.name(object)).path();
    }

    /** The agent watches only these. The lab has one node. */
    boolean isOfScheduledPod() {
        return kind().equals("Pod") && object.path("spec").has("nodeName");
    }
}
