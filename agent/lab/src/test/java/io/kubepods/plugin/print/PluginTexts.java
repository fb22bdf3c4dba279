package io.kubepods.plugin.print;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.objects.Destination;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The plugin's answers as it prints them on a terminal, for the replay. */
public final class PluginTexts {
    private static final int COLUMNS = 120;

    private PluginTexts() {}

    public static String of(Explanation explanation, Instant now) {
        return printed(terminal -> {
            new ExplanationText(terminal, destination(explanation.coverage()), false, COLUMNS, "", now)
                    .print(explanation);
            new ClusterText(terminal, false).coverage(explanation.coverage());
        });
    }

    public static String of(TopReport top) {
        return printed(terminal ->
                new ClusterText(terminal, false).top(top, "", new Terminal.Size(Integer.MAX_VALUE, COLUMNS)));
    }

    public static String of(Incidents incidents, Instant now) {
        return printed(terminal -> new ClusterText(terminal, false).incidents(incidents, "", COLUMNS, now));
    }

    private static Destination destination(Coverage coverage) {
        return new Destination("", List.of(), coverage.lacksAllAgents() ? List.of("--no-agents") : List.of());
    }

    private static String printed(Consumer<Terminal> print) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        print.accept(new Terminal(out, out, false, Map.of()));
        return text.toString(UTF_8);
    }

    public static String of(Overview overview, Selection selection) {
        return printed(
                terminal -> new OverviewText(terminal, destination(overview.coverage()), false, COLUMNS, selection)
                        .print(overview));
    }
}
