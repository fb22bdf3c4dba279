package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.objects.Api;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lists the differences between two templates of a pod. It shows a value only for fields that cannot hold a secret, and otherwise the name. */
final class TemplateChanges {
    /** The only change that {@code kubectl rollout restart} makes. */
    static final String RESTART = "annotation kubectl.kubernetes.io/restartedAt";

    private static final int MAX_CHANGES = 12;

    /** The fields whose values are shown. The path of a probe is not among them, because it can have a token. */
    private static final Pattern SHOWN = Pattern.compile(
            "image(PullPolicy)?|workingDir|serviceAccountName|hostNetwork|(resources|nodeSelector)\\..*|securityContext\\.\\w+"
                    + "|\\w+Probe\\.(\\w+(Seconds|Threshold)|\\w+\\.(port|scheme))");

    /** The objects whose fields are compared one by one. */
    private static final Pattern OPENED =
            Pattern.compile("resources(\\.(limits|requests))?|securityContext|nodeSelector");

    private static final Pattern PROBE = Pattern.compile("\\w+Probe(\\.(httpGet|tcpSocket|grpc))?");

    private final List<String> changes = new ArrayList<>();

    private TemplateChanges() {}

    /**
     * Returns the changes, such as "image a → b". Those of {@code container} come first, and lack its name. Null stands
     * for the first container.
     */
    static List<String> between(JsonNode before, JsonNode after, @Nullable String container) {
        TemplateChanges all = new TemplateChanges();
        all.compareContainers(before.path("spec"), after.path("spec"), container);
        all.compareFields("", "", before.path("spec"), after.path("spec"));
        all.compareKeys("annotation ", before.at("/metadata/annotations"), after.at("/metadata/annotations"));
        all.compareKeys("label ", before.at("/metadata/labels"), after.at("/metadata/labels"));
        List<String> changes = all.changes;
        changes.remove("label pod-template-hash");
        return changes.size() <= MAX_CHANGES
                ? changes
                : Stream.concat(
                                changes.stream().limit(MAX_CHANGES),
                                Stream.of((changes.size() - MAX_CHANGES) + " more"))
                        .toList();
    }

    private void compareContainers(JsonNode oldSpec, JsonNode newSpec, @Nullable String container) {
        JsonNode before = byKey(elements(oldSpec, "containers", "initContainers"), "name");
        JsonNode after = byKey(elements(newSpec, "containers", "initContainers"), "name");
        String first = Objects.requireNonNullElse(container, text(newSpec.at("/containers/0"), "name"));
        changed(before, after)
                .sorted(Comparator.comparing(name -> !name.equals(first)))
                .forEach(name -> {
                    if (before.has(name) && after.has(name)) {
                        compareFields(
                                name.equals(first) ? "" : "container " + name + ": ",
                                "",
                                before.path(name),
                                after.path(name));
                    } else {
                        changes.add("container " + name + addedOrRemoved(before.path(name), after.path(name)));
                    }
                });
    }

    private void compareFields(String owner, String prefix, JsonNode before, JsonNode after) {
        changed(before, after).forEach(name -> compareField(owner, prefix + name, before.path(name), after.path(name)));
    }

    private void compareField(String owner, String path, JsonNode before, JsonNode after) {
        switch (path) {
            case "containers", "initContainers", "serviceAccount" -> {} // the last is a copy of serviceAccountName
            case "env" -> compareEntries(owner, before, after, "name");
            case "volumes" -> compareEntries("volume ", before, after, "name");
            case "volumeMounts" -> compareEntries(owner + "mount ", before, after, "mountPath");
            default -> {
                if (OPENED.matcher(path).matches()
                        || (PROBE.matcher(path).matches() && before.isObject() && after.isObject())) {
                    compareFields(owner, path + ".", before, after);
                } else if (SHOWN.matcher(path).matches() && !before.isContainer() && !after.isContainer()) {
                    changes.add(owner + path.replaceFirst("^resources\\.", "") + " " + shownValue(before) + " → "
                            + shownValue(after));
                } else {
                    changes.add(owner + path + addedOrRemoved(before, after));
                }
            }
        }
    }

    private void compareEntries(String noun, JsonNode oldList, JsonNode newList, String key) {
        JsonNode before = byKey(oldList, key);
        JsonNode after = byKey(newList, key);
        changed(before, after)
                .forEach(name -> changes.add(noun + name + addedOrRemoved(before.path(name), after.path(name))));
    }

    private void compareKeys(String noun, JsonNode before, JsonNode after) {
        changed(before, after).forEach(name -> changes.add(noun + name));
    }

    private static Stream<String> changed(JsonNode before, JsonNode after) {
        return Stream.concat(after.propertyNames().stream(), before.propertyNames().stream())
                .distinct()
                .filter(name -> !before.path(name).equals(after.path(name)));
    }

    private static JsonNode byKey(Iterable<JsonNode> list, String key) {
        ObjectNode object = JsonMapper.shared().createObjectNode();
        list.forEach(each -> object.set(text(each, key), each));
        return object;
    }

    private static String addedOrRemoved(JsonNode before, JsonNode after) {
        if (before.isMissingNode()) {
            return " (added)";
        }
        return after.isMissingNode() ? " (removed)" : "";
    }

    /** Returns the value as text, with an image's digest shortened. */
    private static String shownValue(JsonNode value) {
        return value.isMissingNode()
                ? "none"
                : Api.bounded(value.asString("")).replaceFirst("(@sha256:\\w{12})\\w+", "$1…");
    }
}
