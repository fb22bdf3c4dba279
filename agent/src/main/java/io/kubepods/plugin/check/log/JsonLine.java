package io.kubepods.plugin.check.log;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns a line of a structured log into text. It knows the fields of slog, zap, logrus, pino, Logback, ECS, Serilog and structlog. */
final class JsonLine {
    private static final List<String> LEVELS =
            List.of("/level", "/severity", "/log.level", "/log/level", "/levelname", "/LogLevel", "/@l");
    private static final List<String> MESSAGES = List.of("/msg", "/message", "/Message", "/event", "/@m", "/@mt");
    private static final List<String> ERRORS =
            List.of("/error", "/err", "/error.message", "/error/message", "/err/message", "/attr/error");
    private static final List<String> TRACES = List.of(
            "/stack_trace",
            "/stacktrace",
            "/stack",
            "/exception",
            "/Exception",
            "/exc_info",
            "/@x",
            "/error.stack_trace",
            "/error/stack_trace",
            "/error/stack",
            "/err/stack");
    private static final Map<String, String> PINO_LEVELS =
            Map.of("10", "trace", "20", "debug", "30", "info", "40", "warn", "50", "error", "60", "fatal");

    private static final Pattern ROUTINE = Pattern.compile("(?i)@.*|ts|.*time.*|caller|logger.*|thread.*|hostname");
    private static final int MAX_DETAILS = 3;

    private JsonLine() {}

    /** Returns any other line unchanged. */
    static String toText(String line) {
        try {
            return line.startsWith("{\"")
                    ? toText(JsonMapper.shared().readTree(line)).orElse(line)
                    : line;
        } catch (JacksonException e) {
            return line;
        }
    }

    private static Optional<String> toText(JsonNode json) {
        String message = first(json, MESSAGES);
        if (message.isEmpty()) {
            return Optional.empty();
        }
        String level = first(json, LEVELS);
        String error = first(json, ERRORS);
        String headline = PINO_LEVELS.getOrDefault(level, level).toUpperCase(Locale.ROOT) + " " + message
                + (message.contains(error) ? "" : ": " + error);
        return Optional.of(headline.strip() + (error.isEmpty() ? details(json) : "") + "\n" + first(json, TRACES));
    }

    /** Without an error, the cause is often in a field of its own. */
    private static String details(JsonNode json) {
        return json.propertyStream()
                .filter(field -> field.getValue().isString()
                        && !ROUTINE.matcher(field.getKey()).matches())
                .filter(field ->
                        Stream.of(LEVELS, MESSAGES, TRACES).noneMatch(known -> known.contains("/" + field.getKey())))
                .limit(MAX_DETAILS)
                .map(field -> " " + field.getKey() + "=" + field.getValue().asString())
                .collect(Collectors.joining());
    }

    private static String first(JsonNode json, List<String> pointers) {
        return pointers.stream()
                .map(json::at)
                .filter(value -> value.isString() || value.isNumber())
                .map(JsonNode::asString)
                .findFirst()
                .orElse("");
    }
}
