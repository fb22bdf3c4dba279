package io.kubepods.alert;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.Alert;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.ResourceSetting;
import io.kubepods.measure.node.Consumption;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.sizing.CulpritValues;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workload or a system service, with what it has used while pods waited.
 *
 * @param name NAMESPACE/WORKLOAD, or the path of the service's cgroup
 */
record Suspect(String name, Resource resource, List<Consumption> parts) {
    /** The furthest above its requests first. */
    static List<Suspect> all(Stream<Consumption> uses, Resource resource) {
        return uses
                .collect(Collectors.groupingBy(
                        each -> each.pod() == null
                                ? each.name()
                                : nameOf(each.pod().namespace(), each.pod().workload()),
                        TreeMap::new,
                        Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> new Suspect(each.getKey(), resource, each.getValue()))
                .sorted(Comparator.comparingDouble(Suspect::excess).reversed())
                .toList();
    }

    /** Each Job of a CI system has a name of its own, so the Jobs of a namespace count together. */
    private static String nameOf(String namespace, Workload workload) {
        return namespace + "/" + (workload.kind().equals("Job") ? "*" : workload.name());
    }

    boolean includes(String namespace, Workload workload) {
        return name.equals(nameOf(namespace, workload));
    }

    /** Null for a service. */
    @Nullable
    Pod pod() {
        return largest().pod();
    }

    private Consumption largest() {
        return Collections.max(parts, Comparator.comparingDouble(each -> each.presence() * each.amount()));
    }

    double used() {
        return parts.stream()
                .mapToDouble(each -> each.presence() * each.amount())
                .sum();
    }

    /** The containers of a pod share its request. */
    double excess() {
        Map<String, Double> requests = new HashMap<>();
        Map<List<String>, Double> presences = new HashMap<>();
        for (Consumption each : parts) {
            Pod pod = each.pod();
            if (pod != null) {
                double presence = presences.merge(List.of(pod.uid(), each.name()), each.presence(), Double::sum);
                requests.merge(
                        pod.uid(),
                        presence
                                * Math.max(
                                        0,
                                        resource.in(PodResources.of(pod.info().spec())
                                                .requests())),
                        Math::max);
            }
        }
        return used() - requests.values().stream().mapToDouble(each -> each).sum();
    }

    /** The labels that send an alert to its owner, with the value to set for its largest container. */
    AlertLabels labels(Alert alert, String problem) {
        Pod pod = pod();
        if (pod == null) {
            return AlertLabels.ofNode(alert, problem, "system_service", name);
        }
        Consumption largest = largest();
        boolean areSeveralJobs = parts.stream()
                .anyMatch(each -> each.amount() > largest.amount() / 4
                        && !requireNonNull(each.pod()).workload().equals(pod.workload()));
        Resources now = pod.info().spec().container(largest.name()).resources();
        long limit = resource.limit(now);
        Optional<ResourceSetting> fix = CulpritValues.of(resource, now, Math.round(largest.amount()));
        return new AlertLabels(
                alert.label(),
                pod.namespace(),
                "",
                areSeveralJobs || pod.isEphemeral(largest.name()) ? "" : largest.name(),
                problem,
                "workload",
                limit > 0 && !areSeveralJobs ? text(limit) : "",
                fix.map(ResourceSetting::name).orElse(""),
                fix.map(each -> text(each.recommended())).orElse(""),
                false,
                areSeveralJobs ? new Workload("Job", "") : pod.workload(),
                pod.info().labels(),
                areSeveralJobs ? name : pod.namespace() + "/" + pod.workload().name(),
                null);
    }

    private String text(long amount) {
        return resource == Resource.CPU ? QuantityText.milliCpu(amount) : QuantityText.bytes(amount);
    }
}
