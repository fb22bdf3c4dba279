package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.Map;

/** Grafana's value mappings, which give a value another text or colour. The first one that matches counts. */
final class Mapping {
    private Mapping() {}

    static Object ofValues(Map<String, Object> resultByValue) {
        return object("type", "value", "options", resultByValue);
    }

    /** Returns a mapping for the values that match the pattern. The result's text can use the pattern's groups. */
    static Object ofPattern(String pattern, Object result) {
        return object("type", "regex", "options", object("pattern", pattern, "result", result));
    }

    /** Returns the result of a mapping that shows this text. */
    static Object text(String text) {
        return object("text", text);
    }

    static Object text(String color, String text) {
        return object("text", text, "color", color);
    }
}
