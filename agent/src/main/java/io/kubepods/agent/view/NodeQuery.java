package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Request;
import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.diagnosis.report.ContainerReport;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The order and the filter of the node's page: {@code ?sort=…&namespace=…&find=…&all=1}. */
record NodeQuery(ContainerOrder order, String namespace, String find, boolean isAll) {
    static NodeQuery of(Request request) {
        ContainerOrder order = Stream.of(ContainerOrder.values())
                .filter(each -> each.name().equalsIgnoreCase(firstValue(request, "sort")))
                .findFirst()
                .orElse(ContainerOrder.TROUBLE);
        return new NodeQuery(
                order,
                firstValue(request, "namespace").strip(),
                firstValue(request, "find"),
                !firstValue(request, "all").isEmpty());
    }

    /** Returns the first value of a parameter, or "". */
    private static String firstValue(Request request, String name) {
        List<String> all = request.query().getOrDefault(name, List.of());
        return all.isEmpty() ? "" : all.getFirst();
    }

    List<ContainerReport> select(List<ContainerReport> rows) {
        return order.sort(rows).stream()
                .filter(row -> matches(row.namespace(), row.path()))
                .toList();
    }

    /** Returns true if the namespace passes the filter, and the name has each word of the search, in any case. */
    boolean matches(@Nullable String ownNamespace, String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return (namespace.isEmpty() || namespace.equals(ownNamespace))
                && Stream.of(find.toLowerCase(Locale.ROOT).split("\\s+", -1)).allMatch(lower::contains);
    }

    /** A link that keeps the filter. */
    String link(ContainerOrder by, boolean all) {
        return "?sort=" + label(by) + parameter("namespace", namespace) + parameter("find", find)
                + (all ? "&all=1" : "");
    }

    /** Returns the link to the recommended resources, which keeps the namespace. */
    String adviceLink() {
        return "?view=advice" + parameter("namespace", namespace);
    }

    /** Returns the link to the list of one namespace; "" for all. */
    static String link(String namespace) {
        return namespace.isEmpty() ? "" : "?namespace=" + Html.urlEncoded(namespace);
    }

    static String label(ContainerOrder order) {
        return order.name().toLowerCase(Locale.ROOT);
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + Html.urlEncoded(value);
    }
}
