package io.kubepods.dashboards.rules;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
        AlertTable table = new AlertTable(this == WORKLOADS, Queries.LONG);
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

    /** The chart reads this beside the rules, because a rule file has no room for other fields. */
    String traits() {
        List<Rule> rules = rules(Queries.LONG);
        List<Rule> withShortRanges = rules(Queries.SHORT);
        return IntStream.range(0, rules.size())
                .mapToObj(i -> rules.get(i).traits(withShortRanges.get(i)))
                .collect(Collectors.joining(
                        "",
                        "# What the chart must know about each alert of " + id()
                                + ".rules.yaml. Generated from AlertTable.java.\n",
                        ""));
    }

    private List<Rule> rules(String hold) {
        AlertTable table = new AlertTable(this == WORKLOADS, hold);
        return Stream.concat(table.main(), table.ofNeighbours()).toList();
    }

    private static String yaml(Stream<Rule> rules) {
        return rules.map(Rule::yaml).collect(Collectors.joining("\n"));
    }
}
