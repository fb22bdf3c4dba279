package io.kubepods.lab.exam;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The right verdict for a trouble. All strings except the container's name are regular expressions.
 *
 * @param problem "" if there must be none
 */
record Expectation(
        String problem,
        String container,
        List<String> facts,
        List<String> also,
        List<String> says,
        List<String> never,
        List<String> describe) {
    static final Expectation HEALTHY = new Expectation("", "", List.of(), List.of(), List.of(), List.of(), List.of());

    /**
     * What the plugin has printed.
     *
     * @param json missing if it has failed
     */
    record Answer(JsonNode json, String text) {
        List<JsonNode> problems() {
            return Stream.concat(Stream.of(json), json.path("pods").valueStream())
                    .flatMap(each -> each.path("problems").valueStream())
                    .toList();
        }
    }

    static Expectation of(JsonNode card) {
        return new Expectation(
                card.path("problem").asString(""),
                card.path("container").asString(""),
                patterns(card, "facts"),
                patterns(card, "also"),
                patterns(card, "says"),
                patterns(card, "never"),
                patterns(card, "describe"));
    }

    private static List<String> patterns(JsonNode card, String field) {
        return card.path(field)
                .valueStream()
                .map(each -> Pattern.compile(each.asString()).pattern())
                .toList();
    }

    boolean isAboutText() {
        return !says.isEmpty() || !never.isEmpty() || !describe.isEmpty();
    }

    Grade grade(Answer answer) {
        List<String> wrong = new ArrayList<>();
        for (JsonNode found : answer.problems()) {
            if (!isExpected(found) && also.stream().noneMatch(id(found)::matches)) {
                wrong.add("reports " + id(found) + ": " + found.path("title").asString(""));
            }
        }
        never.stream().filter(each -> has(answer.text, each)).forEach(each -> wrong.add("says \"" + each + "\""));
        if (!wrong.isEmpty()) {
            return new Grade(Grade.Mark.WRONG, wrong);
        }
        List<String> missing = missing(answer);
        return new Grade(missing.isEmpty() ? Grade.Mark.RIGHT : Grade.Mark.SILENT, missing);
    }

    private List<String> missing(Answer answer) {
        List<JsonNode> found =
                answer.problems().stream().filter(this::isExpected).toList();
        if (answer.json.isMissingNode()) {
            return List.of("fails: " + answer.text.strip());
        } else if (!problem.isEmpty() && found.isEmpty()) {
            return List.of("does not report " + problem);
        }
        String words = found.stream().map(Expectation::words).collect(Collectors.joining(" "));
        return Stream.concat(
                        absent(facts, words), Stream.concat(absent(says, answer.text), absent(describe, answer.text)))
                .map(each -> "lacks \"" + each + "\"")
                .toList();
    }

    /** Returns the causes that the trouble expects of {@code kubectl describe}, but that its output does not have. */
    List<String> notDescribed(String output) {
        return absent(describe, output).toList();
    }

    private boolean isExpected(JsonNode found) {
        return id(found).matches(problem)
                && (container.isEmpty()
                        || container.equals(found.path("container").asString("")));
    }

    private static String id(JsonNode found) {
        return found.path("id").asString();
    }

    /** Leaves out ids and times, in which a fact such as 500 could occur by chance. */
    private static String words(JsonNode found) {
        Stream<JsonNode> sentences = Stream.concat(
                Stream.of("title", "suspicion", "fix").map(found::path),
                found.path("evidence").valueStream());
        return Stream.concat(
                        sentences.map(each -> each.asString("")),
                        found.path("before").valueStream().map(Expectation::words))
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> absent(List<String> patterns, String text) {
        return patterns.stream().filter(each -> !has(text, each));
    }

    /** Ignores case, and where lines are wrapped. */
    private static boolean has(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE)
                .matcher(text.replaceAll("\\s+", " "))
                .find();
    }
}
