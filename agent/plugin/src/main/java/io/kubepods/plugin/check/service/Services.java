package io.kubepods.plugin.check.service;

import io.kubepods.diagnosis.problems.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Services and pods of some namespaces.
 *
 * @param backends the pods and templates by namespace. A namespace is either complete or absent
 * @param listening the addresses of one ready pod, for the workloads whose agent was asked
 * @param judged the Services that the user has asked about
 */
public record Services(
        Map<String, List<Service>> byNamespace,
        Map<String, Set<Backend>> backends,
        Map<ObjectRef, List<String>> listening,
        List<Service> judged) {
    public static final Services UNKNOWN = new Services(Map.of(), Map.of(), Map.of(), List.of());

    public Stream<Backend> in(String namespace) {
        return backends.getOrDefault(namespace, Set.of()).stream();
    }

    public List<Backend> behind(Service service) {
        return in(service.ref().namespace())
                .filter(each -> service.selects(each.labels()))
                .toList();
    }

    public Stream<Service> all() {
        return byNamespace.values().stream().flatMap(List::stream);
    }

    /** True if another Service reaches a declared port of this backend. */
    boolean isServed(Backend backend, Service except) {
        return byNamespace.getOrDefault(except.ref().namespace(), List.of()).stream()
                .anyMatch(each -> !each.equals(except)
                        && each.routes()
                        && each.selects(backend.labels())
                        && each.targetsDeclaredPort(backend));
    }
}
