package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Values over time.
 *
 * @param links where a line leads. Lines with links are pods or workloads, and their legend is a table with the worst first
 */
record Graph(
        String title,
        String description,
        Size size,
        Shape shape,
        Unit unit,
        EmptyText empty,
        List<Line> lines,
        List<Link> links)
        implements Panel {

    /** By default, Grafana asks for one point for each pixel. It rounds the end of the range down to that step, which hides the last minutes. */
    private static final int POINTS = 3_000;

    enum Shape {
        /** Lines with dots, without which a short spike in a week is invisible. */
        LINES,

        /** Lines with few points, for a total of many series that changes slowly. */
        TREND,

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
        return new Graph(
                title, description, new Size(12, 8), Shape.LINES, unit, EmptyText.ESSENTIAL, List.of(lines), List.of());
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

    /** The highest value of a gauge since the previous point. Without it, a long time range loses spikes. */
    static String peak(String series) {
        return "max_over_time(" + series + "[$__rate_interval])";
    }

    Graph size(int width, int height) {
        return new Graph(title, description, new Size(width, height), shape, unit, empty, lines, links);
    }

    Graph as(Shape other) {
        return new Graph(title, description, size, other, unit, empty, lines, links);
    }

    Graph ifEmpty(EmptyText text) {
        return new Graph(title, description, size, shape, unit, text, lines, links);
    }

    Graph ranking(Link... targets) {
        return new Graph(title, description, size, shape, unit, empty, lines, List.of(targets));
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
        if (shape != Shape.TREND) {
            json.put("maxDataPoints", POINTS);
        }
        json.put("fieldConfig", object("defaults", defaults(), "overrides", overrides()));
        json.put("options", object("legend", legend(), "tooltip", object("mode", "multi", "sort", "desc")));
        return json;
    }

    private Object legend() {
        if (links.isEmpty()) {
            return object("displayMode", "list", "placement", "bottom", "showLegend", true, "calcs", List.of());
        }
        Map<String, Object> table = object("displayMode", "table", "placement", "right", "showLegend", true);
        table.put("calcs", shape == Shape.BARS ? List.of("sum") : List.of("last", "max"));
        table.put("sortBy", shape == Shape.BARS ? "Total" : "Last");
        table.put("sortDesc", true);
        return table;
    }

    private Object defaults() {
        Map<String, Object> custom = object("drawStyle", shape == Shape.BARS ? "bars" : "line");
        custom.put("lineWidth", shape == Shape.BARS ? 1 : 2);
        custom.put("fillOpacity", shape == Shape.BARS ? 50 : 0);
        custom.put("showPoints", shape == Shape.LINES ? "always" : "never");
        custom.put("pointSize", 3);
        custom.put("spanNulls", false);
        custom.put("stacking", object("mode", shape == Shape.BARS ? "normal" : "none", "group", "A"));
        custom.put("axisSoftMax", unit.leastAxis);
        Map<String, Object> defaults = unit.settings();
        if (shape != Shape.BARS) {
            defaults.remove("decimals"); // the steps of an axis may be smaller
        }
        defaults.putAll(object("min", 0, "noValue", empty.text, "color", object("mode", "palette-classic")));
        defaults.put("links", links.stream().map(Link::json).toList());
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
        return object(
                "color", fixed(color), "custom.lineWidth", 1, "custom.lineStyle", dashes, "custom.showPoints", "never");
    }

    private static Object fixed(String color) {
        return object("mode", "fixed", "fixedColor", color);
    }
}
