package io.kubepods.agent.state;

import io.kubepods.ends.oom.OomCause;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.termination.Instances;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.ends.termination.TerminationCount;
import io.kubepods.linux.cgroup.Value;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The fields, values and records in a state file that this version does not know. They are written back, so that a rollback loses nothing. A
 * field stays as long as the record that has it.
 */
final class LaterState {
    /** The fields by which an element of a list is found again after its other fields have changed. */
    private static final List<List<String>> IDENTITIES = List.of(
            List.of("/id"),
            List.of("/uid"),
            List.of("/key"),
            List.of("/podUid", "/time", "/containerId", "/containers/0/containerId"));

    /** Each puts one part back into the tree of a new file. */
    private final List<Consumer<JsonNode>> parts = new ArrayList<>();

    private int unreadRecords;

    /** Returns a copy of the file without what this version cannot read. Records of which it can read nothing are removed from both. */
    JsonNode readable(JsonNode file) {
        JsonNode copy = file.deepCopy();
        for (JsonNode incident : copy.at("/ooms/incidents")) {
            replaceCause(incident, OomCause.values());
            if (incident instanceof ObjectNode fields) { // an earlier build did not write these two
                fields.putIfAbsent("unattributedBytes", LongNode.valueOf(Value.ABSENT));
                fields.putIfAbsent("limitSource", StringNode.valueOf(""));
            }
        }
        for (String list : List.of("/terminations/records", "/terminations/olderKills")) {
            for (JsonNode end : copy.at(list)) {
                replaceCause(end, TerminationCause.values());
                replaceCause(end.path("oom"), OomCause.values());
            }
            removeUnreadable(file, copy, list, Termination.class);
        }
        removeUnreadable(file, copy, "/ooms/incidents", OomIncident.class);

        removeUnreadable(file, copy, "/terminations/counts", TerminationCount.class);
        if (copy.at("/terminations/instances") instanceof ObjectNode instances
                && !makeReadable(instances, Instances.class)) {
            copy.withObject("/terminations").remove("instances");
            file.withObject("/terminations").remove("instances");
        }
        return copy;
    }

    private static void replaceCause(JsonNode record, Enum<?>[] known) {
        String cause = record.path("cause").stringValue("UNKNOWN");
        if (record instanceof ObjectNode fields
                && Stream.of(known).noneMatch(each -> each.name().equals(cause))) {
            fields.put("cause", "UNKNOWN").put("laterCause", cause.toLowerCase(Locale.ROOT));
        }
    }

    private void removeUnreadable(JsonNode file, JsonNode copy, String list, Class<?> type) {
        if (!(file.at(list) instanceof ArrayNode written && copy.at(list) instanceof ArrayNode records)) {
            return;
        }
        for (int i = records.size() - 1; i >= 0; i--) {
            if (!makeReadable(records.get(i), type)) {
                records.remove(i);
                JsonNode unread = written.remove(i);
                int index = i;
                parts.add(0, next -> next.withArray(list).insert(index, unread));
                unreadRecords++;
            }
        }
    }

    /** Removes optional parts until the rest can be read. Returns false if that is not enough. */
    private static boolean makeReadable(JsonNode record, Class<?> type) {
        while (true) {
            try {
                return StateJson.MAPPER.treeToValue(record, type) != null;
            } catch (JacksonException e) {
                if (!removeInnermostField(record, e.getPath())) {
                    return false;
                }
            } catch (DateTimeException e) {
                return false;
            }
        }
    }

    private static boolean removeInnermostField(JsonNode node, List<JacksonException.Reference> path) {
        if (path.isEmpty()) {
            return false;
        }
        String name = path.get(0).getPropertyName();
        JsonNode child = name == null ? node.path(path.get(0).getIndex()) : node.path(name);
        return removeInnermostField(child, path.subList(1, path.size()))
                || (node instanceof ObjectNode fields && fields.remove(name) != null);
    }

    /** @param known the file as this version writes it, before anything has changed */
    void keepDifferences(JsonNode file, JsonNode known) {
        parts.addAll(0, differences(file, known));
    }

    private static List<Consumer<JsonNode>> differences(JsonNode written, JsonNode known) {
        List<Consumer<JsonNode>> found = new ArrayList<>();
        written.forEachEntry((name, value) -> {
            JsonNode before = known.path(name);
            if (haveSameShape(value, before)) {
                differences(value, before).forEach(part -> found.add(next -> part.accept(next.path(name))));
            } else if (!value.equals(before)) {
                found.add(next -> replace(next, name, before, value));
            }
        });
        for (int i = 0; written.isArray() && i < written.size(); i++) {
            List<Consumer<JsonNode>> inside = differences(written.get(i), known.get(i));
            if (!inside.isEmpty()) {
                Predicate<JsonNode> isSame = sameAs(known.get(i));
                found.add(next -> next.valueStream()
                        .filter(isSame)
                        .findFirst()
                        .ifPresent(element -> inside.forEach(part -> part.accept(element))));
            }
        }
        return found;
    }

    private static boolean haveSameShape(JsonNode one, JsonNode other) {
        return (one.isObject() && other.isObject()) || (one.isArray() && other.isArray() && one.size() == other.size());
    }

    /** A value that this agent has changed since is newer. */
    private static void replace(JsonNode record, String name, JsonNode before, JsonNode value) {
        if (record instanceof ObjectNode fields && fields.path(name).equals(before)) {
            fields.set(name, value);
        }
    }

    private static Predicate<JsonNode> sameAs(JsonNode element) {
        for (List<String> fields : IDENTITIES) {
            if (element.hasNonNull(fields.get(0).substring(1))) {
                List<JsonNode> identity = fields.stream().map(element::at).toList();
                return other -> fields.stream().map(other::at).toList().equals(identity);
            }
        }
        return element::equals;
    }

    int unreadRecords() {
        return unreadRecords;
    }

    byte[] addTo(byte[] file) {
        if (parts.isEmpty()) {
            return file;
        }
        JsonNode next = StateJson.MAPPER.readTree(file);
        parts.forEach(part -> part.accept(next));
        return StateJson.MAPPER.writeValueAsBytes(next);
    }
}
