package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.Map;

/** Grafana's value mappings, which give a value another text or colour. The first one that matches counts. */
final class Mapping {
    private Mapping() {}

    static Object ofValues(Map<String, Object> resultByValue) {
        return object("type", "value", "options", resultByValue);
    }

    /** The result's text can use the groups of the pattern. */
    static Object ofPattern(String pattern, Object result) {
        return object("type", "regex", "options", object("pattern", pattern, "result", result));
    }

    static Object text(String text) {
        return object("text", text);
    }

    static Object text(String color, String text) {
        return object("text", text, "color", color);
    }
}
