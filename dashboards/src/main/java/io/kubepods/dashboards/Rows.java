package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.KIND;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.NODE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.WORKLOAD;

import java.util.List;

/** What each row of a table stands for. {@link Dashboard#expand} replaces placeholders such as {@code @pod}. */
enum Rows {
    CONTAINERS("@container"),
    PODS("@pod"),
    NODES("@node"),
    WORKLOADS("@workload"),
    WORKLOAD_CONTAINERS("@workload, container");

    private final String identifyingLabels;

    Rows(String identifyingLabels) {
        this.identifyingLabels = identifyingLabels;
    }

    List<Column> nameColumns() {
        return switch (this) {
            case CONTAINERS -> List.of(CLUSTER, NAMESPACE, POD, CONTAINER);
            case PODS -> List.of(CLUSTER, NAMESPACE, POD);
            case NODES -> List.of(CLUSTER, NODE);
            case WORKLOADS -> List.of(CLUSTER, NAMESPACE, KIND, WORKLOAD);
            case WORKLOAD_CONTAINERS -> List.of(CLUSTER, NAMESPACE, KIND, WORKLOAD, CONTAINER);
        };
    }

    /** Returns a query with one value for each row. It drops other labels, so that all columns have the same rows. */
    String maxPerRow(String expression) {
        return "max by (" + identifyingLabels + ") (\n" + expression + ")";
    }
}
