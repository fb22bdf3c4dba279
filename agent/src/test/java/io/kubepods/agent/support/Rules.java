package io.kubepods.agent.support;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The recording rules and alerts for Prometheus. */
public final class Rules {
    public static final Path RECORDINGS = Repository.path("deploy/rules/kubepods-exporter.rules.yaml");
    public static final Path WORKLOADS = RECORDINGS.resolveSibling("workloads.rules.yaml");
    public static final Path PLAIN = RECORDINGS.resolveSibling("plain.rules.yaml");
    public static final List<Path> FILES = List.of(RECORDINGS, WORKLOADS, PLAIN);

    private Rules() {}

    /** The alerts by workload as the chart installs them with {@code prometheusRule.grafanaUrl}. deploy/checks/chart tests the chart's part. */
    public static String withDashboards(String grafanaUrl) throws IOException {
        return Files.readString(Repository.path("deploy/chart/files/rules/workloads.rules.yaml"))
                .replace("<<GRAFANA>>", grafanaUrl)
                .replace("<<HOLD>>", "30m")
                .replaceAll("<<\\w+>>", "");
    }

    /** The recording rules for tests that cannot wait: all groups run at Prometheus' own interval, and subqueries take each second. */
    public static String withoutIntervals() throws IOException {
        return Files.readString(RECORDINGS)
                .replaceAll("(?m)^  interval: .*\n", "")
                .replace("[1h:10m]", "[1m:1s]");
    }

    /** The alerts by workload, changed so that each fires at once. */
    public static String withoutWaiting() throws IOException {
        return Files.readString(WORKLOADS).replaceAll("(?m)^ +for: .*\n", "");
    }

    /** The rule of an alert by workload. */
    public static JsonNode alert(String name) throws IOException {
        return all(WORKLOADS).stream()
                .filter(rule -> rule.path("alert").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The rules of all files. */
    public static List<JsonNode> all() throws IOException {
        List<JsonNode> rules = new ArrayList<>();
        for (Path file : FILES) {
            rules.addAll(all(file));
        }
        return rules;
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
