package io.kubepods.dashboards.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds one alerting rule. By default it is a warning that fires at once, and links to its section of the manual. */
final class Rule {
    private static final String REPOSITORY_URL = "https://github.com/kubepods/kubepods-exporter/blob/main/";

    private final String name;
    private final String expression;
    private final Map<String, String> labels = new LinkedHashMap<>(Map.of("severity", "warning"));
    private String comment = "";
    private String forLine = "";
    private String summary = "";
    private List<String> description = List.of();
    private String runbook;
    private String dashboard = DashboardLinks.AGENTS;

    Rule(String name, String expression) {
        this.name = name;
        this.expression = expression;
        runbook = "docs/runbooks.md#" + name.toLowerCase(Locale.ROOT);
    }

    Rule comment(String... lines) {
        comment = Stream.of(lines).map(line -> "# " + line + "\n").collect(Collectors.joining());
        return this;
    }

    /** Lets the alert fire only after its query has had a result for this duration, such as 10m. */
    Rule after(String duration) {
        forLine = "  for: " + duration + "\n";
        return this;
    }

    Rule severity(String value) {
        return label("severity", value);
    }

    Rule label(String label, String value) {
        labels.put(label, value);
        return this;
    }

    Rule summary(String template) {
        summary = template;
        return this;
    }

    /** Sets the description's template. YAML joins the lines with spaces. Empty lines are left out. */
    Rule description(String... lines) {
        description = Stream.of(lines)
                .flatMap(String::lines)
                .filter(line -> !line.isEmpty())
                .toList();
        return this;
    }

    Rule runbook(String page) {
        runbook = page;
        return this;
    }

    Rule dashboard(String path) {
        dashboard = path;
        return this;
    }

    /** Returns the rule as YAML. Pass true only for the chart, because only the chart knows Grafana's address. */
    String yaml(boolean withDashboard) {
        String labelList = labels.entrySet().stream()
                .map(label -> label.getKey() + ": " + label.getValue())
                .collect(Collectors.joining(", "));
        String text = """
                %s- alert: %s
                  expr: %s
                %s  labels: {%s}
                  annotations:
                    summary: '%s'
                    description: >-
                      %s
                    runbook_url: %s
                """.formatted(
                        comment,
                        name,
                        expression.contains("\n") ? "|\n" + expression.indent(4).stripTrailing() : expression,
                        forLine,
                        labelList,
                        summary.replace("'", "''"),
                        String.join("\n      ", description),
                        REPOSITORY_URL + runbook);
        String link = "    dashboard_url: '" + ChartMark.GRAFANA + dashboard + "'\n";
        return (withDashboard ? text + link : text).indent(2);
    }
}
