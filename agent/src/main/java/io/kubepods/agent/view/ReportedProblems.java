package io.kubepods.agent.view;

import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.oom.OomCause;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.measure.audit.Audit;
import io.kubepods.model.Code;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the problems from reports. Released agents have only sentences, which become problems without an id. */
public final class ReportedProblems {
    private static final int SEVERITY = 50;
    private static final int MAX_ENDS = 3;

    private ReportedProblems() {}

    public static Diagnosis of(PodReport pod) {
        List<String> notChecked = new ArrayList<>(pod.notChecked());
        if (pod.time() != null || !pod.problems().isEmpty() || !pod.notes().isEmpty()) {
            return new Diagnosis(pod.problems(), pod.notes(), notChecked);
        }
        List<Problem> problems = new ArrayList<>();
        pod.terminations().stream().limit(MAX_ENDS).map(ReportedProblems::of).forEach(problems::add);
        if (pod.terminations().stream().noneMatch(end -> end.oomCause() != null)) {
            pod.ooms()
                    .forEach(oom ->
                            problems.add(quoted(oom.sentence()).time(oom.time()).build()));
        }
        Stream.of(pod.limits().stream(), Stream.ofNullable(pod.unattributedMemory()), drift(pod))
                .flatMap(sentences -> sentences)
                .forEach(sentence -> problems.add(quoted(sentence).build()));
        List<Problem> notes = pod.containers().stream()
                .flatMap(each -> each.findings().stream()
                        .map(found -> Problem.titled("Finding " + found.finding() + " in container " + each.container())
                                .evidence(found.sentence())
                                .build()))
                .toList();
        return new Diagnosis(problems, notes, notChecked);
    }

    /** For the page and the local command, which have only the agent's facts. */
    static Diagnosis withoutEvents(PodReport pod) {
        Diagnosis all = of(pod);
        Stream<String> events = Stream.of("the pod's Events (kubectl kubepods explain reads them)");
        return new Diagnosis(
                all.problems(),
                all.notes(),
                Stream.concat(all.notChecked().stream(), events).toList());
    }

    public static Problem of(TerminationReport.Entry end) {
        Problem.Builder problem = end.problems().isEmpty()
                ? quoted(end.sentence()).suspicion(end.suspicion()).time(end.time())
                : end.problems().get(0).toBuilder();
        return problem.evidence(unknown(end.cause(), TerminationCause.class))
                .evidence(unknown(end.oomCause(), OomCause.class))
                .build();
    }

    public static Problem of(IncidentReport.Incident oom) {
        Problem.Builder problem =
                oom.problems().isEmpty() ? quoted(oom.sentence()).time(oom.time()) : oom.problems().get(0).toBuilder();
        return problem.evidence(unknown(oom.cause(), OomCause.class)).build();
    }

    /** Returns a sentence if only a newer agent knows the cause, and otherwise "". */
    private static <E extends Enum<E>> String unknown(@Nullable Code<E> cause, Class<E> type) {
        return cause == null || cause.in(type).isPresent() ? "" : "The agent reports the cause " + cause + ".";
    }

    private static Stream<String> drift(PodReport pod) {
        return Stream.concat(pod.files().stream(), pod.containers().stream().flatMap(each -> each.files().stream()))
                .filter(file -> file.verdict().is(Audit.Verdict.DRIFT))
                .map(file -> file.file() + " is " + file.kernel() + ", which differs from the spec.");
    }

    private static Problem.Builder quoted(String sentence) {
        return Problem.titled(sentence).severity(SEVERITY);
    }
}
