package io.kubepods.agent.kubernetes.kube;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a person's command line and environment add to the kubeconfig files.
 *
 * @param contextName "" for the current context
 * @param context the flags that replace settings of the context, by their keys in a kubeconfig file and with absolute paths; the same for
 *     {@code cluster} and {@code user}
 * @param environment returns the value of a variable, or "" if it is not set
 * @param serviceAccount the directory that a pod has its token in
 */
public record KubectlSettings(
        String contextName,
        ObjectNode context,
        ObjectNode cluster,
        ObjectNode user,
        UnaryOperator<String> environment,
        Path serviceAccount) {
    /** Returns settings without flags, for the agent, which uses its kubeconfig file as it is. */
    static KubectlSettings none() {
        ObjectNode empty = JsonNodeFactory.instance.objectNode();
        return new KubectlSettings(
                "", empty, empty, empty, name -> System.getenv().getOrDefault(name, ""), Path.of(""));
    }

    String variable(String name) {
        return environment.apply(name);
    }
}
