package io.kubepods.plugin.answers;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Described;
import io.kubepods.termination.TerminationCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The state of one node. The components are fields of the JSON.
 *
 * @param state as in {@code kubectl get nodes}, and then the conditions that report a problem; empty if it is not known
 * @param memory null without an agent, like {@code cpu}. The lists of pods are then empty
 * @param evictedNext the pods that the kubelet would evict first if memory gets short
 * @param incidents the kills and evictions of the last hour, the newest first
 */
public record NodeSummary(
        String name,
        List<String> state,
        NodeReport.@Nullable Memory memory,
        @Nullable Cpu cpu,
        List<Use> mostMemory,
        List<Use> mostCpu,
        List<String> evictedNext,
        List<Incidents.Incident> incidents) {
    private static final int MAX_PODS = 3;
    private static final double LONG_WAIT_RATIO = 0.25;

    /** The CPU use of all pods. {@code waitingPods} waited for CPUs in at least a quarter of the last minute. */
    public record Cpu(double usedCores, @Nullable Double allocatableCores, int waitingPods) {}

    public record Use(String pod, long workingSetBytes, double cores) {
        private Use plus(Use other) {
            return new Use(pod, workingSetBytes + other.workingSetBytes, cores + other.cores);
        }
    }

    public static NodeSummary of(String name, Snapshot snapshot, Incidents recent) {
        JsonNode node = snapshot.api()
                .surroundings()
                .nodes()
                .getOrDefault(name, Described.UNKNOWN)
                .json();
        List<ContainerReport> rows = snapshot.agents().rows().kept().stream()
                .map(Snapshot.OnNode::value)
                .filter(ContainerReport::running)
                .toList();
        Collection<Use> pods = rows.stream()
                .map(row -> new Use(
                        row.podPath(),
                        Objects.requireNonNullElse(row.memory().workingSetBytes(), 0L),
                        Objects.requireNonNullElse(row.cpu().cores(), 0.0)))
                .collect(Collectors.toMap(Use::pod, each -> each, Use::plus, TreeMap::new))
                .values();
        long allocatableMillis =
                QuantityReader.quantities(node.at("/status/allocatable")).cpuMillis();
        long waitingPods = rows.stream()
                .filter(row -> Objects.requireNonNullElse(row.cpu().contentionRatio(), 0.0) >= LONG_WAIT_RATIO)
                .map(ContainerReport::podPath)
                .distinct()
                .count();
        Cpu cpu = new Cpu(
                pods.stream().mapToDouble(Use::cores).sum(),
                allocatableMillis > 0 ? allocatableMillis / 1e3 : null,
                (int) waitingPods);
        return new NodeSummary(
                name,
                state(node),
                snapshot.agents().rows().nodeMemory(),
                rows.isEmpty() ? null : cpu,
                most(pods, Comparator.comparingLong(Use::workingSetBytes)),
                most(pods, Comparator.comparingDouble(Use::cores)),
                ContainerOrder.EVICTION.sort(rows).stream()
                        .filter(row -> row.evictionRank() != null)
                        .map(ContainerReport::podPath)
                        .distinct()
                        .limit(MAX_PODS)
                        .toList(),
                recent.incidents().stream()
                        .filter(each -> Stream.of(
                                        TerminationCause.ERROR, TerminationCause.EXITED, TerminationCause.UNKNOWN)
                                .noneMatch(each.cause()::is))
                        .toList());
    }

    private static List<Use> most(Collection<Use> pods, Comparator<Use> order) {
        return pods.stream().sorted(order.reversed()).limit(MAX_PODS).toList();
    }

    /** Returns the state. Only known conditions count, because some add-ons have ones that are true when healthy. */
    private static List<String> state(JsonNode node) {
        if (node.isMissingNode()) {
            return List.of();
        }
        List<String> state =
                new ArrayList<>(List.of(Api.condition(node, "Ready", "True").isMissingNode() ? "NotReady" : "Ready"));
        if (node.at("/spec/unschedulable").asBoolean(false)) {
            state.add("SchedulingDisabled");
        }
        Stream.of("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
                .filter(type -> !Api.condition(node, type, "True").isMissingNode())
                .forEach(state::add);
        return List.copyOf(state);
    }
}
