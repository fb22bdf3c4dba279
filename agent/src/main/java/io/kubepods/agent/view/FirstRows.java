package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Request;
import io.kubepods.agent.server.http.Response;
import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.model.Code;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Shortens the node's report: {@code /api/v1/node?sort=trouble&limit=30} has only the first containers, and two headers
 * count the others. An agent that does not understand the parameters sends all containers.
 */
public final class FirstRows {
    public static final String OMITTED = "Kubepods-Omitted";
    public static final String OMITTED_IN_TROUBLE = "Kubepods-Omitted-In-Trouble";

    private FirstRows() {}

    public static String query(ContainerOrder order, int limit) {
        return "?sort=" + Code.of(order).text() + "&limit=" + limit;
    }

    public static Response answer(Request request, NodeReport node, Function<NodeReport, Response> asJson) {
        Optional<ContainerOrder> order = new Code<ContainerOrder>(parameter(request, "sort")).in(ContainerOrder.class);
        int limit = count(parameter(request, "limit"));
        if (order.isEmpty() || limit == 0 || limit >= node.containers().size()) {
            return asJson.apply(node);
        }
        List<ContainerReport> rows = order.get().sort(node.containers());
        long inTrouble =
                rows.stream().skip(limit).filter(row -> row.trouble() > 0).count();
        Response first = asJson.apply(
                new NodeReport(node.time(), node.kernel(), node.memory(), rows.subList(0, limit), node.alerts()));
        Map<String, String> headers = new TreeMap<>(first.headers());
        headers.put(OMITTED, String.valueOf(rows.size() - limit));
        headers.put(OMITTED_IN_TROUBLE, String.valueOf(inTrouble));
        return new Response(first.status(), first.contentType(), headers, first.body());
    }

    /** Parses a number of up to six digits; returns 0 for any other text. */
    public static int count(String text) {
        return text.matches("\\d{1,6}") ? Integer.parseInt(text) : 0;
    }

    private static String parameter(Request request, String name) {
        return String.join(",", request.query().getOrDefault(name, List.of()));
    }
}
