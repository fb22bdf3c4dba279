package io.kubepods.plugin.advise;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.pods.PodReader;
import io.kubepods.plugin.fetch.Agents;
import io.kubepods.plugin.fetch.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the Services of Prometheus or a compatible store, as NAMESPACE/SERVICE:PORT. */
final class StoreServices {
    /** The Services of the Prometheus Operator, of the chart prometheus, and of VictoriaMetrics. */
    private static final List<String> SELECTORS = List.of(
            "operated-prometheus=true", "app.kubernetes.io/name in (prometheus,vmsingle,victoria-metrics-single)");

    /** The chart writes its value plugin.prometheus into this annotation of the agents' DaemonSet. */
    private static final String CHOSEN_ANNOTATION = "kubepods-exporter/prometheus";

    private static final int MAX_IN_NOTE = 5;

    private StoreServices() {}

    /**
     * Returns only Services that the agents' administrator has chosen or created. Any tenant can label a Service and answer what it likes.
     *
     * @param notes gets the names of untrusted Services, if no trusted one exists
     */
    static Set<String> trusted(Cluster cluster, List<Agents.Member> agents, List<String> notes)
            throws IOException, InterruptedException {
        Set<String> namespaces = agents.stream().map(Agents.Member::namespace).collect(Collectors.toSet());
        Set<String> trusted = new LinkedHashSet<>();
        for (String namespace : namespaces) {
            cluster.list(
                    "apps/v1/daemonsets",
                    namespace,
                    "",
                    "",
                    each -> trusted.add(text(each.at("/metadata/annotations"), CHOSEN_ANNOTATION)));
        }
        trusted.removeIf(Prometheus.SERVICE.asMatchPredicate().negate());
        if (!trusted.isEmpty()) {
            return trusted;
        }
        Set<String> others = new LinkedHashSet<>();
        for (String labels : SELECTORS) {
            cluster.list("services", "", labels, "", service -> {
                String namespace = text(service.path("metadata"), "namespace");
                String name = namespace + "/" + text(service.path("metadata"), "name") + ":"
                        + service.at("/spec/ports/0/port").asInt(80);
                (namespaces.contains(namespace) ? trusted : others).add(name);
            });
        }
        if (trusted.isEmpty() && !others.isEmpty()) {
            notes.add("Not used, because anyone can give a Service the labels of Prometheus: "
                    + others.stream().limit(MAX_IN_NOTE).collect(Collectors.joining(", "))
                    + ". Choose yours with --prometheus, or with the chart's plugin.prometheus.");
        }
        return trusted;
    }

    /** Says why the Service may not reach all of the history. prometheus-operated selects all shards and all Prometheus objects of its namespace. */
    static Optional<String> problem(Cluster cluster, String namespace, String name)
            throws IOException, InterruptedException {
        List<String> selector = new ArrayList<>();
        Set<List<Object>> stores = new HashSet<>();
        try {
            cluster.list(
                    "services",
                    namespace,
                    "",
                    "metadata.name=" + name,
                    service -> service.at("/spec/selector")
                            .forEachEntry((key, value) -> selector.add(key + "=" + value.asString(""))));
            if (!selector.isEmpty()) {
                cluster.list(
                        "pods",
                        namespace,
                        String.join(",", selector),
                        "",
                        json -> PodReader.read(json, Set.of())
                                .filter(pod -> !pod.info().hasEnded())
                                .ifPresent(pod -> stores.add(List.of(
                                        pod.workload(),
                                        text(json.at("/metadata/labels"), "operator.prometheus.io/shard")))));
            }
        } catch (Cluster.ForbiddenException e) {
            return Optional.of(
                    "Cannot check whether the Service " + name + " selects several shards. " + e.getMessage());
        }
        return stores.size() > 1
                ? Optional.of("The Service " + name + " selects " + stores.size()
                        + " shards or separate servers, and each query reaches one of them.")
                : Optional.empty();
    }
}
