package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One number of a {@link Stat}. It is grey, unless its value shows harm, or proves that there is none.
 *
 * @param name "" if it is the only one of its panel
 * @param field Grafana's settings of the value
 */
record Tile(String name, Unit unit, String expression, Map<String, Object> field) {
    // White text can be read on these, in both of Grafana's themes.
    static final String GREY = "#4A4F5A";
    static final String GREEN = "#2B5E32";
    static final String ORANGE = "#C75B00";
    static final String RED = "dark-red";

    static Tile of(String name, Unit unit, String expression) {
        return new Tile(name, unit, expression, unit.settings());
    }

    /** Shows 0 without a result, but only if the agents' series are there. */
    Tile orZero() {
        return new Tile(name, unit, expression + "\nor 0 * group(kubepods_node_info{@})", field);
    }

    Tile colors(String below, double threshold, String from) {
        return with("thresholds", thresholds(step(below, null), step(from, threshold)));
    }

    Tile color(String color) {
        return with("thresholds", always(color));
    }

    /** Shows a text for each value. */
    Tile texts(Map<String, Object> byValue) {
        return with("mappings", List.of(Mapping.ofValues(byValue)));
    }

    static Object always(String color) {
        return thresholds(step(color, null));
    }

    private static Object thresholds(Object... steps) {
        return object("mode", "absolute", "steps", List.of(steps));
    }

    private static Object step(String color, @Nullable Double from) {
        return object("color", color, "value", from);
    }

    private Tile with(String setting, Object value) {
        return new Tile(name, unit, expression, GrafanaJson.with(field, setting, value));
    }
}
