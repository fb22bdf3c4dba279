package io.kubepods.agent.contract;

import io.kubepods.agent.Agent;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.metrics.AllFamilies;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.LocalHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The names and labels of all series that the agent can serve, to check rules, dashboards and documentation. */
final class ServedSeries {
    private final Map<String, Set<String>> labels = new HashMap<>();

    private ServedSeries() {}

    /** @param directory must be empty */
    static ServedSeries of(Path directory) throws Exception {
        ServedSeries served = new ServedSeries();
        AllFamilies.ofTheNode().forEach(served::add);
        served.labels.put("kubepods_pod_labels", Set.of("namespace", "pod", "label_team"));
        served.addTheAgentsOwn(directory);
        return served;
    }

    Set<String> labels(String name) {
        return labels.getOrDefault(name, Set.of());
    }

    boolean has(String name) {
        return labels.containsKey(name);
    }

    /** Adds the series of recording rules, with the labels by which they are grouped, or else those of their first metric. */
    void addRecorded(List<JsonNode> rules) {
        for (JsonNode rule : rules) {
            if (rule.has("record")) {
                PromQl query = PromQl.of(rule.path("expr").asString());
                Set<String> own = labels.computeIfAbsent(rule.path("record").asString(), _ -> new HashSet<>());
                String first = query.selectors().getFirst().metric();
                own.addAll(query.grouping());
                own.addAll(rule.path("labels").propertyNames());
                if (query.grouping().isEmpty() || first.endsWith(":condition")) {
                    own.addAll(labels(first));
                }
            }
        }
    }

    private void add(Family<?> family) {
        Set<String> own = new HashSet<>(subject(family.name()));
        own.addAll(family.labels());
        family.texts().forEach(text -> own.add(text.label()));
        if (family.type() == Family.Type.HISTOGRAM) {
            labels.put(family.name() + "_count", own);
            labels.put(family.name() + "_sum", own);
            Set<String> bucket = new HashSet<>(own);
            bucket.add("le");
            labels.put(family.name() + "_bucket", bucket);
        }
        labels.put(family.name(), own);
    }

    private static Set<String> subject(String family) {
        return family.matches("kubepods_(container_|alert|ooms_).*")
                ? Set.of("namespace", "pod", "workload_kind", "workload", "container")
                : family.startsWith("kubepods_pod_")
                        ? Set.of("namespace", "pod", "workload_kind", "workload")
                        : family.startsWith("kubepods_slice_") ? Set.of("slice") : Set.of();
    }

    private void addTheAgentsOwn(Path directory) throws Exception {
        try (FullAgent full = new FullAgent(directory)) {
            Agent agent = full.agent;
            System.gc(); // the JVM's metric of pauses appears after the first pause
            for (String late :
                    List.of("kubepods_agent_pod_watch_last_event_timestamp_seconds", "jvm_gc_pause_seconds_sum")) {
                Wait.until(late, () -> !Exposition.of(samples(agent), late).isEmpty());
            }
            Set<String> families = Set.copyOf(labels.keySet());
            for (Sample sample : samples(agent)) {
                if (!families.contains(sample.name())) {
                    labels.computeIfAbsent(sample.name(), _ -> new HashSet<>())
                            .addAll(sample.labels().keySet());
                }
            }
        }
    }

    private static List<Sample> samples(Agent agent) throws IOException, InterruptedException {
        return Exposition.parse(LocalHttp.body(agent, "/metrics"));
    }
}
