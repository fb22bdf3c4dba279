package io.kubepods.diagnosis.problems;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.readers.Consumption;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A workload or a system service, with what it has used while pods waited. Amounts are millicores or bytes. For
 * example, two replicas each request 500m, and use 800m during all waits. Their excess is 1600m - 1000m = 600m.
 *
 * @param parts the use of each container, or of the service; at least one
 */
public record Suspect(Resource resource, List<Consumption> parts) {
    /** A batch workload is named if each other one beside it has used less than this share of its amount. */
    private static final double MINOR_SHARE = 0.25;

    /** A suspect with its cached sort keys, which take long to compute. */
    private record Ranked(Suspect suspect, double excess, String name) {}

    /** Groups the uses into suspects, and returns them with the largest {@link #excess} first. */
    static List<Suspect> rank(List<Consumption> uses, Resource resource) {
        return uses.stream()
                .collect(Collectors.groupingBy(
                        each -> groupKey(each.pod(), each.name()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(parts -> new Suspect(resource, parts))
                .map(each -> new Ranked(each, each.excess(), each.name()))
                .sorted(Comparator.comparingDouble(Ranked::excess).reversed().thenComparing(Ranked::name))
                .map(Ranked::suspect)
                .toList();
    }

    /** Returns the key that all uses of one suspect share. The pod is null for a system service. */
    private static Object groupKey(@Nullable Pod pod, String name) {
        // Each run of batch work may have an owner of its own, so batch pods are grouped by namespace and container.
        if (pod == null) {
            return name;
        }
        return pod.isBatch() ? List.of(pod.namespace(), name) : Owner.of(pod);
    }

    /** The container or service that has used the most. */
    public Consumption largest() {
        return Collections.max(parts, Comparator.comparingDouble(Suspect::used));
    }

    /** Returns the owner, or null for a service. Several batch workloads of similar size get one common owner. */
    public @Nullable Owner owner() {
        Consumption largest = largest();
        Pod pod = largest.pod();
        if (pod == null) {
            return null;
        }
        boolean hasSeveralWorkloads = parts.stream()
                .anyMatch(each -> each.amount() > MINOR_SHARE * largest.amount()
                        && !requireNonNull(each.pod()).workload().equals(pod.workload()));
        return hasSeveralWorkloads ? Owner.ofBatchPods(pod.namespace()) : Owner.of(pod);
    }

    /** NAMESPACE/WORKLOAD, or the path of the service's cgroup. */
    public String name() {
        Owner owner = owner();
        return owner == null ? largest().name() : owner.path();
    }

    /** Returns true if the pod belongs to this suspect. A batch pod must also have the suspect's container. */
    public boolean includes(Pod pod) {
        Consumption any = parts.getFirst();
        return groupKey(pod, any.name()).equals(groupKey(any.pod(), any.name()))
                && (!pod.isBatch()
                        || pod.info()
                                .spec()
                                .allContainers()
                                .anyMatch(each -> each.name().equals(any.name())));
    }

    double used() {
        return parts.stream().mapToDouble(Suspect::used).sum();
    }

    /** The use of containers in their first minutes, in which most programs are busy. Batch work does not count, because that may be its whole run. */
    double usedForStarts() {
        return parts.stream()
                .filter(each ->
                        each.isStart() && each.pod() != null && !each.pod().isBatch())
                .mapToDouble(Suspect::used)
                .sum();
    }

    /** Returns the amount, weighted by the share of the waits during which the container or service existed. */
    private static double used(Consumption use) {
        return use.presence() * use.amount();
    }

    /** The sum of its pods' requests. It takes whole pods, because the containers of a pod share their CPU time. */
    double requested() {
        Map<String, Double> requestByPod = new HashMap<>();
        Map<List<String>, Double> presences = new HashMap<>();
        for (Consumption each : parts) {
            Pod pod = each.pod();
            if (pod != null) {
                double presence = presences.merge(List.of(pod.uid(), each.name()), each.presence(), Double::sum);
                long request = resource.in(pod.info().resources().requests());
                requestByPod.merge(pod.uid(), presence * Math.max(0, request), Math::max);
            }
        }
        return requestByPod.values().stream().mapToDouble(each -> each).sum();
    }

    /** Returns the use above the requests; 0 if there is none. */
    double excess() {
        return Math.max(0, used() - requested());
    }
}
