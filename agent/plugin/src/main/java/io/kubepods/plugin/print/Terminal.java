package io.kubepods.plugin.print;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.text.SafeText;
import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The plugin's output. Only this class writes control characters, so text from pods and agents cannot.
 * On a terminal, critical problems are red and warnings yellow, unless NO_COLOR is set.
 */
public final class Terminal {
    public record Size(int rows, int columns) {}

    private static final Size DEFAULT_SIZE = new Size(24, 100);

    public final PrintStream out;
    public final boolean isTerminal;
    private final PrintStream errors;
    private final boolean hasColour;

    public Terminal(PrintStream out, PrintStream errors, boolean isTerminal, Map<String, String> environment) {
        this.out = out;
        this.errors = errors;
        this.isTerminal = isTerminal && !"dumb".equals(environment.get("TERM"));
        hasColour = this.isTerminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
    }

    public void line(String text) {
        out.println(SafeText.of(text));
    }

    void heading(String text) {
        styled("1", text);
    }

    /**
     * Prints the lines of a {@code ProblemText}, of which only the titles are not indented.
     *
     * @param first the problems with which the lines begin
     */
    void problems(List<String> lines, List<Problem> first) {
        Iterator<Problem> problems = first.iterator();
        for (String line : lines) {
            if (!line.isEmpty() && !line.startsWith(" ") && problems.hasNext()) {
                styled("1" + colour(problems.next().severity()), line);
            } else {
                line(line);
            }
        }
    }

    void line(String text, int severity) {
        if (severity == 0) {
            line(text);
        } else {
            styled("0" + colour(severity), text);
        }
    }

    private static String colour(int severity) {
        return switch (OngoingProblem.Level.of(severity)) {
            case CRITICAL -> ";31";
            case WARNING -> ";33";
            case INFO -> "";
        };
    }

    static String cut(String line, int columns) {
        return line.length() <= columns ? line : line.substring(0, columns - 1) + "…";
    }

    void warning(String text) {
        styled("33", text);
    }

    private void styled(String style, String text) {
        out.println(hasColour ? "\033[" + style + "m" + SafeText.of(text) + "\033[0m" : SafeText.of(text));
    }

    public void error(String text) {
        errors.println(SafeText.of(text));
    }

    public void progress(int done, int all) {
        if (isTerminal && all > 1) {
            errors.print("\r\033[K" + (done < all ? "Asking agents: " + done + " of " + all : ""));
            errors.flush();
        }
    }

    public void clear() {
        out.print("\033[H\033[J");
    }

    /** Returns the rows as lines with aligned columns. */
    static List<String> table(List<List<String>> rows) {
        StringBuilder format = new StringBuilder();
        for (int i = 0; !rows.isEmpty() && i < rows.getFirst().size() - 1; i++) {
            int column = i;
            format.append("%-")
                    .append(2
                            + rows.stream()
                                    .mapToInt(row -> row.get(column).length())
                                    .max()
                                    .orElse(0))
                    .append('s');
        }
        String pattern = format + "%s";
        return rows.stream()
                .map(row -> String.format(pattern, row.toArray()).stripTrailing())
                .toList();
    }

    /** Returns the size that stty reports; unlimited if the output is no terminal. */
    public Size size() throws InterruptedException {
        if (!isTerminal) {
            return new Size(Integer.MAX_VALUE, TopText.UNLIMITED);
        }
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(Redirect.INHERIT)
                    .redirectError(Redirect.DISCARD)
                    .start();
            Matcher size = Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{0,3})")
                    .matcher(new String(stty.getInputStream().readAllBytes(), UTF_8));
            return stty.waitFor() == 0 && size.find()
                    ? new Size(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)))
                    : DEFAULT_SIZE;
        } catch (IOException _) {
            return DEFAULT_SIZE; // Windows has no stty
        }
    }
}
