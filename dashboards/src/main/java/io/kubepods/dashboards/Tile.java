package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One number of a {@link Stat}. It is grey, unless its value shows harm, or proves that there is none.
 *
 * @param name the caption; "" if the panel has only this tile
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

    /** Returns a copy that shows 0 if the query has no result, but only if the agents' series exist. */
    Tile orZero() {
        return new Tile(name, unit, expression + "\nor 0 * group(kubepods_node_info{@})", field);
    }

    Tile colors(String colorBelow, double threshold, String colorFromThreshold) {
        return with("thresholds", thresholds(step(colorBelow, null), step(colorFromThreshold, threshold)));
    }

    Tile color(String color) {
        return with("thresholds", always(color));
    }

    /** Returns a copy that shows texts in place of these values. */
    Tile texts(Map<String, Object> byValue) {
        return with("mappings", List.of(Mapping.ofValues(byValue)));
    }

    /** Returns thresholds that give every value this colour. */
    static Object always(String color) {
        return thresholds(step(color, null));
    }

    private static Object thresholds(Object... steps) {
        return object("mode", "absolute", "steps", List.of(steps));
    }

    private static Object step(String color, @Nullable Double fromValue) {
        return object("color", color, "value", fromValue);
    }

    private Tile with(String setting, Object value) {
        return new Tile(name, unit, expression, GrafanaJson.with(field, setting, value));
    }
}
