package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Response;
import io.kubepods.report.AdviceReport;
import java.time.Instant;

/** The page "Recommended resources". */
record AdvicePage(AdviceReport advice, Instant time) {
    Response render() {
        return Html.render(200, JteAdviceGenerated::render, this);
    }
}
