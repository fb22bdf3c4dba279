package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** One term of a label selector, such as {@code app in (cart,shop)}. */
public record Requirement(String key, String operator, List<String> values) {
    /** Returns one term for each label in a map, such as a nodeSelector or the selector of a Service. */
    public static List<Requirement> ofLabels(JsonNode labels) {
        return labels.propertyStream()
                .map(label -> new Requirement(
                        label.getKey(), "In", List.of(label.getValue().asString(""))))
                .toList();
    }

    /** Returns the terms of a selector with matchLabels and matchExpressions. */
    public static List<Requirement> ofSelector(JsonNode selector) {
        return Stream.concat(
                        ofLabels(selector.path("matchLabels")).stream(),
                        objects(selector, "matchExpressions")
                                .map(each -> new Requirement(
                                        text(each, "key"), text(each, "operator"), texts(each, "values"))))
                .toList();
    }

    public static String joined(List<Requirement> all) {
        return all.stream().map(Requirement::toString).collect(Collectors.joining(","));
    }

    /** Returns true if these labels meet the term. Gt and Lt count as met if the label exists. */
    public boolean isMetBy(JsonNode labels) {
        boolean hasValue = labels.has(key) && values.contains(text(labels, key));
        return switch (operator) {
            case "In" -> hasValue;
            case "NotIn" -> !hasValue;
            case "DoesNotExist" -> !labels.has(key);
            default -> labels.has(key);
        };
    }

    /** Returns the term in the syntax of {@code kubectl -l}. */
    @Override
    public String toString() {
        String list = " (" + String.join(",", values) + ")";
        return switch (operator) {
            case "In" -> values.size() == 1 ? key + "=" + values.getFirst() : key + " in" + list;
            case "NotIn" -> key + " notin" + list;
            case "DoesNotExist" -> "!" + key;
            default -> key;
        };
    }
}
