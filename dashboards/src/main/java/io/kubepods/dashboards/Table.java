package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table. It shows its columns in the given order, and is sorted by the first one that has values.
 *
 * @param empty the text if there are no rows
 * @param choice null if each column has a query of its own. The first value then decides which rows are shown
 */
record Table(
        String title,
        String description,
        Size size,
        String empty,
        List<Column> columns,
        Order order,
        @Nullable Choice choice)
        implements Panel {
    private static final int MAX_ROWS = 30;
    private static final Size USUAL = new Size(24, 8);

    /** The label that names the column of a value. */
    private static final String COLUMN = "column";

    enum Order {
        HIGHEST_FIRST,
        LOWEST_FIRST,
        /** By the name of the pod or workload. */
        BY_NAME
    }

    /** @param expression has a series for each row that is shown */
    record Choice(Rows rows, String expression) {}

    /** A table of all results. */
    static Table of(String title, String description, Column... columns) {
        return new Table(title, description, USUAL, "No data", List.of(columns), Order.HIGHEST_FIRST, null);
    }

    /** A table with a row for each subject. */
    static Table of(Rows rows, String title, String description, Column... values) {
        Stream<Column> columns =
                Stream.concat(rows.names().stream(), Stream.of(values).map(value -> value.of(rows)));
        return of(title, description, columns.toArray(Column[]::new));
    }

    /**
     * The subjects with the highest first value.
     *
     * @param condition for that value, such as "> 0.05". It keeps healthy subjects out of a list of problems
     */
    static Table highest(Rows rows, String condition, String title, String description, Column... values) {
        return of(rows, title, description, values).top(rows, rows.each(values[0].source()) + " " + condition);
    }

    /** The subjects with the lowest first value. */
    static Table lowest(Rows rows, String title, String description, Column... values) {
        String lowest = "bottomk(" + MAX_ROWS + ", " + rows.each(values[0].source()) + ")";
        return of(rows, title, description, values).only(rows, lowest).sorted(Order.LOWEST_FIRST);
    }

    /** Keeps the subjects with the highest rank. */
    Table top(Rows rows, String rank) {
        return only(rows, "topk(" + MAX_ROWS + ", " + rank + ")");
    }

    private Table only(Rows rows, String expression) {
        return new Table(title, description, size, empty, columns, order, new Choice(rows, expression));
    }

    Table size(int width, int height) {
        return new Table(title, description, new Size(width, height), empty, columns, order, choice);
    }

    Table ifEmpty(String text) {
        return new Table(title, description, size, text, columns, order, choice);
    }

    Table sorted(Order other) {
        return new Table(title, description, size, empty, columns, other, choice);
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

    /** A choice of rows needs one query for the whole table. Each of several queries could choose other rows among equal ones. */
    @Override
    public List<Query> targets() {
        if (choice == null) {
            return values().stream()
                    .map(value -> new Query("", value.converted()))
                    .toList();
        }
        String cells = values().stream()
                .map(value -> withLabel(value.converted(), COLUMN, value.title()))
                .collect(Collectors.joining(" or "));
        return List.of(new Query("", choice.rows.only(cells, choice.expression)));
    }

    static String withLabel(String expression, String label, String value) {
        return "label_replace(%s, \"%s\", \"%s\", \"\", \"\")".formatted(expression, label, value);
    }

    @Override
    public Map<String, Object> targetSettings() {
        return object("instant", true, "range", false, "format", choice == null ? "table" : "time_series");
    }

    @Override
    public Map<String, Object> settings() {
        List<Object> overrides = columns.stream()
                .filter(column -> !column.isHidden())
                .map(column -> GrafanaJson.override("byName", column.title(), column.field()))
                .toList();
        Object defaults = object("noValue", empty, "custom", object("align", "left"));
        Map<String, Object> json = object("type", "table");
        json.put("fieldConfig", object("defaults", defaults, "overrides", overrides));
        json.put(
                "options",
                object("showHeader", true, "cellHeight", columns.stream().anyMatch(Column::isWrapped) ? "lg" : "sm"));
        json.put("transformations", transformations());
        return json;
    }

    private List<Object> transformations() {
        List<Object> steps = new ArrayList<>();
        if (choice != null) {
            steps.add(step("labelsToFields", object("mode", "columns", "valueLabel", COLUMN)));
        }
        steps.add(step("merge", object()));
        steps.add(step("organize", organize()));
        if (choice == null && values().size() > 1) {
            steps.add(step("filterByValue", withTheFirstValue()));
        }
        // Also before the order by value, so that equal rows keep their place after a refresh.
        Stream.of(Column.POD, Column.WORKLOAD)
                .filter(columns::contains)
                .forEach(name -> steps.add(sortBy(name, false)));
        if (order != Order.BY_NAME) {
            steps.add(sortBy(values().get(0), order == Order.HIGHEST_FIRST));
        }
        List<Map<String, Object>> quantities = columns.stream()
                .filter(Column::isQuantity)
                .map(column -> object("targetField", column.title(), "destinationType", "string"))
                .toList();
        if (!quantities.isEmpty()) {
            steps.add(step("convertFieldType", object("conversions", quantities)));
        }
        return steps;
    }

    /** Grafana orders the fields by their names before it renames them. */
    private Object organize() {
        Map<String, Object> places = object();
        Map<String, Object> titles = object();
        Map<String, Object> hidden = object("Time", true, "instance", true);
        if (columns.contains(Column.WORKLOAD)) {
            hidden.put(Column.KIND.source(), true);
        }
        for (Column column : columns) {
            for (String field : fieldsOf(column)) {
                if (column.isHidden()) {
                    hidden.put(field, true);
                } else {
                    hidden.remove(field);
                    places.put(field, columns.indexOf(column));
                    titles.put(field, column.title());
                }
            }
        }
        return object("excludeByName", hidden, "indexByName", places, "renameByName", titles);
    }

    /** The names that Grafana may give the column. It leaves out the query's letter if no other query has a result. */
    private List<String> fieldsOf(Column column) {
        if (!column.isValue()) {
            return List.of(column.source());
        }
        if (choice != null) {
            return List.of(column.title());
        }
        int index = values().indexOf(column);
        String name = "Value #" + GrafanaJson.refId(index);
        return index == 0 ? List.of("Value", name) : List.of(name);
    }

    private Object withTheFirstValue() {
        Object filter = object("fieldName", values().get(0).title(), "config", step("isNotNull", object()));
        return object("type", "include", "match", "any", "filters", List.of(filter));
    }

    private static Object sortBy(Column column, boolean isDescending) {
        return step("sortBy", object("sort", List.of(object("field", column.title(), "desc", isDescending))));
    }

    private static Object step(String id, Object options) {
        return object("id", id, "options", options);
    }
}
