package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.GoldenFile;
import io.kubepods.agent.cli.Options;
import io.kubepods.agent.metrics.AllFamilies;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Level;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.StartedDemo;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the examples and the tables in the documentation match the code. {@code -Dgolden.update} rewrites them. */
class ReadmeTest {
    private static final Path METRICS = Path.of("../docs/reference/metrics.md");

    @Test
    void theAnswerInTheManualIsThatOfTheDemo() throws IOException {
        String answer = ExplainText.of(PodSearch.explain(Diagnosed.of(StartedDemo.sampler()), "web/basket"), 120);
        String problems = answer.split("\n\n", -1)[1] + "\n";
        check(Path.of("../docs/plugin.md"), "answer", "```\n" + problems + "```\n");
    }

    @Test
    void theSeriesInTheReadmeAreThoseOfTheDemo() throws IOException {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        Format.TEXT.write(new NodeMetrics(Diagnosed.of(StartedDemo.sampler())), page);
        String lines = Stream.of(
                        "kubepods_container_cpu_throttle_ratio\\{container=\"suggest\".*",
                        "kubepods_container_memory_working_set_bytes\\{container=\"basket\".*",
                        "kubepods_ooms_total\\{.*container=\"basket\".*} [1-9].*",
                        "kubepods_container_cpu_throttle_delay_seconds\\{container=\"suggest\".*")
                .flatMap(series -> page.toString(StandardCharsets.UTF_8).lines().filter(line -> line.matches(series)))
                .collect(Collectors.joining("\n"));
        assertEquals(4, lines.lines().count(), lines);
        check(Path.of("../README.md"), "series", "```\n" + lines + "\n```\n");
    }

    @Test
    void theReadmeHasTheNumberOfDefaultAlerts() throws IOException {
        int alerts = Rules.all(Rules.WORKLOADS).size();
        assertTrue(Files.readString(Path.of("../README.md")).contains("The chart adds " + alerts + " alerts,"));
    }

    @Test
    void theTableOfMetricsIsTheCodes() throws IOException {
        check(METRICS, "metrics", MetricsTable.of(AllFamilies.ofTheNode()));
    }

    @Test
    void theTableOfFlagsIsTheCodes() throws IOException {
        String rows = CommandSpec.forAnnotatedObject(new Options()).options().stream()
                .map(ReadmeTest::row)
                .collect(Collectors.joining());
        check(
                Path.of("../docs/reference/agent.md"),
                "flags",
                "| flag | default | meaning |\n| --- | --- | --- |\n" + rows);
    }

    private static String row(OptionSpec flag) {
        String value = flag.arity().max() == 0 ? "" : "=" + flag.paramLabel();
        String byDefault = flag.defaultValue() == null ? "" : "`" + flag.defaultValue() + "`";
        String meaning = String.join(" ", flag.description())
                .replaceFirst(" Default: .*", "")
                .replace("*", "\\*");
        return "| `" + flag.longestName() + value + "` | " + byDefault + " | " + meaning + " |\n";
    }

    @Test
    void theTableOfLevelsIsTheOneTheLabHoldsThemTo() throws IOException {
        check(Path.of("../docs/security.md"), "levels", Level.table());
    }

    @Test
    void theTableOfCadvisorsFamiliesHasThoseThatAreServed() throws IOException {
        List<String> served =
                AllFamilies.ofCadvisor().map(Family::name).sorted().toList();
        List<String> told = Files.readAllLines(Path.of("../docs/reference/cadvisor.md")).stream()
                .dropWhile(line -> !line.equals("| family | notes |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(line ->
                        Stream.of(line.substring(0, line.indexOf('|', 1)).split("[|`, ]+", -1)))
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
        assertEquals(served, told);
    }

    private static void check(Path page, String section, String expected) throws IOException {
        String text = Files.readString(page);
        String begin = "<!-- " + section + ": checked by ReadmeTest -->\n";
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf("<!-- end of " + section + " -->");
        if (GoldenFile.UPDATE) {
            Files.writeString(page, text.substring(0, from) + expected + text.substring(to));
            return;
        }
        assertEquals(expected, text.substring(from, to));
    }
}
