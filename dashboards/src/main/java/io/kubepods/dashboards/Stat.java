package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One number. It has a colour only if it needs attention: green would say that all is fine.
 *
 * @param field Grafana's settings of the value
 */
record Stat(
        String title,
        String description,
        Size size,
        Unit unit,
        EmptyText empty,
        String expression,
        Map<String, Object> field)
        implements Panel {
    static Stat of(String title, Unit unit, String description, String expression) {
        return new Stat(title, description, new Size(8, 3), unit, EmptyText.ESSENTIAL, expression, unit.settings())
                .colors(step("text", null));
    }

    Stat size(int width, int height) {
        return new Stat(title, description, new Size(width, height), unit, empty, expression, field);
    }

    Stat warnFrom(double value) {
        return colors(step("text", null), step("orange", value));
    }

    Stat warnBelow(double value) {
        return colors(step("orange", null), step("text", value));
    }

    Stat ifEmpty(EmptyText text) {
        return new Stat(title, description, size, unit, text, expression, field);
    }

    /** Shows a text for each value. */
    Stat texts(Map<String, Object> byValue) {
        return with("mappings", List.of(object("type", "value", "options", byValue)));
    }

    static Object text(String color, String text) {
        return object("text", text, "color", color);
    }

    private Stat colors(Object... steps) {
        return with("color", object("mode", "thresholds"))
                .with("thresholds", object("mode", "absolute", "steps", List.of(steps)));
    }

    private static Object step(String color, @Nullable Double from) {
        return object("color", color, "value", from);
    }

    private Stat with(String setting, Object value) {
        Map<String, Object> changed = object();
        changed.putAll(field);
        changed.put(setting, value);
        return new Stat(title, description, size, unit, empty, expression, changed);
    }

    @Override
    public List<Query> queries() {
        return List.of(new Query("", expression));
    }

    @Override
    public List<Query> targets() {
        return List.of(new Query("", unit.convert(expression)));
    }

    @Override
    public Map<String, Object> targetSettings() {
        return object("instant", true, "range", false, "format", "time_series");
    }

    @Override
    public Map<String, Object> settings() {
        Map<String, Object> options = object("colorMode", "value", "graphMode", "none", "justifyMode", "center");
        options.put("textMode", "value");
        options.put("text", object("valueSize", 16));
        options.put("reduceOptions", object("calcs", List.of("lastNotNull"), "fields", "", "values", false));
        Object config = object("defaults", with("noValue", empty.text).field, "overrides", List.of());
        return object("type", "stat", "fieldConfig", config, "options", options);
    }
}
