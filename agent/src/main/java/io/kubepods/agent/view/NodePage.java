package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Response;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.model.FairShare;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of the node. It works without JavaScript: a form sorts and filters. With JavaScript, its list refreshes every two seconds.
 *
 * @param ends the recent terminations
 * @param nodeName the node's name in the API; "" if unknown
 */
record NodePage(
        NodeReport node,
        TerminationReport ends,
        NodeQuery query,
        String nodeName,
        String version,
        String metricsPath,
        List<Example> examples) {
    private static final int MAX_ROWS = 200;
    private static final int MAX_TERMINATIONS = 3;

    /** The node is short of memory if less than this share of it is left before an eviction. */
    private static final double SHORT_OF_MEMORY = 0.1;

    Response render() {
        return Html.render(200, JteNodeGenerated::render, this);
    }

    List<String> namespaces() {
        return Stream.concat(node.containers().stream().map(ContainerReport::namespace), Stream.of(query.namespace()))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the latest terminations that the table lacks. There is at most one for each pod, and namespaces take
     * turns, so that neither a crash loop nor one namespace hides the others.
     */
    List<TerminationReport.Entry> lastEnds() {
        Set<String> pods = new HashSet<>();
        node.containers().stream()
                .filter(row -> row.problems().stream().anyMatch(each -> each.time() != null))
                .forEach(row -> pods.add(row.podPath()));
        List<TerminationReport.Entry> last = new ArrayList<>(ends.terminations());
        last.removeIf(termination ->
                !query.matches(termination.namespace(), termination.podPath()) || !pods.add(termination.podPath()));
        FairShare.<TerminationReport.Entry>byNamespace(
                        termination -> Objects.requireNonNullElse(termination.namespace(), ""))
                .trim(last, MAX_TERMINATIONS);
        return last;
    }

    /** Returns the open alerts that concern the selected containers. */
    List<AlertReport> alerts(List<ContainerReport> selected) {
        Set<String> problems = selected.stream()
                .flatMap(row -> row.problems().stream())
                .map(Problem::id)
                .collect(Collectors.toSet());
        return node.alerts().stream().filter(alert -> isShown(alert, problems)).toList();
    }

    /** Applies the filter. A node's alert shows with its culprit and its victims, or always if no pod causes it. */
    private boolean isShown(AlertReport alert, Set<String> selectedProblems) {
        if (alert.pod() != null) {
            return query.matches(alert.namespace(), alert.podPath() + "/" + Objects.toString(alert.container(), ""));
        }
        return alert.namespace() == null
                || selectedProblems.contains(alert.problem())
                || query.matches(alert.namespace(), Objects.toString(alert.culprit(), ""));
    }

    ContainerTable table(List<ContainerReport> selected) {
        List<ContainerReport> shown = selected.stream()
                .limit(query.isAll() ? selected.size() : MAX_ROWS)
                .toList();
        boolean isByRank = query.order() == ContainerOrder.OOM_RANK || query.order() == ContainerOrder.EVICTION;
        return new ContainerTable(shown, query, isByRank || isShortOfMemory(), node.time(), examples);
    }

    private boolean isShortOfMemory() {
        NodeReport.Memory memory = node.memory();
        Long kubeletBytes = memory.untilEvictionBytes() == null ? memory.availableBytes() : memory.untilEvictionBytes();
        Long leftBytes = memory.kubeletOverestimates() ? memory.kernelAvailableBytes() : kubeletBytes;
        return leftBytes != null && memory.totalBytes() != null && leftBytes < SHORT_OF_MEMORY * memory.totalBytes();
    }

    /** The values above the table, by title. */
    Map<String, String> summary(List<ContainerReport> selected) {
        long withProblems = selected.stream().filter(row -> row.trouble() > 0).count();
        NodeReport.Memory memory = node.memory();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("With problems", withProblems + " of " + HumanUnits.count(selected.size(), "container"));
        facts.put("Open alerts", Integer.toString(alerts(selected).size()));
        facts.put("Memory available", TopText.available(memory));
        String left = Objects.equals(memory.untilEvictionBytes(), 0L)
                ? "none, eviction is due"
                : HumanUnits.bytes(memory.untilEvictionBytes());
        facts.put("Until eviction", Objects.equals(memory.evictionThresholdBytes(), 0L) ? "never" : left);
        facts.put("Requested memory", HumanUnits.bytes(memory.requestedBytes()));
        facts.put("Memory limits", HumanUnits.bytes(memory.limitsBytes()));
        return facts;
    }
}
