package io.kubepods.agent.view;

import io.kubepods.Diagnosed;
import io.kubepods.agent.server.http.Request;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.server.http.Route;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reports and pages as a client gets them. */
final class Rendered {
    private Rendered() {}

    static ObjectNode json(Record report) {
        return (ObjectNode) JsonMapper.shared().readTree(ReportJson.indented(report));
    }

    static <T extends Record> T readBack(T report, Class<T> type) {
        return ReportJson.read(ReportJson.indented(report), type);
    }

    /** Without the line breaks between tags. */
    static String html(Response page) throws IOException {
        return body(page).replaceAll(">\\s*\\n\\s*<", "><");
    }

    static String body(Response response) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    static Response get(NodeSampler sampler, String path, Map<String, List<String>> query) throws Exception {
        Route route = new Routes(Diagnosed.of(sampler), "", "1.0", "/metrics")
                .byPath()
                .get(path);
        return Objects.requireNonNull(route).answer(new Request(path, query, ""));
    }
}
