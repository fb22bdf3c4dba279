package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Quantity;
import io.kubepods.Repository;
import io.kubepods.agent.support.PlacesOfValue;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.dashboards.Dashboard;
import io.kubepods.dashboards.Query;
import io.kubepods.diagnosis.report.PodReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** With the demo, a firing alert has the same value to set as the dashboard's "Open alerts" and the pod's page. */
class PrometheusDemoValuesLiveTest {
    private static final Pattern VALUE = Pattern.compile("((?:limits|requests)\\.\\w+) to (\\d+(?:m|Mi))");

    @Test
    void allPlacesAgree(@TempDir Path directory) throws Exception {
        try (RunningJar demo = RunningJar.start("--demo");
                RunningPrometheus prometheus =
                        FiringDemo.prometheusFor(demo, directory, Files.readString(Rules.WORKLOADS))) {
            JsonNode alerts = FiringDemo.awaitAlerts(prometheus);
            Map<String, String> rows = rows(prometheus);
            Set<String> compared = new TreeSet<>();
            for (JsonNode alert : alerts) {
                String workload = alert.at("/labels/workload").asString();
                String description = alert.at("/annotations/description").asString();
                Matcher value = VALUE.matcher(description);
                if (value.find()) {
                    String expected = value.group(1) + " " + amount(value.group(2));
                    assertEquals(expected, rows.get(workload), "the dashboard, for " + description);
                    assertEquals(
                            Set.of(expected), onPage(demo, workload, value.group(1)), "the page, for " + description);
                    compared.add(workload);
                }
                if (workload.equals("suggest")) {
                    String readme =
                            Files.readString(Repository.path("README.md")).replace("\n> ", " ");
                    assertTrue(
                            readme.contains(alert.at("/annotations/summary").asString() + "** " + description),
                            description);
                }
            }
            assertEquals("limits.cpu more replicas", rows.get("quotes"));
            assertEquals(
                    "[basket, catalog-db, checkout, indexer, pricing, recommender, suggest, thumbnails]",
                    compared.toString());
        }
    }

    private static String amount(String quantity) {
        return new Quantity(quantity).getNumericalAmount().stripTrailingZeros().toPlainString();
    }

    /** Returns the setting and its amount by workload. */
    private static Map<String, String> rows(RunningPrometheus prometheus) throws IOException, InterruptedException {
        Dashboard cluster = Dashboard.all().getFirst();
        Map<String, String> rows = new HashMap<>();
        for (Query column : cluster.panels().get(1).queries().subList(1, 3)) {
            String suffix = column.name().equals("Mebibytes") ? "Mi" : "m";
            for (JsonNode row : RecordedWeek.query(
                    prometheus, "query?", cluster.expand(column.expression()).replaceAll("\\$\\w+", ".*"))) {
                String value = row.at("/value/1").asString();
                rows.put(
                        row.at("/metric/workload").asString(),
                        row.at("/metric/setting").asString() + " "
                                + (value.equals("+Inf") ? "more replicas" : amount(value + suffix)));
            }
        }
        return rows;
    }

    private static Set<String> onPage(RunningJar demo, String workload, String setting) throws IOException {
        PodReport page = ReportJson.read(demo.get("/api/v1/explain?pod=" + workload), PodReport.class);
        Stream<String> ofAlerts = page.alerts().stream()
                .filter(alert -> setting.equals(alert.setting()))
                .flatMap(alert -> Stream.ofNullable(alert.recommended()));
        return Stream.concat(PlacesOfValue.onPage(page, workload, setting).stream(), ofAlerts)
                .map(value -> setting + " " + amount(value))
                .collect(Collectors.toSet());
    }
}
