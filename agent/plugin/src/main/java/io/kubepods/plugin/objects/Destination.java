package io.kubepods.plugin.objects;

import io.kubepods.diagnosis.problems.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a printed command reach the cluster that the plugin has asked, as the same user. It has no credentials.
 *
 * @param kubeconfigs the value of KUBECONFIG if that has several files, which no flag can say; otherwise ""
 * @param flags kubectl's flags, as {@code --name=value}
 * @param agentFlags the flags by which the plugin has found the agents
 */
public record Destination(String kubeconfigs, List<String> flags, List<String> agentFlags) {

    private static final Map<String, String> HELM_FLAGS = Map.of(
            "--kubeconfig",
            "--kubeconfig",
            "--context",
            "--kube-context",
            "--server",
            "--kube-apiserver",
            "--as",
            "--kube-as-user",
            "--as-group",
            "--kube-as-group");

    /** Returns a command of this plugin. */
    public String plugin(String... words) {
        return complete("kubectl kubepods" + Kubectl.arguments(List.of(words)) + Kubectl.arguments(agentFlags), flags);
    }

    /** Returns the problem with these flags added to each of its commands. */
    public Problem addTo(Problem problem) {
        return problem.toBuilder()
                .commands(complete(problem.commands()))
                .lookups(complete(problem.lookups()))
                .build();
    }

    private List<String> complete(List<String> commands) {
        return commands.stream()
                .flatMap(each -> each.startsWith("helm ") ? forHelm(each).stream() : Stream.of(complete(each, flags)))
                .toList();
    }

    private String complete(String command, List<String> words) {
        return (kubeconfigs.isEmpty() ? "" : "KUBECONFIG=" + Kubectl.quoted(kubeconfigs) + " ")
                + command
                + Kubectl.arguments(words);
    }

    /** Adds the flags under Helm's names. Empty if Helm lacks one, as the command might reach another cluster. */
    private Optional<String> forHelm(String command) {
        List<String> translated = flags.stream()
                .map(flag -> flag.split("=", 2))
                .filter(flag -> HELM_FLAGS.containsKey(flag[0]))
                .map(flag -> HELM_FLAGS.get(flag[0]) + "=" + flag[1])
                .toList();
        return translated.size() == flags.size() ? Optional.of(complete(command, translated)) : Optional.empty();
    }
}
