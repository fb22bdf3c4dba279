package io.kubepods.agent.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The recording rules and alerts for Prometheus. */
public final class Rules {
    public static final Path FILE = Path.of("../deploy/rules/kubepods-exporter.rules.yaml");

    private Rules() {}

    /** The file's text for tests that cannot wait: all groups run at Prometheus' own interval, and subqueries take each second. */
    public static String withoutIntervals() throws IOException {
        return Files.readString(FILE).replaceAll("(?m)^  interval: .*\n", "").replace("[1h:10m]", "[1m:1s]");
    }

    /** The alert's condition with the expressions of the recorded series in their place, for times at which no rules ran. */
    public static String expanded(String alert) throws IOException {
        List<JsonNode> rules = all();
        String expression = rules.stream()
                .filter(rule -> rule.path("alert").asString("").equals(alert))
                .findFirst()
                .orElseThrow()
                .get("expr")
                .asString();
        for (JsonNode rule : rules) {
            if (rule.has("record")) {
                expression = expression.replace(
                        rule.get("record").asString(), "(" + rule.get("expr").asString() + ")");
            }
        }
        return expression;
    }

    public static List<JsonNode> all() throws IOException {
        List<JsonNode> rules = new ArrayList<>();
        for (JsonNode group : new YAMLMapper().readTree(Files.readString(FILE)).path("groups")) {
            group.path("rules").forEach(rules::add);
        }
        return rules;
    }
}
