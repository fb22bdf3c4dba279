package io.kubepods.plugin;

import io.kubepods.plugin.fetch.Cluster;
import io.kubepods.plugin.fetch.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completes the last word of a command line, in the format that kubectl expects from {@code kubectl_complete-kubepods}. That script uses this only if it lacks its table or kubectl. */
final class Completion {
    /** The directives of Cobra, kubectl's library. */
    private static final String WITH_FILES = ":0";

    private static final String WITHOUT_FILES = ":4";

    private Completion() {}

    /** @param kubectl gets the flags of the command line */
    static List<String> of(CommandLine root, KubectlOptions kubectl, List<String> words) {
        String last = words.isEmpty() ? "" : words.get(words.size() - 1);
        List<String> before = new ArrayList<>(words.subList(0, Math.max(0, words.size() - 1)));
        if (last.matches("-.*=.*")) {
            before.add(last.substring(0, last.indexOf('=')));
        }
        String start = last.replaceFirst("^-[^=]*=", "");
        CommandSpec command = before.stream()
                .map(root.getSubcommands()::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(root)
                .getCommandSpec();
        OptionSpec flag = before.isEmpty() ? null : command.optionsMap().get(before.get(before.size() - 1));
        if (flag != null && flag.paramLabel().equals("FILE")) {
            return List.of(WITH_FILES);
        }
        root.getCommandSpec().parser().collectErrors(true);
        command.parser().collectErrors(true);
        root.parseArgs(before.toArray(String[]::new));
        Stream<String> candidates;
        try {
            candidates = flag != null && flag.arity().min() > 0
                    ? values(flag, kubectl)
                    : start.startsWith("-")
                            ? command.options().stream().map(OptionSpec::longestName)
                            : arguments(command, kubectl);
        } catch (IOException | InterruptedException | IllegalArgumentException e) {
            candidates = Stream.empty(); // a message would garble the command line
        }
        return Stream.concat(
                        candidates
                                .filter(each -> each.startsWith(start))
                                .distinct()
                                .sorted(),
                        Stream.of(WITHOUT_FILES))
                .toList();
    }

    private static Stream<String> values(OptionSpec flag, KubectlOptions kubectl)
            throws IOException, InterruptedException {
        return switch (flag.longestName()) {
            case "--context" -> kubectl.files().contexts().stream();
            case "--namespace", "--agent-namespace" -> names("namespaces", kubectl);
            case "--node" -> names("nodes", kubectl);
            default ->
                flag.type().isEnum()
                        ? Stream.of(flag.type().getEnumConstants())
                                .map(each -> each.toString().toLowerCase(Locale.ROOT))
                        : Stream.empty();
        };
    }

    private static Stream<String> names(String resource, KubectlOptions kubectl)
            throws IOException, InterruptedException {
        try (Cluster cluster = kubectl.connect()) {
            List<String> names = new ArrayList<>();
            cluster.list(
                    resource,
                    "",
                    "",
                    "",
                    object -> names.add(object.at("/metadata/name").asString("")));
            return names.stream();
        }
    }

    private static Stream<String> arguments(CommandSpec command, KubectlOptions kubectl)
            throws IOException, InterruptedException {
        if (command.positionalParameters().isEmpty()) {
            return command.subcommands().keySet().stream();
        }
        try (Cluster cluster = kubectl.connect()) {
            return cluster.pods(kubectl.namespace(), "", "").stream()
                    .flatMap(pod -> Stream.of(pod.pod(), Target.shortName(pod.workload())))
                    .filter(name ->
                            name.matches("[\\w./-]+")); // an annotation can name a workload, and a shell reads this
        }
    }
}
