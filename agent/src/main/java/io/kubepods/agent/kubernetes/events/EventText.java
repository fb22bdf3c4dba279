package io.kubepods.agent.kubernetes.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.text.SafeText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Termination;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The message of an Event: a verdict that fits, and that everyone in the pod's namespace may read. */
final class EventText {
    /** The API server accepts 1,024 bytes. The rest is for the number of suppressed Events. */
    private static final int MAX_BYTES = 940;

    private EventText() {}

    static String of(String subject, Problem problem) {
        return fitting(subject, problem, text -> text);
    }

    static String ofEnd(String subject, Problem problem, Termination end) {
        List<String> foreign = otherPods(end)
                .filter(name -> !name.startsWith("/") && !name.startsWith(end.namespace() + "/"))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        return fitting(subject, problem, text -> foreign.stream().reduce(text, EventText::hide));
    }

    /** prod/api must not match the end of preprod/api. */
    private static String hide(String text, String name) {
        return text.replaceAll("(?<![\\w-])" + Pattern.quote(name), "a pod of another namespace");
    }

    /** Returns the names that a verdict may have of other pods, and of system services, which start with a slash. */
    private static Stream<String> otherPods(Termination end) {
        return Stream.concat(
                Stream.ofNullable(end.shortage())
                        .flatMap(shortage -> shortage.suspects().stream())
                        .map(Shortage.Use::name),
                end.measurements().stream()
                        .flatMap(each -> Stream.ofNullable(each.onHost().disk()))
                        .map(disk -> disk.user()));
    }

    /** Leaves out the last evidence until title and fix have room. */
    private static String fitting(String subject, Problem problem, UnaryOperator<String> hideNames) {
        for (int kept = problem.evidence().size(); ; kept--) {
            Problem.Builder shorter = Problem.titled(problem.title())
                    .suspicion(problem.suspicion())
                    .fix(problem.steps())
                    .before(kept == 0 && !problem.evidence().isEmpty() ? List.of() : problem.before());
            problem.evidence().stream().limit(kept).forEach(shorter::evidence);
            String text = SafeText.of(subject + ": " + hideNames.apply(ProblemLine.of(shorter.build())));
            if (kept == 0 || text.getBytes(UTF_8).length <= MAX_BYTES) {
                return text;
            }
        }
    }
}
