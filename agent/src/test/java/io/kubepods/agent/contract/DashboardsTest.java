package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.Rules;
import io.kubepods.dashboards.Dashboard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the dashboards use only metrics that the agent serves. */
@Tag("runs-once")
class DashboardsTest {
    private static final Set<String> SCRAPE_LABELS = Set.of("cluster", "instance", "job");

    /** Labels that a scrape adds are allowed too. */
    @Test
    void queriesUseOnlyServedMetricsAndLabels(@TempDir Path directory) throws Exception {
        ServedSeries served = ServedSeries.of(directory);
        served.addRecorded(Rules.all(Rules.RECORDINGS));
        Set<String> unknown = new TreeSet<>();
        for (Dashboard dashboard : Dashboard.all()) {
            for (String expression : expressions(dashboard)) {
                PromQl query = PromQl.of(expression);
                Set<String> labels = new HashSet<>(SCRAPE_LABELS);
                for (PromQl.Selector selector : query.selectors()) {
                    boolean isAlerts = selector.metric().equals("ALERTS");
                    Set<String> own = new HashSet<>(served.labels(isAlerts ? "kubepods_alert" : selector.metric()));
                    own.addAll(isAlerts ? Set.of("alertname", "alertstate", "severity") : Set.of());
                    own.addAll(SCRAPE_LABELS);
                    labels.addAll(own);
                    boolean exists =
                            served.has(selector.metric()) || selector.metric().equals("up") || isAlerts;
                    if (!exists || !own.containsAll(selector.labels())) {
                        unknown.add(selector + " in " + dashboard.uid());
                    }
                }
                if (query.selectors().isEmpty() || !labels.containsAll(query.grouping())) {
                    unknown.add(expression);
                }
            }
        }
        assertEquals(Set.of(), unknown);
    }

    /** The expressions of panels, marks and variables. That of a variable is turned into a sum by its label. */
    private static List<String> expressions(Dashboard dashboard) {
        List<String> expressions = new ArrayList<>();
        dashboard.panels().forEach(panel -> panel.queries().forEach(query -> expressions.add(query.expression())));
        dashboard.marks().forEach(mark -> expressions.add(mark.expression()));
        dashboard
                .variables()
                .forEach(variable ->
                        expressions.add("sum by (" + variable.label() + ") (" + variable.expression() + ")"));
        return expressions.stream().map(dashboard::expand).toList();
    }
}
