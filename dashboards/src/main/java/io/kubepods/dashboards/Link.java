package io.kubepods.dashboards;

/** A link from a table's cell or a graph's line. The arguments of its factories are Grafana's expressions for the clicked values. */
record Link(String title, String url) {
    private static final String CHOICES = "?${datasource:queryparam}&${cluster:queryparam}&${__url_time_range}";

    static final Link POD_OF_LINE = toPod("__field.labels.namespace", "__field.labels.pod");

    static Link toPod(String namespace, String pod) {
        return new Link("The pod's dashboard", inNamespace(namespace) + "&var-pod=${" + pod + "}");
    }

    static Link toWorkload(String namespace, String workload) {
        return new Link(
                "All replicas",
                inNamespace(namespace) + "&var-workload=${" + workload + ":percentencode}&var-pod=$__all");
    }

    static Link toNode(String node) {
        return new Link("The node's dashboard", "/d/kubepods-node" + CHOICES + "&var-node=${" + node + "}");
    }

    private static String inNamespace(String namespace) {
        return "/d/kubepods-pod" + CHOICES + "&var-namespace=${" + namespace + "}";
    }

    Object json() {
        return GrafanaJson.object("title", title, "url", url);
    }
}
