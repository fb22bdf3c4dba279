package io.kubepods.dashboards.rules;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the text of deploy/rules/workloads.rules.yaml, and of its copy in the chart. */
final class RuleFile {
    private static final String HEADER = """
            # Alerts for any store that speaks PromQL, one for each workload and container. docs/runbooks.md describes each.
            # The agent decides when a problem deserves a message, and exports kubepods_alert for that long. Read a query from the inside:
            #
            #   last_over_time  keeps a warning for 30 minutes, which bridges the gaps between replicas. The agent sets muted_by if no message is needed, as for a throttled Job.
            #                   A label exported_namespace means that the scrape has replaced the namespace, which KubepodsLabelsOverridden reports.
            #   or 0 *          An alert's value is the request or limit to set, in millicores or MiB. It is 0 if the fix has no number.
            #                   The label setting names that field, and also a second one with the same value.
            #   max without     joins the replicas. It drops the labels of the pod, of the agent and of the node, and keeps your own.
            #   topk            keeps only the memory limit with the highest value to set. After a raise that was not enough, that is usually the new one.
            #                   Batch pods without an owner (workload="*") keep an alert for each limit, through their label batch_limit.
            #
            # If your scrape adds another label that differs between nodes, such as rack, drop it too. The chart has prometheusRule.nodeLabels for that:
            #   sed -i 's/kubernetes_io_arch/&, rack/' workloads.rules.yaml
            """;

    private RuleFile() {}

    static String yaml() {
        return HEADER + ChartMark.fillWithDefaults(groups(/* withDashboards= */ false));
    }

    static String yamlForChart() {
        return "# The rules of deploy/rules/workloads.rules.yaml, with marks that _rules.tpl fills.\n"
                + groups(/* withDashboards= */ true);
    }

    private static String groups(boolean withDashboards) {
        return """
                # Generated from AlertTable.java by ./mvnw test -pl dashboards -am -Dgolden.update
                groups:
                - name: kubepods-exporter.workloads
                  rules:
                %s
                # Some hosted services allow only 20 rules in a group.
                - name: kubepods-exporter.workloads.neighbours
                  rules:
                %s""".formatted(yaml(AlertTable.main(), withDashboards), yaml(AlertTable.ofNeighbours(), withDashboards));
    }

    private static String yaml(Stream<Rule> rules, boolean withDashboards) {
        return rules.map(rule -> rule.yaml(withDashboards)).collect(Collectors.joining("\n"));
    }
}
