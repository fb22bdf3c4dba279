package io.kubepods.agent.cli;

import io.kubepods.agent.Main;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;

/** A command's help with every flag that the parser accepts, including those that {@link ShortHelp} leaves out. */
public final class FullHelp {
    private FullHelp() {}

    /** @param command "" for none */
    public static String of(String command) {
        CommandLine main = Commands.parser(new Main(), Map.of(), System.out, System.err);
        CommandLine named = command.isEmpty() ? main : main.getSubcommands().get(command);
        return Objects.requireNonNull(named, command).getUsageMessage(CommandLine.Help.Ansi.OFF);
    }
}
