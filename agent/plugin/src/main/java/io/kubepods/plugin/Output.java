package io.kubepods.plugin;

import io.kubepods.agent.view.ReportJson;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.objects.Destination;
import io.kubepods.plugin.print.ClusterText;
import io.kubepods.plugin.print.Terminal;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Prints an answer in the format of {@code -o}, and decides on the exit code. */
final class Output {
    private static final int ERROR = 1;
    private static final int INCOMPLETE = 2;

    enum Format {
        TEXT,
        WIDE,
        JSON,
        YAML,
        PATCH,
        KUSTOMIZE
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "wide, json or yaml; for advise also patch or kustomize.")
    Format format = Format.TEXT;

    final Terminal terminal;

    private final Supplier<Destination> destination;

    /** Takes a supplier of the destination, which is known only after the flags are parsed. */
    Output(Terminal terminal, Supplier<Destination> destination) {
        this.terminal = terminal;
        this.destination = destination;
    }

    Destination destination() {
        return destination.get();
    }

    boolean isWide() {
        return format == Format.WIDE;
    }

    boolean isText() {
        return format == Format.TEXT || isWide();
    }

    ClusterText text() {
        return new ClusterText(terminal, isWide());
    }

    int print(Record report, Coverage coverage, Runnable asText) {
        return print(report, coverage, /* withLogs= */ false, asText);
    }

    /** Prints the report as JSON or YAML, or else runs {@code asText}. Returns the exit code. */
    int print(Record report, Coverage coverage, boolean withLogs, Runnable asText) {
        if (isText()) {
            asText.run();
        } else {
            terminal.out.println(
                    format == Format.JSON ? ReportJson.indented(report, withLogs) : ReportJson.yaml(report, withLogs));
            text().gaps(coverage).forEach(terminal::error);
        }
        if (coverage.error() != null) {
            terminal.error(coverage.error() + " --no-agents skips the search.");
        }
        return exitCode(coverage);
    }

    /** Returns 1 if the search for agents has failed, 2 if a node has not answered, and otherwise 0. */
    static int exitCode(Coverage coverage) {
        if (coverage.error() != null) {
            return ERROR;
        }
        return coverage.unanswered().isEmpty() ? 0 : INCOMPLETE;
    }
}
