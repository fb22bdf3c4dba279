package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;
import static io.kubepods.dashboards.GrafanaJson.transformation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A table. Each column of values has its own query, and the first one decides which rows are shown.
 */
record Table(String title, String description, Size size, EmptyText empty, List<Column> columns, Order order)
        implements Panel {

    private static final Size USUAL = new Size(24, 8);

    enum Order {
        HIGHEST_FIRST,
        LOWEST_FIRST,
        /** Rows with the same first value are sorted by the second, highest first. */
        LOWEST_FIRST_THEN_HIGHEST,
        BY_FIRST_COLUMN
    }

    /** A table of all results. */
    static Table of(String title, String description, Column... columns) {
        return new Table(title, description, USUAL, EmptyText.ESSENTIAL, List.of(columns), Order.HIGHEST_FIRST);
    }

    /** A table with a row for each subject. */
    static Table of(Rows rows, String title, String description, Column... values) {
        Stream<Column> columns =
                Stream.concat(rows.names().stream(), Stream.of(values).map(value -> value.of(rows)));
        return of(title, description, columns.toArray(Column[]::new));
    }

    /** A table that shows only labels of the series. */
    static Table ofLabels(String title, String description, String series, Column... labels) {
        String rows = "group by (" + Column.sources(labels) + ") (\n" + series + ")";
        return of(title, description, labels).plus(Column.hidden("Rows", rows)).sorted(Order.BY_FIRST_COLUMN);
    }

    Table plus(Column... more) {
        return new Table(
                title,
                description,
                size,
                empty,
                Stream.concat(columns.stream(), Stream.of(more)).toList(),
                order);
    }

    Table size(int width, int height) {
        return new Table(title, description, new Size(width, height), empty, columns, order);
    }

    Table ifEmpty(EmptyText text) {
        return new Table(title, description, size, text, columns, order);
    }

    Table sorted(Order other) {
        return new Table(title, description, size, empty, columns, other);
    }

    private List<Column> values() {
        return columns.stream().filter(Column::isValue).toList();
    }

    @Override
    public List<Query> queries() {
        return values().stream()
                .map(value -> new Query(value.title(), value.source()))
                .toList();
    }

    @Override
    public List<Query> targets() {
        return values().stream().map(value -> new Query("", value.converted())).toList();
    }

    @Override
    public Map<String, Object> targetSettings() {
        return object("instant", true, "range", false, "format", "table");
    }

    @Override
    public Map<String, Object> settings() {
        List<Object> overrides = columns.stream()
                .filter(column -> !column.isHidden())
                .map(column -> GrafanaJson.override("byName", column.title(), column.field()))
                .toList();
        Object defaults = object("noValue", empty.text, "custom", object("align", "left"));
        Map<String, Object> json = object("type", "table");
        json.put("fieldConfig", object("defaults", defaults, "overrides", overrides));
        json.put("options", object("showHeader", true, "cellHeight", "sm"));
        json.put("transformations", transformations());
        return json;
    }

    private List<Object> transformations() {
        List<Object> steps = new ArrayList<>();
        steps.add(transformation("merge", object()));
        steps.add(transformation("organize", organize()));
        if (values().size() > 1) {
            steps.add(transformation("filterByValue", withTheFirstValue()));
        }
        columns.stream().filter(column -> !column.parts().isEmpty()).forEach(column -> steps.add(join(column)));
        if (columns.stream().anyMatch(Column::isHidden)) {
            steps.add(transformation("organize", withoutHidden()));
        }
        // Also before the order by value, so that equal rows keep their place after a refresh.
        columns.stream()
                .filter(column -> List.of("pod", "workload").contains(column.source()))
                .forEach(name -> steps.add(sortBy(name, false)));
        if (order != Order.BY_FIRST_COLUMN && columns.contains(Column.SEVERITY)) {
            steps.add(sortBy(Column.SEVERITY, false));
        }
        if (order == Order.LOWEST_FIRST_THEN_HIGHEST) {
            steps.add(sortBy(values().get(1), true));
        }
        steps.add(sortBy(
                order == Order.BY_FIRST_COLUMN ? columns.get(0) : values().get(0), order == Order.HIGHEST_FIRST));
        List<Map<String, Object>> texts = columns.stream()
                .filter(Column::needsText)
                .map(column -> object("targetField", column.title(), "destinationType", "string"))
                .toList();
        if (!texts.isEmpty()) {
            steps.add(transformation("convertFieldType", object("conversions", texts)));
        }
        return steps;
    }

    /** Grafana orders the fields by their names before it renames them. */
    private Object organize() {
        Map<String, Object> places = object();
        Map<String, Object> titles = object();
        Map<String, Object> hidden = object("Time", true, "instance", true);
        for (Column column : columns) {
            for (String field : fieldsOf(column)) {
                hidden.remove(field);
                places.put(field, columns.indexOf(column));
                titles.put(field, column.title());
            }
        }
        return organize(hidden, places, titles);
    }

    private static Object join(Column column) {
        List<String> parts = column.parts().stream().map(Column::title).toList();
        Object reduce = object("reducer", "allValues", "include", parts);
        return transformation("calculateField", object("mode", "reduceRow", "alias", column.title(), "reduce", reduce));
    }

    /** It orders the columns again, because Grafana puts a joined one last. */
    private Object withoutHidden() {
        Map<String, Object> hidden = object();
        Map<String, Object> places = object();
        for (Column column : columns) {
            if (column.isHidden()) {
                hidden.put(column.title(), true);
            } else {
                places.put(column.title(), places.size());
            }
        }
        return organize(hidden, places, object());
    }

    private static Object organize(Object hidden, Object places, Object titles) {
        return object("excludeByName", hidden, "indexByName", places, "renameByName", titles);
    }

    /** The names that Grafana may give the column. It leaves out the query's letter if there is no other query. */
    private List<String> fieldsOf(Column column) {
        if (!column.isValue()) {
            return List.of(column.source());
        }
        int index = values().indexOf(column);
        String name = "Value #" + GrafanaJson.refId(index);
        return index == 0 ? List.of("Value", name) : List.of(name);
    }

    private Object withTheFirstValue() {
        Object filter = object("fieldName", values().get(0).title(), "config", transformation("isNotNull", object()));
        return object("type", "include", "match", "any", "filters", List.of(filter));
    }

    private static Object sortBy(Column column, boolean isDescending) {
        return transformation("sortBy", object("sort", List.of(object("field", column.title(), "desc", isDescending))));
    }
}
