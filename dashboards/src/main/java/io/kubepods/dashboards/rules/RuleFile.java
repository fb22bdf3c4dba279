package io.kubepods.dashboards.rules;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The two files in deploy/rules that {@link AlertTable} fills. */
enum RuleFile {
    WORKLOADS("Alerts for any store that speaks PromQL, one for each workload and container."),
    PORTABLE("The alerts of workloads.rules.yaml, but one for each pod. Load only one of the two files.");

    private final String purpose;

    RuleFile(String purpose) {
        this.purpose = purpose;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    String yaml() {
        AlertTable table = new AlertTable(this == WORKLOADS);
        return """
                # %1$s README.md describes each.
                # The agent decides when a problem deserves a message, and exports kubepods_alert for that long.
                # Generated from AlertTable.java by ./mvnw test -pl dashboards -am -Dgolden.update
                groups:
                - name: kubepods-exporter.%2$s
                  rules:
                %3$s
                # Some hosted services allow only 20 rules in a group.
                - name: kubepods-exporter.%2$s.neighbours
                  rules:
                %4$s""".formatted(purpose, id(), yaml(table.main()), yaml(table.ofNeighbours()));
    }

    private static String yaml(Stream<Rule> rules) {
        return rules.map(Rule::yaml).collect(Collectors.joining("\n"));
    }
}
