package io.kubepods.plugin.command;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.objects.Controller;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A container in a workload's template.
 *
 * @param list the name of the container's list: containers or initContainers
 */
record TemplateContainer(Controller workload, String list, int index) {
    /**
     * Returns the container with this name; empty if the template lacks it, as for one that a webhook adds.
     *
     * @param name null for the first container
     */
    static Optional<TemplateContainer> find(Controller workload, @Nullable String name) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> IntStream.range(
                                0, workload.template().path(list).size())
                        .mapToObj(index -> new TemplateContainer(workload, list, index)))
                .filter(each -> name == null || each.name().equals(name))
                .findFirst();
    }

    String pointer() {
        return workload.templatePath() + "/" + list + "/" + index;
    }

    JsonNode spec() {
        return workload.json().at(pointer());
    }

    String name() {
        return text(spec(), "name");
    }
}
