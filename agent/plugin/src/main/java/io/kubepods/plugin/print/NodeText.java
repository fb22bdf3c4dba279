package io.kubepods.plugin.print;

import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.NodeSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the summary of a node, with which {@code explain node/NAME} begins. */
final class NodeText {
    private static final int MAX_INCIDENTS = 5;

    private NodeText() {}

    static List<String> of(NodeSummary node, ProblemText text) {
        List<String> lines = new ArrayList<>(List.of(
                "Node " + node.name() + (node.state().isEmpty() ? "" : ": " + String.join(", ", node.state()))));
        BiConsumer<String, String> add =
                (label, words) -> lines.addAll(text.wrapped("  %-11s".formatted(label), words));
        NodeReport.Memory memory = node.memory();
        if (memory != null) {
            add.accept("Memory", TopText.memory(memory));
            add.accept("", most(node.mostMemory(), pod -> HumanUnits.bytes(pod.workingSetBytes())));
        }
        NodeSummary.Cpu cpu = node.cpu();
        if (cpu != null) {
            add.accept(
                    "CPU",
                    "pods use " + HumanUnits.cores(cpu.usedCores())
                            + (cpu.allocatableCores() == null ? "" : " of " + HumanUnits.cores(cpu.allocatableCores()))
                            + (cpu.waitingPods() == 0
                                    ? ""
                                    : "; saturated: " + HumanUnits.count(cpu.waitingPods(), "pod")
                                            + " waited for CPUs"));
            add.accept("", most(node.mostCpu(), pod -> HumanUnits.cores(pod.cores())));
        }
        if (!node.evictedNext().isEmpty()) {
            add.accept("Goes next", String.join(", then ", node.evictedNext()) + ", if memory gets short");
        }
        List<List<Incidents.Incident>> kinds = ClusterText.groups(node.incidents(), ClusterText::kind);
        add.accept("Last hour", "known kills and evictions: " + node.incidents().size());
        kinds.stream().limit(MAX_INCIDENTS).forEach(group -> add.accept("", incidents(group, text.now())));
        lines.add("");
        return lines;
    }

    /** Returns one line for a group of incidents. If the cause is on the node, the group may have several pods. */
    private static String incidents(List<Incidents.Incident> group, Instant now) {
        Incidents.Incident last = group.getFirst();
        long pods = group.stream().map(Incidents.Incident::podPath).distinct().count();
        Problem problem = last.problems().getFirst().toBuilder()
                .count(pods == 1 ? group.size() : 1)
                .build();
        return (pods == 1 ? "" : pods + " pods, the last being ") + last.podPath() + ": "
                + ProblemLine.title(problem, now);
    }

    private static String most(List<NodeSummary.Use> pods, Function<NodeSummary.Use, String> amount) {
        return pods.stream()
                .map(pod -> pod.pod() + " " + amount.apply(pod))
                .collect(Collectors.joining(", ", "most: ", ""));
    }
}
