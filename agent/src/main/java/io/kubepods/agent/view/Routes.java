package io.kubepods.agent.view;

import io.kubepods.agent.http.Request;
import io.kubepods.agent.http.Response;
import io.kubepods.agent.http.Route;
import io.kubepods.oom.OomIncident;
import io.kubepods.sampler.NodeSampler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The pages and the JSON API. */
public final class Routes {
    /** The paths outside {@code /api/}. */
    public static final Set<String> PAGES = Set.of("/", "/pod", "/node.css", "/node.js", "/icon.svg");

    private final NodeSampler sampler;
    private final String nodeName;
    private final String version;
    private final String metricsPath;

    public Routes(NodeSampler sampler, String nodeName, String version, String metricsPath) {
        this.sampler = sampler;
        this.nodeName = nodeName;
        this.version = version;
        this.metricsPath = metricsPath;
    }

    public Map<String, Route> byPath() {
        return Map.ofEntries(
                Map.entry("/api/v1/node", request -> NodeJson.of(NodeJson.json(sampler))),
                Map.entry("/api/v1/oom", request -> OomApi.of(sampler.ooms())),
                Map.entry("/api/v1/explain", this::explain),
                Map.entry("/api/v1/advice", request -> NodeJson.of(advice())),
                Map.entry("/", this::page),
                Map.entry("/pod", this::pod),
                Map.entry("/node.css", asset("node.css", "text/css")),
                Map.entry("/node.js", asset("node.js", "text/javascript")),
                Map.entry("/icon.svg", asset("icon.svg", "image/svg+xml")));
    }

    private ObjectNode advice() {
        return sampler.sample(model -> AdviceApi.json(model, sampler.ooms(), sampler::pod));
    }

    /** {@code ?view=advice} shows recommended requests and limits. */
    private Response page(Request request) {
        return request.query().getOrDefault("view", List.of()).contains("advice")
                ? AdvicePage.of(advice())
                : NodePage.of(NodeJson.json(sampler), sampler.ooms(), request, nodeName, version, metricsPath);
    }

    private Response explain(Request request) {
        return sampler.sampleConnectionsToo(model -> ExplainApi.answer(model, sampler.ooms(), request));
    }

    /** {@code ?name=shop/order-api}. */
    private Response pod(Request request) {
        String name = String.join("", request.query().getOrDefault("name", List.of()));
        if (name.isEmpty()) {
            return Response.text(400, "Add the name of a pod: /pod?name=shop/order-api");
        }
        return sampler.sampleConnectionsToo(model -> {
            List<OomIncident> ooms = sampler.ooms();
            return PodPage.of(NodeJson.json(model, sampler), ooms, name, ExplainApi.explain(model, ooms, name));
        });
    }

    private static Route asset(String name, String contentType) {
        return Route.immediate(request -> NodePage.asset(name, contentType));
    }
}
