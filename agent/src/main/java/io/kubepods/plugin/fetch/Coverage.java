package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.HumanUnits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says how complete an answer is.
 *
 * @param nodes the number of nodes that matter
 * @param unanswered the reason for each of them that gave no answer, or an incomplete one
 * @param notes what else may be missing
 */
public record Coverage(int nodes, Map<String, String> unanswered, List<String> notes) {
    public Coverage with(String note) {
        return new Coverage(
                nodes,
                unanswered,
                Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    /** @param pods those for which a check has failed because of a bug */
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
        return new Coverage(nodes, all, notes);
    }

    public int answered() {
        return nodes - unanswered.size();
    }
}
