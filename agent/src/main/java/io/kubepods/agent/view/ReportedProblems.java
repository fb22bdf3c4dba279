package io.kubepods.agent.view;

import io.kubepods.audit.Audit;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Takes the problems from reports. Released agents have only sentences, which become problems without an id. */
public final class ReportedProblems {
    private static final int SEVERITY = 50;
    private static final int MAX_ENDS = 3;

    private ReportedProblems() {}

    public static Diagnosis of(PodReport pod) {
        List<String> notChecked = new ArrayList<>(pod.notChecked());
        if (!pod.problems().isEmpty() || !pod.notes().isEmpty()) {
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

    public static Problem of(TerminationReport.Entry end) {
        return end.problems().isEmpty()
                ? quoted(end.sentence())
                        .suspicion(end.suspicion())
                        .time(end.time())
                        .build()
                : end.problems().get(0);
    }

    public static Problem of(IncidentReport.Incident oom) {
        return oom.problems().isEmpty()
                ? quoted(oom.sentence()).time(oom.time()).build()
                : oom.problems().get(0);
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
