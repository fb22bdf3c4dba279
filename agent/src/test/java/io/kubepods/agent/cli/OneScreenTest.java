package io.kubepods.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.DemoSources;
import io.kubepods.agent.Main;
import io.kubepods.agent.Sources;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.StartedDemo;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.report.reporter.IncidentReporter;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneScreenTest {
    private static final int LINES = 30;
    private static final int COLUMNS = 100;

    @Test
    void theFirstAnswersOfTheDemoFit() throws IOException {
        Set<String> pods = new TreeSet<>();
        assertAnswersFit(StartedDemo.sampler(), pods);
        assertEquals(26, pods.size());
    }

    /** The demo's slowest cycle of terminations takes 490 s. */
    @Test
    @Tag("long")
    void everyAnswerOfTheDemoFits() throws IOException {
        Set<String> pods = new TreeSet<>();
        try (Sources demo = new DemoSources(Fixtures.demoConfig(), () -> 0);
                NodeSampler sampler = demo.sampler()) {
            for (int second = 0; second <= 500; second++) {
                if (second % 20 == 0) {
                    assertAnswersFit(sampler, pods);
                }
                demo.tick();
            }
        }
        assertEquals(26, pods.size());
    }

    /** @param pods those seen so far. It adds the node's current ones */
    private static void assertAnswersFit(NodeSampler sampler, Set<String> pods) {
        Diagnosed.reports(sampler).node().containers().forEach(row -> pods.add(row.podPath()));
        sampler.terminations(all -> IncidentReporter.terminations(all.log(), Diagnosed.reports(sampler)::withValues))
                .terminations()
                .forEach(each -> pods.add(each.podPath()));
        for (String pod : pods) {
            String answer = ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), pod), COLUMNS);
            assertFits(answer);
            assertFalse(answer.matches("(?s).*Not checked.*open\\s+files.*"), answer);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "explain --help", "top --help", "advise --help", "snapshot --help"})
    void helpFits(String arguments) {
        assertFits(run(arguments));
    }

    @Test
    void helpHasTheCommandsBeforeTheFlags() {
        String help = run("--help");
        assertTrue(help.matches("(?s).*Commands:.*  explain .*Flags:.*--demo.*"), help);
    }

    private static String run(String arguments) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        assertEquals(0, Commands.run(new Main(), arguments.split(" ", -1), Map.of(), out, out));
        return text.toString(UTF_8);
    }

    /** A terminal wraps a long line, so that line counts more than once. */
    private static void assertFits(String text) {
        int lines =
                text.lines().mapToInt(line -> 1 + (line.length() - 1) / COLUMNS).sum();
        assertTrue(lines <= LINES, lines + " lines:\n" + text);
    }
}
