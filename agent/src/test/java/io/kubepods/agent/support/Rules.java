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

    public static List<JsonNode> all() throws IOException {
        List<JsonNode> rules = new ArrayList<>();
        for (JsonNode group : new YAMLMapper().readTree(Files.readString(FILE)).path("groups")) {
            group.path("rules").forEach(rules::add);
        }
        return rules;
    }
}
