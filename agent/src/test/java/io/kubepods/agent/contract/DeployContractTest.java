package io.kubepods.agent.contract;

import io.kubepods.agent.support.Rules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The chart values, rules and dashboards that users rely on. */
@Tag("runs-once")
class DeployContractTest {
    private static final Path CHART = Path.of("../deploy/chart");
    private static final Path DASHBOARDS = Path.of("../dashboards");

    private static final List<String> ALERT_LABELS = List.of(
            "alert",
            "cause",
            "container",
            "culprit",
            "leak",
            "limit",
            "muted_by",
            "namespace",
            "pod",
            "problem",
            "resource",
            "setting",
            "workload",
            "workload_kind");

    @Test
    void chartValues() throws IOException {
        Contract values = new Contract(
                "chart-values.txt", "The chart no longer has: %s.", "Values files of released versions rely on it.");
        readDefaults("", YAMLMapper.shared().readTree(CHART.resolve("values.yaml")), values);
        JsonNode schema = new ObjectMapper().readTree(Files.readString(CHART.resolve("values.schema.json")));
        readTypes("", schema, schema.path("definitions"), values);
        values.check();
    }

    /** Without the defaults of resources, which may change with the agent's usage. */
    private static void readDefaults(String path, JsonNode value, Contract to) {
        if (value.isObject() && !value.isEmpty()) {
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                readDefaults(path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue(), to);
            }
        } else if (!path.startsWith("resources.")) {
            to.offer(path + ", default " + value);
        }
    }

    /** Reads the types or allowed values from a JSON schema. */
    private static void readTypes(String path, JsonNode schema, JsonNode definitions, Contract to) {
        if (schema.has("$ref")) {
            String name = schema.path("$ref").asString().replace("#/definitions/", "");
            readTypes(path, definitions.path(name), definitions, to);
        }
        if (schema.has("type") && !path.isEmpty()) {
            JsonNode type = schema.path("type");
            (type.isArray() ? type : List.of(type)).forEach(each -> to.offer(path + " (" + each.asString() + ")"));
        }
        schema.path("enum").forEach(value -> to.offer(path + " = " + value));
        schema.path("anyOf").forEach(choice -> readTypes(path, choice, definitions, to));
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            String name = path.isEmpty() ? field.getKey() : path + "." + field.getKey();
            readTypes(name, field.getValue(), definitions, to);
        }
    }

    @Test
    void rules() throws IOException {
        Contract rules = new Contract(
                "rules.txt",
                "The rules for Prometheus no longer have the %s.",
                "Silences, routes and queries name it.");
        Rules.all(Rules.RECORDINGS)
                .forEach(rule -> rules.offer("record " + rule.path("record").asString()));
        for (Path file : List.of(Rules.WORKLOADS, Rules.PLAIN)) {
            for (JsonNode rule : Rules.all(file)) {
                String alert = "alert " + rule.path("alert").asString("") + " of " + file.getFileName();
                rules.offer(alert);
                labels(rule).forEach(label -> rules.offer("label " + label + " in the " + alert));
            }
        }
        rules.check();
    }

    /** The rule's own labels, and those of kubepods_alert that its query keeps. */
    private static Stream<String> labels(JsonNode rule) {
        String query = rule.path("expr").asString();
        Matcher join = Pattern.compile("(?:max|min) without \\(([^)]*)\\)").matcher(query);
        List<String> dropped = join.find() ? List.of(join.group(1).strip().split(",\\s+", -1)) : List.of();
        Stream<String> kept = query.contains("last_over_time(kubepods_alert{")
                ? ALERT_LABELS.stream().filter(label -> !dropped.contains(label))
                : Stream.empty();
        return Stream.concat(rule.path("labels").propertyNames().stream(), kept);
    }

    @Test
    void dashboards() throws IOException {
        Contract dashboards =
                new Contract("dashboards.txt", "The dashboards no longer have %s.", "Links and bookmarks point there.");
        List<Path> files;
        try (Stream<Path> all = Files.list(DASHBOARDS)) {
            files = all.filter(file -> file.toString().endsWith(".json")).toList();
        }
        for (Path file : files) {
            JsonNode dashboard = new ObjectMapper().readTree(Files.readString(file));
            String link = "/d/" + dashboard.path("uid").asString();
            dashboards.offer(link);
            dashboard
                    .path("templating")
                    .path("list")
                    .forEach(variable -> dashboards.offer(
                            link + "?var-" + variable.path("name").asString()));
        }
        dashboards.check();
    }
}
