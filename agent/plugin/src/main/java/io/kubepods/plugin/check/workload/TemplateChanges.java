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
    /** {@code kubectl rollout restart} changes only this. */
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

    /** @param container its changes come first, and without its name; null for the first one */
    static List<String> between(JsonNode before, JsonNode after, @Nullable String container) {
        TemplateChanges all = new TemplateChanges();
        all.containers(before.path("spec"), after.path("spec"), container);
        all.fields("", "", before.path("spec"), after.path("spec"));
        all.names("annotation ", before.at("/metadata/annotations"), after.at("/metadata/annotations"));
        all.names("label ", before.at("/metadata/labels"), after.at("/metadata/labels"));
        List<String> changes = all.changes;
        changes.remove("label pod-template-hash");
        return changes.size() <= MAX_CHANGES
                ? changes
                : Stream.concat(
                                changes.stream().limit(MAX_CHANGES),
                                Stream.of((changes.size() - MAX_CHANGES) + " more"))
                        .toList();
    }

    private void containers(JsonNode oldSpec, JsonNode newSpec, @Nullable String container) {
        JsonNode before = byKey(elements(oldSpec, "containers", "initContainers"), "name");
        JsonNode after = byKey(elements(newSpec, "containers", "initContainers"), "name");
        String first = Objects.requireNonNullElse(container, text(newSpec.at("/containers/0"), "name"));
        changed(before, after)
                .sorted(Comparator.comparing(name -> !name.equals(first)))
                .forEach(name -> {
                    if (before.has(name) && after.has(name)) {
                        fields(
                                name.equals(first) ? "" : "container " + name + ": ",
                                "",
                                before.path(name),
                                after.path(name));
                    } else {
                        changes.add("container " + name + presence(before.path(name), after.path(name)));
                    }
                });
    }

    private void fields(String owner, String prefix, JsonNode before, JsonNode after) {
        changed(before, after).forEach(name -> field(owner, prefix + name, before.path(name), after.path(name)));
    }

    private void field(String owner, String path, JsonNode before, JsonNode after) {
        switch (path) {
            case "containers", "initContainers", "serviceAccount" -> {} // the last is a copy of serviceAccountName
            case "env" -> entries(owner, before, after, "name");
            case "volumes" -> entries("volume ", before, after, "name");
            case "volumeMounts" -> entries(owner + "mount ", before, after, "mountPath");
            default -> {
                if (OPENED.matcher(path).matches()
                        || (PROBE.matcher(path).matches() && before.isObject() && after.isObject())) {
                    fields(owner, path + ".", before, after);
                } else if (SHOWN.matcher(path).matches() && !before.isContainer() && !after.isContainer()) {
                    changes.add(owner + path.replaceFirst("^resources\\.", "") + " " + value(before) + " → "
                            + value(after));
                } else {
                    changes.add(owner + path + presence(before, after));
                }
            }
        }
    }

    private void entries(String noun, JsonNode oldList, JsonNode newList, String key) {
        JsonNode before = byKey(oldList, key);
        JsonNode after = byKey(newList, key);
        changed(before, after)
                .forEach(name -> changes.add(noun + name + presence(before.path(name), after.path(name))));
    }

    private void names(String noun, JsonNode before, JsonNode after) {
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

    private static String presence(JsonNode before, JsonNode after) {
        if (before.isMissingNode()) {
            return " (added)";
        }
        return after.isMissingNode() ? " (removed)" : "";
    }

    /** Shortens the digest of an image. */
    private static String value(JsonNode value) {
        return value.isMissingNode()
                ? "none"
                : Api.bounded(value.asString("")).replaceFirst("(@sha256:\\w{12})\\w+", "$1…");
    }
}
