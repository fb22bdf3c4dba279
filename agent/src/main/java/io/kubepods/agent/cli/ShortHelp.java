package io.kubepods.agent.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;

/** Keeps {@code --help} on one screen. Every command accepts the agent's flags, but only {@code serve} lists them all. */
final class ShortHelp {
    private static final Map<String, Set<String>> LISTED_AGENT_FLAGS = Map.of(
            "kubepods-exporter", Set.of("--demo"),
            "snapshot", Set.of("--demo", "--pods.file", "--kube.config", "--kube.node-name", "--metrics.profile"),
            "explain", Set.of("--demo", "--web.listen-address"),
            "top", Set.of("--demo", "--web.listen-address"),
            "advise", Set.of("--web.listen-address"));

    private ShortHelp() {}

    static void install(CommandLine main) {
        List<String> commands = List.of(SECTION_KEY_COMMAND_LIST_HEADING, SECTION_KEY_COMMAND_LIST);
        List<String> sections = new ArrayList<>(main.getHelpSectionKeys());
        sections.removeAll(commands);
        sections.addAll(sections.indexOf(SECTION_KEY_OPTION_LIST_HEADING), commands);
        main.setHelpSectionKeys(sections);
        main.setUsageHelpAutoWidth(true);
        main.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, ShortHelp::flagList);
        for (CommandLine each : main.getSubcommands().values()) {
            each.getHelpSectionMap().put(SECTION_KEY_DESCRIPTION, ShortHelp::description);
            each.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, ShortHelp::flagList);
        }
    }

    private static String flagList(Help help) {
        Set<String> listed = LISTED_AGENT_FLAGS.get(help.commandSpec().name());
        List<OptionSpec> flags = new ArrayList<>(help.commandSpec().options());
        if (listed != null) {
            flags.removeIf(flag -> flag.scopeType() == ScopeType.INHERIT && !listed.contains(flag.longestName()));
        }
        return help.optionListExcludingGroups(flags, help.createDefaultLayout(), null, help.parameterLabelRenderer());
    }

    /** Returns the description, wrapped only at spaces. Picocli would also break a flag's name after a dot. */
    private static String description(Help help) {
        UsageMessageSpec usage = help.commandSpec().usageMessage();
        return "\n" + usage.description()[0].replaceAll("(.{1," + usage.width() + "})( |$)", "$1\n") + "\n";
    }
}
