package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.KIND;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.NODE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.WORKLOAD;

import java.util.List;

/** The subject of a table's rows: the labels that identify it, and the columns that name it. */
enum Rows {
    CONTAINERS("@container"),
    PODS("@pod"),
    NODES("@node"),
    WORKLOADS("@workload"),
    WORKLOAD_CONTAINERS("@workload, container");

    private final String labels;

    Rows(String labels) {
        this.labels = labels;
    }

    List<Column> names() {
        return switch (this) {
            case CONTAINERS -> List.of(CLUSTER, NAMESPACE, POD, CONTAINER);
            case PODS -> List.of(CLUSTER, NAMESPACE, POD);
            case NODES -> List.of(CLUSTER, NODE);
            case WORKLOADS -> List.of(CLUSTER, NAMESPACE, KIND, WORKLOAD);
            case WORKLOAD_CONTAINERS -> List.of(CLUSTER, NAMESPACE, KIND, WORKLOAD, CONTAINER);
        };
    }

    /** One value for each subject. Other labels are dropped, so that all columns have the same rows. */
    String each(String expression) {
        return "max by (" + labels + ") (\n" + expression + ")";
    }
}
