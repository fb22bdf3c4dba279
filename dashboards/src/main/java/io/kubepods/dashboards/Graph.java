package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Values over time. */
record Graph(String title, String description, Size size, Shape shape, Unit unit, String empty, List<Line> lines)
        implements Panel {
    enum Shape {
        LINES,

        /** Counts of events between two points. */
        BARS
    }

    /** Limits and requests look the same in all graphs. */
    enum Role {
        VALUE,
        LIMIT,
        REQUEST
    }

    record Line(String legend, String expression, Role role) {}

    static Graph of(String title, Unit unit, String description, Line... lines) {
        return new Graph(title, description, new Size(12, 8), Shape.LINES, unit, EmptyText.ESSENTIAL, List.of(lines));
    }

    static Line line(String legend, String expression) {
        return new Line(legend, expression, Role.VALUE);
    }

    static Line limit(String legend, String expression) {
        return new Line(legend, expression, Role.LIMIT);
    }

    static Line request(String legend, String expression) {
        return new Line(legend, expression, Role.REQUEST);
    }

    Graph size(int width, int height) {
        return new Graph(title, description, new Size(width, height), shape, unit, empty, lines);
    }

    Graph as(Shape other) {
        return new Graph(title, description, size, other, unit, empty, lines);
    }

    Graph ifEmpty(String text) {
        return new Graph(title, description, size, shape, unit, text, lines);
    }

    @Override
    public List<Query> queries() {
        return lines.stream()
                .map(line -> new Query(line.legend, line.expression))
                .toList();
    }

    @Override
    public List<Query> targets() {
        return lines.stream()
                .map(line -> new Query(line.legend, unit.convert(line.expression)))
                .toList();
    }

    @Override
    public Map<String, Object> targetSettings() {
        return object("instant", false, "range", true, "format", "time_series");
    }

    @Override
    public Map<String, Object> settings() {
        Map<String, Object> json = object("type", "timeseries");
        if (shape == Shape.BARS) {
            json.put("interval", "1m");
        }
        json.put("fieldConfig", object("defaults", defaults(), "overrides", overrides()));
        Object legend = object("displayMode", "list", "placement", "bottom", "showLegend", true, "calcs", List.of());
        json.put("options", object("legend", legend, "tooltip", object("mode", "multi", "sort", "desc")));
        return json;
    }

    private Object defaults() {
        Map<String, Object> custom = object("drawStyle", shape == Shape.BARS ? "bars" : "line");
        custom.put("lineWidth", shape == Shape.LINES ? 2 : 1);
        custom.put("fillOpacity", shape == Shape.LINES ? 0 : 50);
        custom.put("showPoints", "never");
        custom.put("spanNulls", false);
        custom.put("stacking", object("mode", shape == Shape.LINES ? "none" : "normal", "group", "A"));
        custom.put("axisSoftMax", unit.leastAxis);
        Map<String, Object> defaults = unit.settings();
        if (shape != Shape.BARS) {
            defaults.remove("decimals"); // the steps of an axis may be smaller
        }
        defaults.putAll(object("min", 0, "noValue", empty, "color", object("mode", "palette-classic")));
        defaults.put("custom", custom);
        return defaults;
    }

    private List<Object> overrides() {
        List<Object> overrides = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Map<String, Object> style = style(lines.get(i).role);
            if (!style.isEmpty()) {
                overrides.add(GrafanaJson.override("byFrameRefID", GrafanaJson.refId(i), style));
            }
        }
        return overrides;
    }

    private static Map<String, Object> style(Role role) {
        return switch (role) {
            case VALUE -> object();
            case LIMIT -> dashed("red", 10);
            case REQUEST -> dashed("gray", 4);
        };
    }

    private static Map<String, Object> dashed(String color, int length) {
        Object dashes = object("fill", "dash", "dash", List.of(length, length));
        return object("color", fixed(color), "custom.lineWidth", 1, "custom.lineStyle", dashes);
    }

    private static Object fixed(String color) {
        return object("mode", "fixed", "fixedColor", color);
    }
}
