package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.plugin.check.Related;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.service.Services;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Inventory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * All that one command has fetched. Its answer depends on nothing else.
 *
 * @param time when the last response had arrived
 * @param coverage also has notes on what could not be fetched
 */
public record Snapshot(Instant time, Coverage coverage, FromApi api, FromAgents agents) {
    /**
     * Returns the snapshot for {@code explain --wait}, which asks no agent.
     *
     * @param neighbours pods of other workloads, for which the new pods may be waiting
     */
    public static Snapshot of(Rollout rollout, List<ApiPod> neighbours, Instant time) {
        FromApi api = new FromApi(
                Stream.concat(rollout.pods().stream(), neighbours.stream())
                        .flatMap(pod -> ListedPod.of(pod.json()).stream())
                        .toList(),
                rollout.pods().stream()
                        .collect(Collectors.toMap(pod -> pod.ref().path(), ApiPod::events)),
                List.of(new NamedWorkload(rollout.workload(), Events.UNREADABLE, List.of())),
                new Surroundings(
                        Map.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        rollout,
                        Inventory.UNKNOWN,
                        Services.UNKNOWN,
                        Map.of()),
                List.of(),
                "");
        return new Snapshot(
                time,
                Coverage.withoutAgents(Set.of(), null),
                api,
                new FromAgents(List.of(), List.of(), List.of(), Rows.NONE));
    }

    /** Returns the rollout, or throws if there is none. A snapshot for {@code explain --wait} always has one. */
    public Rollout rollout() {
        return Objects.requireNonNull(api.surroundings.rollout);
    }

    /**
     * What the API server has said.
     *
     * @param pods those that the user has selected, and those of incidents
     * @param events by the path of a pod, which may be deleted. It has no entry if its Events were not listed
     * @param workloads those that the user has named, and the newest Job of a CronJob. For {@code top}, those that may have a problem
     * @param notChecked what could not be listed, with the reason in parentheses
     * @param notFound says that the user's name matches nothing, and what was probably meant; "" if it matches
     */
    public record FromApi(
            List<ListedPod> pods,
            Map<String, Events> events,
            List<NamedWorkload> workloads,
            Surroundings surroundings,
            List<String> notChecked,
            String notFound) {
        public Events eventsOf(String podPath) {
            return events.getOrDefault(podPath, Events.UNREADABLE);
        }
    }

    /** A workload. Its dependents are the Jobs of a CronJob, or the autoscalers and ReplicaSets of another kind. */
    public record NamedWorkload(Controller controller, Events events, List<Controller> dependents) {}

    /**
     * The objects around the pods. Each is fetched only if a pod's state calls for it.
     *
     * @param nodes by name
     * @param owners the controllers of the pods
     * @param claims by namespace and name
     * @param logs by the path of the pod
     * @param workloadOfPod by the path of the pod, also of those that are not listed. Only an overview has it
     */
    public record Surroundings(
            Map<String, Described> nodes,
            List<Controller> owners,
            Map<String, Map<String, Described>> claims,
            Map<String, List<ContainerLog>> logs,
            @Nullable Rollout rollout,
            Inventory inventory,
            Services services,
            Map<String, ObjectRef> workloadOfPod) {
        public Related of(ObjectRef pod, String node) {
            return new Related(
                    nodes.getOrDefault(node, Described.UNKNOWN),
                    owners,
                    claims.getOrDefault(pod.namespace(), Map.of()),
                    logs.getOrDefault(pod.path(), List.of()),
                    rollout,
                    inventory,
                    services);
        }
    }

    /**
     * What the agents have said.
     *
     * @param reports about single pods
     * @param ooms the OOM kills that no report and no termination includes
     */
    public record FromAgents(
            List<OnNode<PodReport>> reports,
            List<OnNode<TerminationReport.Entry>> terminations,
            List<OnNode<IncidentReport.Incident>> ooms,
            Rows rows) {}

    /**
     * The rows of the nodes' reports that can be among the worst. All rows of 500 nodes would take hundreds of MiB.
     *
     * @param omitted the number of other rows, of which {@code omittedInTrouble} have a problem
     * @param nodeMemory null unless one node was selected
     * @param alerts the open alerts; only for an overview
     */
    public record Rows(
            List<OnNode<ContainerReport>> kept,
            int omitted,
            int omittedInTrouble,
            NodeReport.@Nullable Memory nodeMemory,
            List<OnNode<AlertReport>> alerts) {
        public static final Rows NONE = new Rows(List.of(), 0, 0, null, List.of());
    }

    /** A value, and the node from which it comes. */
    public record OnNode<T>(String node, T value) {}

    /** A pod with its whole object as JSON text. As a tree, the object would take five times as much memory. */
    public record ListedPod(ClusterPod pod, String text) {
        public static Optional<ListedPod> of(JsonNode json) {
            return ClusterPod.of(json).map(pod -> of(pod, json));
        }

        public String name() {
            return pod.pod();
        }

        static ListedPod of(ClusterPod pod, JsonNode json) {
            return new ListedPod(pod, Api.withoutManagedFields(json).toString());
        }

        public JsonNode json() {
            return JsonMapper.shared().readTree(text);
        }
    }
}
