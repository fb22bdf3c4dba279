package io.kubepods.diagnosis.problems;

import static java.util.Objects.requireNonNull;

import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.diagnosis.readers.Consumption;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An owner or a system service, with what it has used while pods waited. Amounts are millicores or bytes.
 *
 * @param parts at least one
 */
public record Suspect(Resource resource, List<Consumption> parts) {
    /** A batch workload is named if each other one beside it has used less than this share of its amount. */
    private static final double MINOR_SHARE = 0.25;

    /** Has the values to sort by, which take long to compute. */
    private record Ranked(Suspect suspect, double excess, String name) {}

    /** Returns the furthest above its requests first. */
    static List<Suspect> rank(List<Consumption> uses, Resource resource) {
        return uses.stream()
                .collect(Collectors.groupingBy(
                        each -> group(each.pod(), each.name()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(parts -> new Suspect(resource, parts))
                .map(each -> new Ranked(each, each.excess(), each.name()))
                .sorted(Comparator.comparingDouble(Ranked::excess).reversed().thenComparing(Ranked::name))
                .map(Ranked::suspect)
                .toList();
    }

    /** Each run of batch work may have an owner of its own, so batch pods count together by namespace and container. */
    private static Object group(@Nullable Pod pod, String name) {
        if (pod == null) {
            return name;
        }
        return pod.isBatch() ? List.of(pod.namespace(), name) : Owner.of(pod);
    }

    /** The container or service that has used the most. */
    public Consumption largest() {
        return Collections.max(parts, Comparator.comparingDouble(Suspect::used));
    }

    /** Returns null for a service. */
    public @Nullable Owner owner() {
        Consumption largest = largest();
        Pod pod = largest.pod();
        if (pod == null) {
            return null;
        }
        boolean areSeveral = parts.stream()
                .anyMatch(each -> each.amount() > MINOR_SHARE * largest.amount()
                        && !requireNonNull(each.pod()).workload().equals(pod.workload()));
        return areSeveral ? Owner.ofBatchPods(pod.namespace()) : Owner.of(pod);
    }

    /** NAMESPACE/WORKLOAD, or the path of the service's cgroup. */
    public String name() {
        Owner owner = owner();
        return owner == null ? largest().name() : owner.path();
    }

    public boolean includes(Pod pod) {
        Consumption any = parts.getFirst();
        return group(pod, any.name()).equals(group(any.pod(), any.name()))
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

    private static double used(Consumption use) {
        return use.presence() * use.amount();
    }

    /** The sum of its pods' requests. It takes whole pods, because the containers of a pod share their CPU time. */
    double requested() {
        Map<String, Double> requests = new HashMap<>();
        Map<List<String>, Double> presences = new HashMap<>();
        for (Consumption each : parts) {
            Pod pod = each.pod();
            if (pod != null) {
                double presence = presences.merge(List.of(pod.uid(), each.name()), each.presence(), Double::sum);
                long request = resource.in(pod.info().resources().requests());
                requests.merge(pod.uid(), presence * Math.max(0, request), Math::max);
            }
        }
        return requests.values().stream().mapToDouble(each -> each).sum();
    }

    double excess() {
        return Math.max(0, used() - requested());
    }
}
