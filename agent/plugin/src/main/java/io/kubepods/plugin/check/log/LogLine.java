package io.kubepods.plugin.check.log;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One line of a log, without escape codes.
 *
 * @param time when the container runtime read it
 */
public record LogLine(Instant time, String text) {
    /** The length in characters above which a line is cut. It bounds the work of the regular expressions. */
    private static final int MAX_LENGTH = 2_000;

    /** Control sequences such as colours, and commands such as a window's title (ECMA-48). */
    private static final Pattern ESCAPE = Pattern.compile("\\e\\[[0-?]*+[ -/]*+[@-~]|\\e][^\\a\\e]*+(?:\\a|\\e\\\\)?");

    /** Parses a response with {@code timestamps=true}. Skips what has no time: the kubelet writes its own errors into the same stream. */
    public static List<LogLine> parse(String response) {
        List<LogLine> lines = new ArrayList<>();
        for (String line : response.split("\n", -1)) {
            String[] parts = line.split(" ", 2);
            try {
                lines.addAll(of(OffsetDateTime.parse(parts[0]).toInstant(), parts.length == 2 ? parts[1] : ""));
            } catch (DateTimeException _) {
                // not of the program
            }
        }
        return lines;
    }

    /** Returns the lines of this text. One line of JSON can become several, because it may have a stack trace. */
    public static List<LogLine> of(Instant time, String text) {
        return text.lines()
                .map(JsonLine::toText)
                .flatMap(String::lines)
                .map(line -> ESCAPE.matcher(line)
                        .replaceAll("")
                        .replace("\t", "    ")
                        .stripTrailing())
                .filter(line -> !line.isEmpty())
                .map(line -> new LogLine(time, bounded(line)))
                .toList();
    }

    /** Cuts the middle of a long line. The word at the cut goes too, because it may have lost a secret's name. */
    private static String bounded(String line) {
        int half = MAX_LENGTH / 2;
        return line.length() <= MAX_LENGTH
                ? line
                : line.substring(0, half) + " … "
                        + line.substring(line.length() - half).replaceFirst("^[^\\s,]+", "");
    }

    /** Cuts the middle, because a chain of wrapped errors ends with the cause. */
    static String shortened(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, length / 2) + " … " + text.substring(text.length() - length / 2);
    }
}
