package io.kubepods.plugin.advise;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.fetch.Agents;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds out whether Prometheus has only a part of the history. An earlier replica may have run on any node, so
 * Prometheus must know all agents. Each query may reach another server, so two <em>proofs</em> are added to it: the
 * number of known agents, and the observed seconds. For example, 20 agents are ready, of which 5 are new. A tenth may
 * be unknown for being new, so each answer must know 18.
 */
final class Completeness {
    /** The age from which Prometheus should know a pod. It needs a scrape and an evaluation of the rules. */
    private static final Duration DELAY = Duration.ofMinutes(10);

    /** The longest outage that the hourly maxima bridge. */
    private static final Duration BRIDGED = Duration.ofHours(5);

    /** The characters that the names of the agents' DaemonSets may add to each query. */
    private static final int ROOM_FOR_NAMES = 500;

    private final long expectedAgents;
    private final String proofs;
    private final DoubleSummaryStatistics knownAgents = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics observedSeconds = new DoubleSummaryStatistics();

    /** Builds the proofs. {@code cluster} is a PromQL matcher, and {@code scope} also matches the workloads. */
    Completeness(List<Agents.Member> all, String cluster, String scope, Duration range, Instant now) {
        List<Agents.Member> agents = ofLargestDaemonSets(all);
        List<Agents.Member> ready =
                agents.stream().filter(Agents.Member::isReady).toList();
        long newAgents = ready.stream()
                .filter(each -> !shouldBeKnown(each.created(), now))
                .count();
        expectedAgents = ready.size() - Math.min(newAgents, ready.size() / 10); // after a rollout, all are new
        String daemonSets = String.join(
                ", ",
                cluster,
                "workload_kind=\"DaemonSet\"",
                "namespace=~" + anyOf(agents, Agents.Member::namespace),
                "workload=~" + anyOf(agents, Agents.Member::daemonSet));
        proofs = proof(
                        "agents",
                        "sum(max by (namespace, workload) (last_over_time(workload:kubepods_pods:count{" + daemonSets
                                + "}[1h])))")
                + proof(
                        "seconds",
                        "max(sum_over_time(workload_container:kubepods_recommendation_observed_seconds:sum1h{" + scope
                                + "}[" + range.toSeconds() + "s]))");
    }

    /** Leaves out the smallest DaemonSets if their names would make the queries too long. */
    private static List<Agents.Member> ofLargestDaemonSets(List<Agents.Member> agents) {
        List<List<Agents.Member>> daemonSets = new ArrayList<>(agents.stream()
                .collect(Collectors.groupingBy(each -> each.namespace() + "/" + each.daemonSet()))
                .values());
        daemonSets.sort(Comparator.comparingInt(members -> -members.size()));
        List<Agents.Member> kept = new ArrayList<>();
        int length = 0;
        for (List<Agents.Member> members : daemonSets) {
            length += members.getFirst().namespace().length()
                    + members.getFirst().daemonSet().length();
            if (length <= ROOM_FOR_NAMES) {
                kept.addAll(members);
            }
        }
        return kept;
    }

    /** True if a pod with this creationTimestamp is old enough to be known. In this format, texts sort like times. */
    static boolean shouldBeKnown(String created, Instant now) {
        return created.compareTo(now.minus(DELAY).toString()) < 0;
    }

    private static String anyOf(List<Agents.Member> agents, Function<Agents.Member, String> name) {
        return JsonMapper.shared()
                .writeValueAsString(agents.stream().map(name).distinct().collect(Collectors.joining("|")));
    }

    private static String proof(String name, String expression) {
        return " or label_replace(" + expression + ", \"proof\", \"" + name + "\", \"\", \"\")";
    }

    /** Runs the query together with the proofs, and records those. Their series stay in the result. */
    JsonNode query(Prometheus.Store store, String expression) throws IOException, InterruptedException {
        JsonNode result = store.query("(" + expression + ")" + proofs);
        knownAgents.accept(value(result, "agents"));
        observedSeconds.accept(value(result, "seconds"));
        return result;
    }

    private static double value(JsonNode result, String proof) {
        return result.valueStream()
                .filter(series -> text(series.path("metric"), "proof").equals(proof))
                .mapToDouble(series -> series.at("/value/1").asDouble(0))
                .sum();
    }

    /**
     * Returns why the history is partial, if the proofs show that. Call after all queries. A store that hides the
     * agents' namespace can be checked only by the pods of each workload.
     */
    Optional<String> problem() {
        if (knownAgents.getMax() > 0 && knownAgents.getMin() < expectedAgents) {
            return Optional.of("Prometheus knows only " + Math.round(knownAgents.getMin()) + " of " + expectedAgents
                    + " agents. It is a shard, cannot scrape some nodes, or has not seen new ones yet.");
        }
        if (observedSeconds.getMax() - observedSeconds.getMin() > BRIDGED.toSeconds()) {
            return Optional.of("The answers came from several servers with histories of different lengths.");
        }
        return Optional.empty();
    }
}
