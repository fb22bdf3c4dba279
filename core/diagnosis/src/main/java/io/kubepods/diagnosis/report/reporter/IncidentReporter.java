package io.kubepods.diagnosis.report.reporter;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.model.Code;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
import java.util.List;
import java.util.function.BiFunction;

/** Computes the {@link IncidentReport} and the {@link TerminationReport}. */
public final class IncidentReporter {
    private IncidentReporter() {}

    /** Returns the report of the recorded terminations. {@code withValues} adds the recommended values to a fix. */
    public static TerminationReport terminations(
            TerminationLog log, BiFunction<Problem, Termination, Problem> withValues) {
        return new TerminationReport(
                log.detailed().stream()
                        .map(termination -> entry(
                                termination, withValues.apply(TerminationProblems.problem(termination), termination)))
                        .toList(),
                log.gaps().all());
    }

    public static List<TerminationReport.Entry> entries(List<Termination> terminations) {
        return terminations.stream()
                .map(termination -> entry(termination, TerminationProblems.problem(termination)))
                .toList();
    }

    /** Describes a termination in one line. */
    public static String line(Termination termination) {
        return ProblemLine.of(
                path(termination.namespace(), termination.pod()), TerminationProblems.problem(termination));
    }

    /** Describes an OOM kill in one line. It always starts with "OOM kill in", so that people can search logs. */
    public static String killLine(Termination kill) {
        Problem ofKernel = TerminationProblems.problem(Termination.of(requireNonNull(kill.oom())));
        return subject(kill) + ": "
                + ProblemLine.of(ofKernel.toBuilder()
                        .fix(TerminationProblems.problem(kill).steps())
                        .build());
    }

    public static String subject(Termination kill) {
        String container = kill.container().isEmpty() ? " (container unknown)" : "/" + kill.container();
        return "OOM kill in "
                + (kill.pod().isEmpty() ? "an unknown pod" : path(kill.namespace(), kill.pod()) + container);
    }

    private static String path(String namespace, String pod) {
        return namespace.isEmpty() ? pod : namespace + "/" + pod;
    }

    private static TerminationReport.Entry entry(Termination termination, Problem problem) {
        OomIncident oom = termination.cause() == TerminationCause.OOM ? termination.oom() : null;

        return new TerminationReport.Entry(
                termination.time(),
                Known.text(termination.namespace()),
                Known.text(termination.pod()),
                Known.text(termination.podUid()),
                Code.of(termination.cause()),
                oom == null ? null : Code.of(oom.cause()),
                termination.containers(),
                termination.disruption(),
                termination.shortage(),
                ProblemLine.withoutSuspicion(path(termination.namespace(), termination.pod()), problem),
                ProblemLine.suspicion(problem),
                List.of(problem));
    }

    public static IncidentReport ooms(TerminationLog log, BiFunction<Problem, Termination, Problem> withValues) {
        return new IncidentReport(
                log.kills().stream()
                        .map(termination -> incident(termination, withValues))
                        .toList(),
                log.gapsOfKills().all());
    }

    private static IncidentReport.Incident incident(
            Termination termination, BiFunction<Problem, Termination, Problem> withValues) {
        OomIncident oom = requireNonNull(termination.oom());
        OomKill kill = oom.victim();
        OomMemory memory = kill == null ? null : kill.memory();

        Problem problem = withValues.apply(TerminationProblems.problem(termination), termination);
        return new IncidentReport.Incident(
                termination.time(),
                Known.text(oom.namespace()),
                Known.text(oom.pod()),
                Known.text(oom.podUid()),
                Known.text(termination.container()),
                Known.text(oom.containerId()),
                Code.of(oom.cause()),
                Known.amount(oom.kills()),
                Known.amount(oom.limitBytes()),
                Known.amount(oom.unattributedBytes()),
                kill == null ? null : victim(kill),
                memory == null ? null : memory(memory),
                subject(termination) + ": " + ProblemLine.of(problem),
                List.of(problem));
    }

    private static IncidentReport.Victim victim(OomKill kill) {
        return new IncidentReport.Victim(
                kill.pid(),
                kill.command(),
                Known.amount(kill.anonRss()),
                Known.amount(kill.fileRss()),
                Known.amount(kill.shmemRss()),
                Value.isNumber(kill.oomScoreAdj()) ? kill.oomScoreAdj() : null);
    }

    private static IncidentReport.Memory memory(OomMemory memory) {
        return new IncidentReport.Memory(
                Known.amount(memory.usage()),
                Known.amount(memory.anon()),
                Known.amount(memory.file()),
                Known.amount(memory.shmem()),
                Known.amount(memory.kernel()));
    }
}
