package io.kubepods.agent.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.cli.Commands;
import io.kubepods.agent.cli.FullHelp;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.SleeplessLauncher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users write in manifests and scripts to start the agent. */
@Tag("runs-once")
@Tag("long")
class CommandLineContractTest {
    private static final String NODE = Fixtures.node("worked-examples").toString();

    /** A flag of --help: its short name, its long name, its value, and the text up to the next flag. */
    private static final Pattern FLAG =
            Pattern.compile("(?ms)^(?: {6}|  (-\\w), )(--[\\w.-]+)(=[\\w:]+)?\\s(.*?)(?=^(?: {6}|  -\\w, )--|^$|\\z)");

    private static final Pattern DEFAULT = Pattern.compile("(?i)\\bdefault:?\\s+(\\S+)\\s*$");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private int run(Map<String, String> environment, List<String> arguments) {
        out.reset();
        errors.reset();
        return Commands.run(
                new SleeplessLauncher(),
                arguments.toArray(String[]::new),
                environment,
                new PrintStream(out, true, UTF_8),
                new PrintStream(errors, true, UTF_8));
    }

    private static List<String> onTheNode(String... arguments) {
        return Stream.concat(
                        Stream.of(arguments),
                        Stream.of(
                                "--path.cgroupfs=" + NODE + "/sys/fs/cgroup",
                                "--path.procfs=" + NODE + "/proc",
                                "--pods.file=" + NODE + "/pods.json"))
                .toList();
    }

    @Test
    void flags() throws IOException {
        Contract flags = new Contract(
                "flags.txt",
                "The command line no longer has: %s.",
                "Manifests and scripts of released versions use it.");
        for (String command : List.of("", "serve", "snapshot", "explain", "top", "advise")) {
            offerFlags(flags, command, FullHelp.of(command));
        }
        flags.check();
    }

    /** @param command "" for none */
    static void offerFlags(Contract to, String command, String help) {
        String prefix = command.isEmpty() ? "" : command + " ";
        Matcher flag = FLAG.matcher(help);
        while (flag.find()) {
            String value = flag.group(3) == null ? "" : "=VALUE";
            Matcher byDefault = DEFAULT.matcher(flag.group(4));
            to.offer(prefix + flag.group(2) + value + (byDefault.find() ? ", default " + byDefault.group(1) : ""));
            if (flag.group(1) != null) {
                to.offer(prefix + flag.group(1) + value.replace('=', ' '));
            }
        }
    }

    /** A variable works if a value that makes no sense does the same as with the flag. */
    @Test
    void environmentVariables() throws IOException {
        Contract variables = new Contract(
                "environment.txt",
                "The environment variable %s no longer works.",
                "Manifests of released versions set it.");
        for (String flag : flagsOf("serve")) {
            String variable = variable(flag);
            List<String> arguments = new ArrayList<>(onTheNode("snapshot"));
            arguments.removeIf(argument -> argument.startsWith(flag + "="));
            run(Map.of(variable, "No/sense"), arguments);
            String complaint = errors.toString(UTF_8);
            arguments.add(flag + "=No/sense");
            run(Map.of(), arguments);
            if (complaint.equals(errors.toString(UTF_8))) {
                variables.offer(variable);
            }
        }
        for (String flag : flagsOf("top")) { // snapshot does not use credentials, but refuses unknown variables
            if (flag.startsWith("--agent-") && run(Map.of(variable(flag), "x"), onTheNode("snapshot")) == 0) {
                variables.offer(variable(flag));
            }
        }
        if (run(Map.of("NODE_NAME", "No/sense"), onTheNode("snapshot")) == 1) {
            variables.offer("NODE_NAME");
        }
        variables.check();
    }

    private List<String> flagsOf(String command) {
        run(Map.of(), List.of(command, "--help"));
        return FLAG.matcher(out.toString(UTF_8))
                .results()
                .map(flag -> flag.group(2))
                .toList();
    }

    private static String variable(String flag) {
        return "KUBEPODS_" + flag.substring(2).toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }

    /** Each line of the file is a command line as a shell takes it, and has to succeed. New ones are added by hand. */
    @Test
    void commandLines() throws IOException {
        Contract lines = new Contract(
                "command-lines.txt",
                "This command line no longer works: %s.",
                "Scripts of released versions have the like.");
        for (String line : lines.promised()) {
            Map<String, String> environment = new HashMap<>();
            List<String> arguments = new ArrayList<>(Arrays.asList(line.split(" ", -1)));
            while (arguments.getFirst().matches("[A-Z_]+=.*")) {
                String[] variable = arguments.removeFirst().split("=", 2);
                environment.put(variable[0], variable[1]);
            }
            if (run(environment, onTheNode(arguments.toArray(String[]::new))) == 0) {
                lines.offer(line);
            }
        }
        lines.check();
    }
}
