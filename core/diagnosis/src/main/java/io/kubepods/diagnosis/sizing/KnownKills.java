package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Quantities.ABSENT;
import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The OOM kills that recommendations must respect: from the agent's incidents, the pods' status and the kernel's counters. */
final class KnownKills {
    private final NodeModel model;
    private final TerminationLog terminations;
    /** The memory limit when a kill was first seen, by container id. A resize may change the limit later. */
    private Map<String, Long> limitsAtKills = new HashMap<>();

    private Map<String, Long> limitsBefore = Map.of();
    private List<OomIncident> ooms = List.of();

    KnownKills(NodeModel model, TerminationLog terminations) {
        this.model = model;
        this.terminations = terminations;
    }

    /** Returns the counted kills. Without the kernel log, only the pod's status may name the killed container. */
    List<OomIncident> find() {
        return terminations.kills().stream().map(KnownKills::withContainer).toList();
    }

    private static OomIncident withContainer(Termination kill) {
        OomIncident oom = requireNonNull(kill.oom());
        return oom.container().isEmpty() && oom.cause() == OomCause.CONTAINER_LIMIT
                ? oom.withContainer(kill.container())
                : oom;
    }

    /** Sets the kills to respect. Call before a round that computes all recommendations. */
    void update(List<OomIncident> incidents) {
        ooms = incidents;
        limitsBefore = limitsAtKills;
        limitsAtKills = new HashMap<>();
    }

    boolean hasAny(Pod pod) {
        return ooms.stream().anyMatch(oom -> oom.podUid().equals(pod.uid()))
                || pod.containers().values().stream()
                        .flatMap(each -> Stream.ofNullable(each.exit()))
                        .anyMatch(ContainerExit::isOomKilled);
    }

    /**
     * Raises the memory needs after a kill at the container's current limit. Any other kill makes them doubtful.
     *
     * @param advised the spec to advise on, which may be that of a later run than {@code pod}
     * @param heldByPod gets MEMORY if the pod's own limit was hit
     */
    Needs addTo(
            Needs observedNeeds,
            PodSpec advised,
            Pod pod,
            String name,
            @Nullable ContainerState container,
            Set<Resource> heldByPod) {
        List<OomIncident> ownOoms = ooms.stream()
                .filter(oom -> oom.podUid().equals(pod.uid()))
                .filter(oom -> oom.container().equals(name) || oom.container().isEmpty())
                .toList();
        List<String> unexplainedIds = killedInstances(pod, name, container);
        if (ownOoms.isEmpty() && unexplainedIds.isEmpty()) {
            return observedNeeds;
        }
        long limit = Resource.MEMORY.limit(pod.info().spec().container(name).resources());
        long podLimit = Resource.MEMORY.limit(pod.info().spec().podLevel());
        long limitAtKill = ABSENT;
        long podLimitAtKill = ABSENT;
        for (OomIncident oom : ownOoms) {
            if (oom.cause() != OomCause.UNKNOWN) {
                unexplainedIds.remove(oom.containerId());
            }
            if (oom.cause() == OomCause.CONTAINER_LIMIT && !oom.container().isEmpty()) {
                limitAtKill = Math.max(limitAtKill, asInSpec(oom.limitBytes(), limit));
            } else if (oom.cause() == OomCause.POD_LIMIT && podLimit == ABSENT) {
                long sum = pod.info().resources().limits().memoryBytes(); // rises with the container's limit
                limitAtKill = Math.max(limitAtKill, asInSpec(oom.limitBytes(), sum) >= sum ? limit : ABSENT);
            } else if (oom.cause() == OomCause.POD_LIMIT) {
                podLimitAtKill = Math.max(podLimitAtKill, asInSpec(oom.limitBytes(), podLimit));
            }
        }
        for (String id : unexplainedIds) { // without a known cause, the nearest limit is the likeliest one
            long limitThen = limitsAtKills.computeIfAbsent(
                    id, _ -> limitsBefore.getOrDefault(id, limit == ABSENT ? podLimit : limit));
            if (limit == ABSENT) {
                podLimitAtKill = Math.max(podLimitAtKill, limitThen);
            } else {
                limitAtKill = Math.max(limitAtKill, limitThen);
            }
        }
        if (podLimit != ABSENT && podLimitAtKill >= Resource.MEMORY.limit(advised.podLevel())) {
            heldByPod.add(Resource.MEMORY);
        }
        boolean isAtCurrentLimit = limitAtKill >= FirstEstimate.MIN_LIMIT_BYTES
                && limitAtKill >= Resource.MEMORY.limit(advised.container(name).resources());
        return isAtCurrentLimit
                ? FirstEstimate.afterKill(observedNeeds, limitAtKill, pod.workload())
                : observedNeeds.withMemoryDoubted(Basis.Kind.KILLED);
    }

    boolean hasEndedWhileThrottled(Pod pod, String name) {
        return terminations.all().stream()
                .filter(end -> end.podUid().equals(pod.uid()))
                .flatMap(end -> end.containers().stream())
                .anyMatch(each -> each.container().equals(name) && each.lackedCpu());
    }

    /** What the processes of the container had shown before its last OOM kill. */
    Optional<RuntimeFacts> runtimeAtKill(Pod pod, String name) {
        return terminations.all().stream()
                .filter(end -> end.oom() != null && end.podUid().equals(pod.uid()))
                .sorted(Comparator.comparing(Termination::time).reversed())
                .flatMap(end -> end.measurements().stream())
                .filter(measured -> measured.container().equals(name))
                .map(Measurements::runtimeOrUnknown)
                .filter(RuntimeFacts::isProven)
                .findFirst();
    }

    /**
     * The ids of instances with a kill in their status or their counters, which may be older than the agent. The exit code does not matter: a
     * container that survived the kill of a child lacked memory too.
     */
    private static List<String> killedInstances(Pod pod, String name, @Nullable ContainerState container) {
        List<String> ids = new ArrayList<>();
        pod.containers().forEach((id, status) -> {
            ContainerExit exit = status.exit();
            if (status.name().equals(name) && exit != null && exit.isOomKilled()) {
                ids.add(id);
            }
        });
        if (container != null
                && container.cgroup().sample().memoryEvents(MemoryEvents.OOM_KILL) > 0
                && !ids.contains(container.id())) {
            ids.add(container.id());
        }
        return ids;
    }

    /** Returns the spec's limit if the kernel's is unknown or only rounded to whole pages; otherwise the kernel's. */
    private long asInSpec(long ofKernel, long ofSpec) {
        return ofKernel == Value.ABSENT
                        || Math.abs(ofSpec - ofKernel) < model.node().pageSize()
                ? ofSpec
                : ofKernel;
    }
}
