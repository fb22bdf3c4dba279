package io.kubepods.plugin;

import io.kubepods.GoldenFile;
import io.kubepods.Repository;
import io.kubepods.plugin.print.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the files by which the launcher prints help and completes words without Java. */
class HelpFilesTest {
    private static final Path FOLDER = Repository.path("deploy/kubepods-help");

    @Test
    void theyAreUpToDate() throws IOException {
        CommandLine root = Plugin.parser(
                new PluginCommands(Map.of(), new Terminal(System.out, System.err, false, Map.of())), Map.of(), "");
        Map<String, CommandLine> commands = new TreeMap<>(root.getSubcommands());
        StringBuilder table =
                new StringBuilder(rows("kubepods", root.getCommandSpec(), String.join(" ", commands.keySet())));
        GoldenFile.check(FOLDER.resolve("kubepods.txt"), root.getUsageMessage(CommandLine.Help.Ansi.OFF));
        for (CommandLine command : commands.values()) {
            CommandSpec spec = command.getCommandSpec();
            GoldenFile.check(
                    FOLDER.resolve("kubepods-" + spec.name() + ".txt"),
                    command.getUsageMessage(CommandLine.Help.Ansi.OFF));
            table.append(rows(spec.name(), spec, spec.positionalParameters().isEmpty() ? "ANY" : "POD"));
        }
        GoldenFile.check(FOLDER.resolve("completions.txt"), table.toString());
    }

    private static String rows(String name, CommandSpec command, String arguments) {
        return Stream.concat(
                        Stream.of("ARGUMENT " + arguments),
                        command.options().stream()
                                .flatMap(flag -> Stream.concat(
                                                Stream.of(flag.names()),
                                                Stream.of("--no"
                                                                + flag.longestName()
                                                                        .substring(1))
                                                        .filter(_ -> flag.negatable()))
                                        .map(each -> each + " " + values(flag))))
                .map(row -> name + " " + row.strip() + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    private static String values(OptionSpec flag) {
        if (flag.arity().min() == 0) {
            return "";
        }
        if (flag.type().isEnum()) {
            return String.join(" ", flag.completionCandidates()).toLowerCase(Locale.ROOT);
        }
        return switch (flag.longestName()) {
            case "--context" -> "CONTEXT";
            case "--namespace", "--agent-namespace" -> "NAMESPACE";
            case "--node" -> "NODE";
            default -> flag.paramLabel().equals("FILE") ? "FILE" : "ANY";
        };
    }
}
