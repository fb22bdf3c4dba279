package io.kubepods.agent.support;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The recording rules and alerts for Prometheus. */
public final class Rules {
    public static final Path FILE = Repository.path("deploy/rules/kubepods-exporter.rules.yaml");
    public static final Path PORTABLE = FILE.resolveSibling("portable.rules.yaml");

    public static final Path WORKLOADS = FILE.resolveSibling("workloads.rules.yaml");

    public static final Path PLAIN = FILE.resolveSibling("plain.rules.yaml");

    private Rules() {}

    /** The alerts by workload as the chart installs them with {@code prometheusRule.grafanaUrl}. deploy/checks/chart tests the chart's part. */
    public static String withDashboards(String grafanaUrl) throws IOException {
        return Files.readString(Repository.path("deploy/chart/files/rules/workloads.rules.yaml"))
                .replace("<<GRAFANA>>", grafanaUrl)
                .replace("<<HOLD>>", "30m")
                .replaceAll("<<\\w+>>", "");
    }

    /** The file's text for tests that cannot wait: all groups run at Prometheus' own interval, and subqueries take each second. */
    public static String withoutIntervals() throws IOException {
        return Files.readString(FILE).replaceAll("(?m)^  interval: .*\n", "").replace("[1h:10m]", "[1m:1s]");
    }

    /** As {@link #withoutIntervals}, and alerts fire at once. */
    public static String withoutWaiting() throws IOException {
        return withoutIntervals().replaceAll("(?m)^ +for: .*\n", "");
    }

    /** The alert's condition with the expressions of the recorded series in their place, for times at which no rules ran. */
    public static String expanded(String alert) throws IOException {
        List<JsonNode> rules = all();
        String expression = condition(alert);
        Collections.reverse(rules); // a rule reads only earlier ones
        for (JsonNode rule : rules) {
            if (rule.has("record") && !rule.get("record").asString().contains(":kubepods_alert:")) {
                String inner = "(" + rule.get("expr").asString() + ")";
                expression = Pattern.compile(rule.get("record").asString() + "(?:\\{(\\w+)=~\"(.*?)\"})?")
                        .matcher(expression)
                        .replaceAll(use -> Matcher.quoteReplacement(
                                use.group(1) == null ? inner : only(inner, use.group(1), use.group(2))));
            }
        }
        return expression;
    }

    /** The expression that decides whether the alert fires. For an alert about a pod, it is in a recording rule. */
    public static String condition(String alert) throws IOException {
        return all().stream()
                .filter(rule -> rule.at(rule.has("alert") ? "/alert" : "/labels/alertname")
                        .asString("")
                        .equals(alert))
                .findFirst()
                .orElseThrow()
                .get("expr")
                .asString();
    }

    /** A matcher cannot follow an expression. */
    private static String only(String expression, String label, String alternatives) {
        return Stream.of(alternatives.split("\\|", -1))
                .map(value -> "label_replace(vector(1), \"%s\", \"%s\", \"\", \"\")".formatted(label, value))
                .collect(Collectors.joining(" or ", "(" + expression + " and on (" + label + ") (", "))"));
    }

    public static List<JsonNode> all() throws IOException {
        return all(FILE);
    }

    public static List<JsonNode> all(Path file) throws IOException {
        List<JsonNode> rules = new ArrayList<>();
        groups(file).forEach(group -> group.path("rules").forEach(rules::add));
        return rules;
    }

    public static JsonNode groups(Path file) throws IOException {
        return new YAMLMapper().readTree(Files.readString(file)).path("groups");
    }
}
