package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table: a label, or the values of a query. Every column has a width, because Grafana would give all the same.
 *
 * @param source the name of the label, or the query
 * @param unit null for a label
 * @param field Grafana's settings of the column
 */
record Column(String title, String source, @Nullable Unit unit, Map<String, Object> field) {
    /** Pixels for 45 characters of a pod's or a node's name. */
    private static final int NAME = 390;

    private static final String CHOICES = "${datasource:queryparam}&${cluster:queryparam}&${__url_time_range}";

    /** Shown only if the series have this label. */
    static final Column CLUSTER = label("Cluster", "cluster", 95);

    static final Column NAMESPACE = label("Namespace", "namespace", 130);
    static final Column KIND = label("Kind", "workload_kind", 110);
    static final Column WORKLOAD = label("Workload", "workload", 240)
            .link(
                    "All replicas",
                    "/d/kubepods-pod?" + CHOICES
                            + "&var-namespace=${__data.fields.namespace}&var-workload=${__value.raw:percentencode}&var-pod=$__all");
    static final Column CONTAINER = label("Container", "container", 130);
    static final Column POD = label("Pod", "pod", NAME)
            .link(
                    "The pod's dashboard",
                    "/d/kubepods-pod?" + CHOICES + "&var-namespace=${__data.fields.namespace}&var-pod=${__value.raw}");
    static final Column NODE = label("Node", "instance", NAME)
            .link("The node's dashboard", "/d/kubepods-node?" + CHOICES + "&var-node=${__value.raw}");

    private static final String NONE = "–";

    static Column label(String title, String label, int pixels) {
        return new Column(title, label, null, object("custom.width", pixels, "noValue", NONE));
    }

    static Column value(String title, Unit unit, String expression) {
        Object width = Math.max(105, 9 * title.length() + 20);
        Map<String, Object> field = object("custom.width", width, "custom.align", "right", "noValue", NONE);
        String suffix = unit.quantitySuffix();
        if (suffix.isEmpty()) {
            field.putAll(unit.settings());
        } else {
            // Grafana puts a space before every unit. So the table turns the number into text, and this adds the
            // suffix.
            field.put("mappings", List.of(replace("^(-?\\d+)$", "$1" + suffix), replace("^.*$", NONE)));
        }
        return new Column(title, expression, unit, field);
    }

    /** The query of a table that shows only labels. */
    static Column hidden(String title, String expression) {
        return new Column(title, expression, Unit.NUMBER, object());
    }

    /** A mapping that replaces text. */
    private static Object replace(String pattern, String text) {
        return object("type", "regex", "options", object("pattern", pattern, "result", object("text", text)));
    }

    /** The names of these labels, separated by commas. */
    static String sources(Column... labels) {
        return Stream.of(labels).map(Column::source).collect(Collectors.joining(", "));
    }

    /** Lets it share the rest of the table's width with other such columns. */
    Column growingFrom(int pixels) {
        Column growing = with("custom.minWidth", pixels);
        growing.field.remove("custom.width");
        return growing;
    }

    boolean isHidden() {
        return field.isEmpty();
    }

    boolean isValue() {
        return unit != null;
    }

    boolean isQuantity() {
        return unit != null && !unit.quantitySuffix().isEmpty();
    }

    String converted() {
        return unit == null ? source : unit.convert(source);
    }

    Column of(Rows rows) {
        return new Column(title, rows.each(source), unit, field);
    }

    Column link(String name, String url) {
        return with("links", List.of(object("title", name, "url", url)));
    }

    Column yesOrNo() {
        Object yes = object("text", "yes");
        Object no = object("text", "no");
        return with("mappings", List.of(object("type", "value", "options", object("1", yes, "0", no))));
    }

    private Column with(String setting, Object value) {
        Map<String, Object> changed = object();
        changed.putAll(field);
        changed.put(setting, value);
        return new Column(title, source, unit, changed);
    }
}
