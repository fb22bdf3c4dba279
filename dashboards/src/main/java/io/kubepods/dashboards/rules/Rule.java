package io.kubepods.dashboards.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An alerting rule. By default it is a warning that fires at once, and links to its section of the manual. */
final class Rule {
    private static final String PAGES = "https://github.com/kubepods/kubepods-exporter/blob/main/";

    private final String name;
    private final String expression;
    private final Map<String, String> labels = new LinkedHashMap<>(Map.of("severity", "warning"));
    private String comment = "";
    private String wait = "";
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

    Rule after(String duration) {
        wait = "  for: " + duration + "\n";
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

    /** YAML joins the lines with spaces. Empty ones are left out. */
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

    /** @param withDashboard only the chart knows Grafana's address */
    String yaml(boolean withDashboard) {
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
                        wait,
                        labels.entrySet().stream()
                                .map(each -> each.getKey() + ": " + each.getValue())
                                .collect(Collectors.joining(", ")),
                        summary.replace("'", "''"),
                        String.join("\n      ", description),
                        PAGES + runbook);
        String link = "    dashboard_url: '" + ChartMark.GRAFANA + dashboard + "'\n";
        return (withDashboard ? text + link : text).indent(2);
    }
}
