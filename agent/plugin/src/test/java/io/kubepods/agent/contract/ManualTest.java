package io.kubepods.agent.contract;

import static io.kubepods.agent.contract.Page.find;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.agent.Main;
import io.kubepods.agent.cli.Commands;
import io.kubepods.plugin.Plugin;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Everything that the manual names must exist: links, commands, flags, chart values, metrics, scripts and tests. */
class ManualTest {
    private static final Path ROOT = Repository.path("");
    private static final List<Path> FILES = Page.filesBelow(ROOT);
    private static final String REPOSITORY = "https://github.com/kubepods/kubepods-exporter";

    private static final Pattern PLUGIN = Pattern.compile("(?:kubectl |deploy/kubectl-)kubepods ([a-z]+)(.*)");
    private static final Pattern AGENT = Pattern.compile(
            "(?:kubepods-exporter|java (?:-X\\S+ )*-jar \\S*kubepods-exporter.jar) ?([a-z]*)( .*|-.*|)");
    private static final String FLAG = "(?<![\\w-])(--?[a-zA-Z][\\w.-]*)";
    /** Flags of other programs that the manual names without their command. */
    private static final Pattern FOREIGN_FLAG = Pattern.compile(
            "--(set|set-file|set-string|values|no-hooks|force-conflicts|reuse-values|reset-then-reuse-values|create-namespace|max-old-space-size.*|maxmemory|storage\\..*|archive|arm64|build-arg|build-context)");

    private static final Map<String, Set<String>> HELP = new ConcurrentHashMap<>();
    private static final JsonNode VALUES = YAMLMapper.shared().readTree(text("deploy/chart/values.yaml"));
    private static final String POMS = text("pom.xml") + text("agent/pom.xml") + text("agent/jar/pom.xml");
    private static final String METRICS = text("docs/reference/metrics.md");

    @Test
    void theManualNamesOnlyWhatExists() {
        List<Page> pages = FILES.stream()
                .filter(file -> file.toString().endsWith(".md"))
                .map(Page::of)
                .toList();
        assertTrue(pages.size() > 10, pages.size() + " pages");
        assertEquals(
                "",
                pages.stream()
                        .flatMap(page -> faults(page).map(fault -> ROOT.relativize(page.file()) + ": " + fault))
                        .collect(joining("\n")));
    }

    /** An interactive zsh, as on a Mac, passes a comment to the command as arguments. */
    @Test
    void noCommandHasAComment() {
        Stream<String> lines = FILES.stream()
                .filter(file -> file.toString().endsWith(".md"))
                .flatMap(file -> Page.of(file).shellLines());
        assertEquals(
                List.of(), lines.filter(line -> line.matches("(.*\\s)?#.*")).toList());
    }

    @Test
    void findsEachKindOfFault() {
        Page page = new Page(ROOT.resolve("README.md"), """
                [a](docs/numbers.md#oom-kills) [b](docs/numbers.md#oom) [c](GONE.md) `--demo` `--demon` `kubepods_container_gone`
                ```sh
                kubectl kubepods top -A --twice && kubectl kubepods bottom
                java -jar kubepods-exporter.jar --demo --fast
                helm upgrade --set metrics.profile=lean,web.gone=true
                ./mvnw -Pquick -Pgone -Dit.test=GoneTest
                deploy/gone
                ```
                """);
        assertEquals(
                Set.of(
                        "docs/numbers.md#oom",
                        "GONE.md",
                        "--demon",
                        "kubepods_container_gone",
                        "--twice",
                        "bottom",
                        "--fast",
                        "web.gone",
                        "gone",
                        "GoneTest",
                        "deploy/gone"),
                faults(page).collect(toSet()));
    }

    @Test
    void theLinksOfAlertsAndDashboardsLeadToTheirSection() {
        Stream<String> current = FILES.stream()
                .filter(file -> file.toString().matches(".*(\\.rules\\.yaml|/dashboards/kubepods-\\w+\\.json)"))
                .flatMap(file -> find(
                        "(" + REPOSITORY + "/blob/main/[\\w/.]+(#[\\w-]++(?![{$]))?)",
                        Page.of(file).text()));
        assertEquals(
                List.of(),
                current.distinct()
                        .filter(link -> !leadsSomewhere(ROOT.resolve("README.md"), link))
                        .toList());
    }

    private static Stream<String> faults(Page page) {
        return Stream.concat(
                page.links().filter(link -> !leadsSomewhere(page.file(), link)),
                page.code().flatMap(ManualTest::unknownNames));
    }

    private static boolean leadsSomewhere(Path from, String link) {
        if (link.startsWith(REPOSITORY)) {
            return leadsSomewhere(
                    ROOT.resolve("README.md"),
                    link.substring(REPOSITORY.length()).replace("/blob/main/", ""));
        } else if (link.startsWith("https://")) {
            return true; // tests have no network
        }
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || Page.of(target).anchors().contains(parts[1]));
    }

    private static Stream<String> unknownNames(String code) {
        return Stream.of(
                        unknownFlags(code),
                        missing("^(kubepods_\\w+[a-z])(?![\\w*…])", code, METRICS::contains),
                        missing(
                                "^((?:agent|core|dashboards|deploy|\\.ci)/(?!(?:lab/)?target)[\\w./-]+)",
                                code,
                                ManualTest::exists),
                        missing(" -P([\\w-]+)", code, profile -> POMS.contains("<id>" + profile + "</id>")),
                        missing("-D(?:it\\.)?test='?(\\w+)", code, ManualTest::isClass),
                        find("--set(?:-json)? '?(\\S+)", code)
                                .flatMap(values -> missing("(?:^|,)([\\w.]+)=", values, ManualTest::isChartValue)))
                .flatMap(names -> names);
    }

    private static Stream<String> missing(String regex, String code, Predicate<String> exists) {
        return find(regex, code).filter(exists.negate());
    }

    private static Stream<String> unknownFlags(String code) {
        Matcher plugin = PLUGIN.matcher(code);
        Matcher agent = AGENT.matcher(code);
        if (plugin.matches()) {
            return unknownFlags(plugin, flagsOf("plugin " + plugin.group(1)));
        } else if (agent.matches() && code.contains(" ")) {
            return unknownFlags(agent, flagsOf("agent " + (agent.group(1).isEmpty() ? "serve" : agent.group(1))));
        }
        return missing("^(--[\\w.-]+\\*?)", code, ManualTest::isFlag);
    }

    private static Stream<String> unknownFlags(Matcher command, Set<String> flags) {
        return flags.isEmpty() ? Stream.of(command.group(1)) : missing(FLAG, command.group(2), flags::contains);
    }

    /** A name that ends with * stands for all flags that begin so. */
    private static boolean isFlag(String name) {
        Predicate<String> matches = name.endsWith("*") ? flag -> flag.startsWith(name.replace("*", "")) : name::equals;
        return FOREIGN_FLAG.matcher(name).matches()
                || Stream.of(
                                "agent serve",
                                "agent top",
                                "plugin top",
                                "plugin incidents",
                                "plugin explain",
                                "plugin advise")
                        .flatMap(command -> flagsOf(command).stream())
                        .anyMatch(matches);
    }

    /** Returns the flags in the command's help, or none if there is no such command. */
    private static Set<String> flagsOf(String command) {
        return HELP.computeIfAbsent(command, _ -> {
            String name = command.substring(command.indexOf(' ') + 1);
            ByteArrayOutputStream help = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(help, true, UTF_8);
            int status = command.startsWith("plugin")
                    ? Plugin.run(List.of(name, "--help"), Map.of(), out, out, false)
                    : Commands.run(new Main(), new String[] {name, "--help"}, Map.of(), out, out);
            boolean exists = status == 0 && help.toString(UTF_8).matches("(?s).*Usage: [a-z -]+ " + name + " .*");
            return exists
                    ? find(FLAG, help.toString(UTF_8).replaceAll("--\\[no-](\\w+)", "--$1 --no-$1"))
                            .map(flag -> flag.replaceFirst("\\.$", ""))
                            .collect(toSet())
                    : Set.of();
        });
    }

    private static boolean exists(String path) {
        return Files.exists(ROOT.resolve(path));
    }

    private static boolean isClass(String name) {
        return FILES.stream().anyMatch(file -> file.endsWith(name + ".java"));
    }

    /** A value that is {} by default, such as a map of labels, takes any key. */
    private static boolean isChartValue(String path) {
        JsonNode value = VALUES;
        for (String key : path.split("\\.", -1)) {
            if (value.isObject() && value.isEmpty()) {
                return true;
            }
            value = value.path(key);
        }
        return !value.isMissingNode();
    }

    private static String text(String path) {
        return Page.of(ROOT.resolve(path)).text();
    }
}
