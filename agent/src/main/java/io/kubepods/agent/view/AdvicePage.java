package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Response;
import io.kubepods.diagnosis.report.AdviceReport;
import java.time.Instant;

/** The page "Recommended resources" for one namespace, or for all if {@code namespace} is "". */
record AdvicePage(AdviceReport advice, String namespace, Instant time) {
    String title() {
        return "Recommended resources" + (namespace.isEmpty() ? "" : " in " + namespace);
    }

    Response render() {
        return Html.render(200, JteAdviceGenerated::render, this);
    }
}
