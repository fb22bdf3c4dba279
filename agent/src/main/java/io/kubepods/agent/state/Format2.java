package io.kubepods.agent.state;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns a state file of format 2 into format 3. */
final class Format2 {
    private Format2() {}

    /** Format 2 has no held values, because scrapes got each termination at once. */
    static void migrate(JsonNode file) {
        for (JsonNode count : file.at("/terminations/counts")) {
            if (count instanceof ObjectNode fields) {
                fields.set("shown", fields.get("count"));
            }
        }
    }
}
