package io.kubepods.lab.exam;

import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.problems.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The right verdict for a trouble. All strings except the container's name are regular expressions.
 *
 * @param problem "" if there must be none
 * @param isNote true if it must be only a note
 */
public record Expectation(
        String problem,
        boolean isNote,
        String container,
        List<String> facts,
        List<String> also,
        List<String> meanwhile,
        List<String> says,
        List<String> never,
        List<String> describe) {
    /**
     * What the plugin has answered.
     *
     * @param problems and notes of the workload and its pods; null if it has failed
     */
    public record Answer(@Nullable List<Problem> problems, Supplier<String> text) {
        /** @param json the output of explain, or its error */
        static Answer of(String json, String text) {
            if (!json.startsWith("{")) {
                return new Answer(null, () -> text);
            }
            JsonNode all = JsonMapper.shared().readTree(json);
            return new Answer(
                    Stream.concat(Stream.of(all), all.path("pods").valueStream())
                            .flatMap(each -> Stream.concat(
                                    each.path("problems").valueStream(),
                                    each.path("notes").valueStream()))
                            .map(each -> ReportJson.read(each.toString(), Problem.class))
                            .toList(),
                    () -> text);
        }
    }

    static Expectation of(JsonNode card) {
        return new Expectation(
                card.path("problem").asString(card.path("note").asString("")),
                card.has("note"),
                card.path("container").asString(""),
                patterns(card, "facts"),
                patterns(card, "also"),
                patterns(card, "meanwhile"),
                patterns(card, "says"),
                patterns(card, "never"),
                patterns(card, "describe"));
    }

    private static List<String> patterns(JsonNode card, String field) {
        if (card.has(field) && !card.get(field).isArray()) {
            throw new IllegalArgumentException(field + " must be a list: " + card);
        }
        return card.path(field)
                .valueStream()
                .map(each -> Pattern.compile(each.asString()).pattern())
                .toList();
    }

    boolean isAboutText() {
        return !says.isEmpty() || !never.isEmpty() || !describe.isEmpty();
    }

    public Grade grade(Answer answer) {
        if (answer.problems == null) {
            return new Grade(
                    Grade.Mark.SILENT, List.of("fails: " + answer.text.get().strip()));
        }
        List<Problem> problems = relevant(answer.problems);
        String text = isAboutText() ? answer.text.get() : "";
        List<String> wrong = new ArrayList<>();
        List<String> early = new ArrayList<>();
        for (Problem found : problems) {
            if (!isExpected(found) && also.stream().noneMatch(found.id()::matches)) {
                (isEarly(found) ? early : wrong).add("reports " + found.id() + ": " + found.title());
            }
        }
        boolean isStillComing = isMissedBy(answer) && problems.stream().anyMatch(this::isEarly);
        never.stream()
                .filter(each -> !isStillComing && has(text, each))
                .forEach(each -> wrong.add("says \"" + each + "\""));
        if (!wrong.isEmpty()) {
            return new Grade(Grade.Mark.WRONG, wrong);
        }
        if (!early.isEmpty()) {
            return new Grade(Grade.Mark.SILENT, early);
        }
        List<String> missing =
                missing(problems.stream().filter(this::isExpected).toList(), text);
        return new Grade(missing.isEmpty() ? Grade.Mark.RIGHT : Grade.Mark.SILENT, missing);
    }

    /** Only the kernel shows who has sent a SIGKILL that the status does not explain. */
    public boolean allowsWithoutAgent(Problem found) {
        boolean isLessExact =
                found.id().matches("killed|oom_killed") && problem.matches("(node_)?oom_(handler_)?killed");
        return found.isNote()
                || isExpected(found)
                || isEarly(found)
                || isLessExact
                || also.stream().anyMatch(found.id()::matches);
    }

    public boolean isMissedBy(Answer answer) {
        return answer.problems == null
                || (problem.isEmpty()
                        ? !relevant(answer.problems).isEmpty()
                        : answer.problems.stream().noneMatch(this::isExpected));
    }

    private List<Problem> relevant(List<Problem> all) {
        return all.stream().filter(each -> !each.isNote() || isExpected(each)).toList();
    }

    private List<String> missing(List<Problem> found, String text) {
        if (!problem.isEmpty() && found.isEmpty()) {
            return List.of("does not report " + problem);
        }
        String words = found.stream().map(Expectation::words).collect(Collectors.joining(" "));
        return Stream.concat(absent(facts, words), Stream.concat(absent(says, text), absent(describe, text)))
                .map(each -> "lacks \"" + each + "\"")
                .toList();
    }

    /** Returns the causes that the trouble expects of {@code kubectl describe}, but that its output does not have. */
    List<String> notDescribed(String output) {
        return absent(describe, output).toList();
    }

    /** True for a verdict that may come before the right one: it is true for a while, lacks the container's name, or says that it will change. */
    private boolean isEarly(Problem found) {
        return meanwhile.stream().anyMatch(found.id()::matches)
                || (found.id().matches(problem) && isUnnamed(found))
                || (!problem.isEmpty() && isProvisional(found));
    }

    public static boolean isProvisional(Problem found) {
        return String.valueOf(found.suspicion())
                .matches("(?s).*(Ask again|an OOM kill that the container runtime has not reported).*");
    }

    /** Until the API has named a container, the agent calls it by the start of its id. */
    private static boolean isUnnamed(Problem found) {
        return found.container() == null || found.container().matches("[0-9a-f]{12}");
    }

    private boolean isExpected(Problem found) {
        return found.id().matches(problem)
                && found.isNote() == isNote
                && (container.isEmpty() || container.equals(found.container()));
    }

    /** Leaves out ids and times, in which a fact such as 500 could occur by chance. */
    private static String words(Problem found) {
        return Stream.of(
                        Stream.of(found.title(), found.suspicion(), found.fix()).filter(Objects::nonNull),
                        found.evidence().stream(),
                        found.before().stream().map(Expectation::words))
                .flatMap(each -> each)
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
