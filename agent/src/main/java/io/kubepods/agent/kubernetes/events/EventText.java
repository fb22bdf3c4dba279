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

/** Writes an Event's message about a problem. It fits the size limit, and all in the pod's namespace may read it. */
final class EventText {
    /** The longest message. The API server accepts 1,024 bytes, and the rest is for the count of suppressed Events. */
    private static final int MAX_BYTES = 940;

    private EventText() {}

    static String of(String subject, Problem problem) {
        return shortenToFit(subject, problem, text -> text);
    }

    /** Returns the message for a termination, without the names of pods in other namespaces. */
    static String ofEnd(String subject, Problem problem, Termination termination) {
        List<String> foreignPods = namesOfOthers(termination)
                .filter(name -> !name.startsWith("/") && !name.startsWith(termination.namespace() + "/"))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        return shortenToFit(subject, problem, text -> foreignPods.stream().reduce(text, EventText::hide));
    }

    /** Replaces the name of a pod in the text. prod/api must not match the end of preprod/api. */
    private static String hide(String text, String name) {
        return text.replaceAll("(?<![\\w-])" + Pattern.quote(name), "a pod of another namespace");
    }

    /** Returns the other pods and the system services that the message may name. A service starts with a slash. */
    private static Stream<String> namesOfOthers(Termination termination) {
        return Stream.concat(
                Stream.ofNullable(termination.shortage())
                        .flatMap(shortage -> shortage.suspects().stream())
                        .map(Shortage.Use::name),
                termination.measurements().stream()
                        .flatMap(each -> Stream.ofNullable(each.onHost().disk()))
                        .map(disk -> disk.user()));
    }

    /** Returns the message. Leaves out evidence, the last first, until the title and the fix have room. */
    private static String shortenToFit(String subject, Problem problem, UnaryOperator<String> hideNames) {
        for (int keptEvidence = problem.evidence().size(); ; keptEvidence--) {
            Problem.Builder shorter = Problem.titled(problem.title())
                    .suspicion(problem.suspicion())
                    .fix(problem.steps())
                    .before(keptEvidence == 0 && !problem.evidence().isEmpty() ? List.of() : problem.before());
            problem.evidence().stream().limit(keptEvidence).forEach(shorter::evidence);
            String text = SafeText.of(subject + ": " + hideNames.apply(ProblemLine.of(shorter.build())));
            if (keptEvidence == 0 || text.getBytes(UTF_8).length <= MAX_BYTES) {
                return text;
            }
        }
    }
}
