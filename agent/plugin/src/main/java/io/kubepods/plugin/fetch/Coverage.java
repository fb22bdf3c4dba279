package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.problems.HumanUnits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says how complete an answer is.
 *
 * @param nodes the number of nodes that matter
 * @param unanswered the reason for each node that gave no answer, or an incomplete one
 * @param notes what else may be missing
 * @param noAgent null unless a part of the answer is from Kubernetes alone
 */
public record Coverage(
        int nodes,
        Map<String, String> unanswered,
        List<String> notes,
        @Nullable NoAgent noAgent) {
    /**
     * Says where Kubernetes is the only source.
     *
     * @param everywhere true if no agent was asked
     * @param nodes the Windows and virtual nodes, which cannot run an agent; empty if {@code everywhere} is true
     * @param error why no agent was found; null if the user has asked for none
     */
    public record NoAgent(
            boolean everywhere,
            List<String> nodes,
            @Nullable String error) {}

    /** Returns the coverage if no agent was asked. With an error, all these nodes count as unanswered. */
    static Coverage withoutAgents(Set<String> nodes, @Nullable String error) {
        return new Coverage(nodes.size(), Map.of(), List.of(), new NoAgent(true, List.of(), error))
                .withIncomplete(error == null ? Set.of() : nodes, "no agent was found");
    }

    Coverage withVirtualNodes(List<String> names) {
        return names.isEmpty() ? this : new Coverage(nodes, unanswered, notes, new NoAgent(false, names, null));
    }

    public boolean lacksAllAgents() {
        return noAgent != null && noAgent.everywhere;
    }

    /** True if no agent was asked at all, or the node cannot run one. False if its agent has failed to answer. */
    public boolean lacksAgent(String node) {
        return noAgent != null && (noAgent.everywhere || noAgent.nodes.contains(node));
    }

    public @Nullable String error() {
        return noAgent == null ? null : noAgent.error;
    }

    public Coverage with(String note) {
        return new Coverage(
                nodes,
                unanswered,
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                noAgent);
    }

    /** Adds a note about the pods for which a check has failed because of a bug, if there are any. */
    public Coverage withFailedChecks(Set<String> pods) {
        return pods.isEmpty()
                ? this
                : with("Not checked in full: " + HumanUnits.count(pods.size(), "pod") + ", such as "
                        + pods.iterator().next() + ". Please report this bug, with the output of explain.");
    }

    /** Marks these nodes' answers as incomplete. */
    Coverage withIncomplete(Set<String> incomplete, String reason) {
        Map<String, String> all = new TreeMap<>(unanswered);
        incomplete.forEach(node -> all.putIfAbsent(node, reason));
        return new Coverage(nodes, all, notes, noAgent);
    }

    /** Returns the entries of {@link #unanswered} without the nodes for which {@link #lacksAgent} is true. */
    public Map<String, String> failedAgents() {
        Map<String, String> failed = new TreeMap<>(unanswered);
        failed.keySet().removeIf(this::lacksAgent);
        return failed;
    }

    public int answered() {
        return nodes - failedAgents().size();
    }
}
