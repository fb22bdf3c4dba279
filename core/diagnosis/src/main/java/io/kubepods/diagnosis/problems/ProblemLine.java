package io.kubepods.diagnosis.problems;

import io.kubepods.termination.TerminationLog;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts a problem into one line, for the log, Events, tables, and the JSON fields that are older than {@code problems}. */
public final class ProblemLine {
    private ProblemLine() {}

    /** Returns the title. A termination gets its count and age: "could not start (3 times, last 2 min ago)". */
    public static String title(Problem problem, Instant now) {
        Instant time = problem.time();
        if (time == null) {
            return problem.title();
        }
        // The agent keeps only a limited number of terminations of one kind.
        String atLeast = problem.count() < TerminationLog.MAX_OF_CONTAINER ? "" : "at least ";
        String times = problem.count() <= 1 ? "" : atLeast + problem.count() + " times, last ";
        return problem.title() + " (" + times + HumanUnits.ago(time, now) + ")";
    }

    /** Returns the whole line. {@code pod} is namespace/name, or "" if the pod is not known. */
    public static String of(String pod, Problem problem) {
        return subject(pod, problem) + ": " + of(problem);
    }

    /** Returns a sentence with the titles of other problems, after the words of {@code lead}. */
    public static String quote(String lead, List<Problem> others) {
        return others.stream().map(Problem::title).distinct().collect(Collectors.joining("; ", lead + " ", "."));
    }

    /** Returns only the title and the evidence. */
    public static String withoutFix(Problem problem) {
        return (problem.title() + ". " + String.join(" ", problem.evidence())).strip();
    }

    /** Returns the line without the names of the pod and the container. */
    public static String of(Problem problem) {
        String suspicion = suspicion(problem);
        return facts(problem) + (suspicion == null ? "" : " Suspicion: " + suspicion);
    }

    public static String withoutSuspicion(String pod, Problem problem) {
        return subject(pod, problem) + ": " + facts(problem);
    }

    /** Returns the title, the evidence and the earlier problems. Adds the fix if the cause is proven. */
    private static String facts(Problem problem) {
        StringJoiner line = new StringJoiner(" ");
        line.add(problem.title() + ".");
        problem.evidence().forEach(line::add);
        problem.before().forEach(each -> line.add("Before: " + each.title() + "."));
        if (problem.suspicion() == null && !problem.fix().isEmpty()) {
            line.add(problem.fix());
        }
        return line.toString();
    }

    /** The suspicion with its fix; null if there is none. */
    public static @Nullable String suspicion(Problem problem) {
        return problem.suspicion() == null ? null : problem.suspicion() + " " + problem.fix();
    }

    private static String subject(String pod, Problem problem) {
        if (pod.isEmpty()) {
            return "An unknown pod";
        }
        return problem.container() == null ? "Pod " + pod : "Container " + pod + "/" + problem.container();
    }
}
