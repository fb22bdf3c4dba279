package io.kubepods.plugin.check.log;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns a line of a structured log into text. It knows the fields of slog, zap, logrus, pino, Logback, ECS, Serilog, structlog and MongoDB. */
final class JsonLine {
    private static final List<String> LEVELS =
            List.of("/level", "/severity", "/log.level", "/log/level", "/levelname", "/LogLevel", "/@l", "/s");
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
    private static final Map<String, String> SHORT_LEVELS = Map.of(
            "I", "info", "W", "warn", "E", "error", "F", "fatal", "10", "trace", "20", "debug", "30", "info", "40",
            "warn", "50", "error", "60", "fatal");

    private static final Pattern IGNORED_KEYS =
            Pattern.compile("(?i)@.*|ts?|c|ctx|svc|.*time.*|caller|logger.*|thread.*|hostname");
    private static final int MAX_DETAILS = 5;

    private static final Pattern ABOUT_ERROR = Pattern.compile("(?i)err|exception|reason|cause|message|msg|detail");

    private record Field(String path, String name, JsonNode value) {}

    private JsonLine() {}

    /** Returns "LEVEL message: error key=value", and any stack trace below. A line of another form is unchanged. */
    static String toText(String line) {
        try {
            return line.startsWith("{")
                    ? toText(JsonMapper.shared().readTree(line)).orElse(line)
                    : line;
        } catch (JacksonException _) {
            return line;
        }
    }

    private static Optional<String> toText(JsonNode json) {
        String message = firstValue(json, MESSAGES);
        if (message.isEmpty()) {
            return Optional.empty();
        }
        String level = firstValue(json, LEVELS);
        String error = firstValue(json, ERRORS);
        String headline = SHORT_LEVELS.getOrDefault(level, level).toUpperCase(Locale.ROOT) + " " + message
                + (message.contains(error) ? "" : ": " + error);
        return Optional.of(headline.strip() + details(json, !error.isEmpty()) + "\n" + firstValue(json, TRACES));
    }

    /**
     * Returns up to five more fields as " key=value", because the cause is often in a field of its own, at any depth. A
     * value with odd characters keeps its quotes, which show where a secret ends.
     */
    private static String details(JsonNode json, boolean hasError) {
        Predicate<Field> isAboutError = field -> ABOUT_ERROR.matcher(field.path).find();
        return strings(new Field("", "", json))
                .filter(field ->
                        Stream.of(LEVELS, MESSAGES, ERRORS, TRACES).noneMatch(known -> known.contains(field.path)))
                .filter(field -> !hasError || isAboutError.test(field))
                .sorted(Comparator.comparing(field -> !isAboutError.test(field)))
                .limit(MAX_DETAILS)
                .map(field -> " " + field.name + "="
                        + (field.value.asString().matches("[\\w./:-]+")
                                ? field.value.asString()
                                : field.value.toString()))
                .collect(Collectors.joining());
    }

    private static Stream<Field> strings(Field parent) {
        if (parent.value.isArray()) {
            return parent.value
                    .valueStream()
                    .flatMap(item -> strings(new Field(parent.path + "/-", parent.name, item)));
        }
        return parent.value.isString()
                ? Stream.of(parent)
                : parent.value
                        .propertyStream()
                        .filter(each -> !IGNORED_KEYS.matcher(each.getKey()).matches())
                        .flatMap(each ->
                                strings(new Field(parent.path + "/" + each.getKey(), each.getKey(), each.getValue())));
    }

    private static String firstValue(JsonNode json, List<String> pointers) {
        return pointers.stream()
                .map(json::at)
                .filter(value -> value.isString() || value.isNumber())
                .map(JsonNode::asString)
                .findFirst()
                .orElse("");
    }
}
