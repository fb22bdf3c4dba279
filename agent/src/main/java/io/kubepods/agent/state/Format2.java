package io.kubepods.agent.state;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns a state file of format 2 into format 3. */
final class Format2 {
    private Format2() {}

    /** Sets "shown", the value that scrapes get, to each count. In format 2, scrapes got each termination at once. */
    static void migrate(JsonNode file) {
        for (JsonNode count : file.at("/terminations/counts")) {
            if (count instanceof ObjectNode fields) {
                fields.set("shown", fields.get("count"));
            }
        }
    }
}
