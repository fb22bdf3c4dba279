package io.kubepods.diagnosis.report.reporter;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.model.Code;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.TerminationReport;
import java.util.List;
import java.util.function.BiFunction;

/** Computes the {@link IncidentReport} and the {@link TerminationReport}. */
public final class IncidentReporter {
    private IncidentReporter() {}

    /** @param withValues adds the recommended values to a fix */
    public static TerminationReport terminations(
            TerminationLog log, BiFunction<Problem, Termination, Problem> withValues) {
        return new TerminationReport(
                log.detailed().stream()
                        .map(end -> entry(end, withValues.apply(TerminationProblems.problem(end), end)))
                        .toList(),
                log.gaps().all());
    }

    public static List<TerminationReport.Entry> entries(List<Termination> ends) {
        return ends.stream().map(end -> entry(end, TerminationProblems.problem(end))).toList();
    }

    /** Describes an end in one line. */
    public static String line(Termination end) {
        return ProblemLine.of(path(end.namespace(), end.pod()), TerminationProblems.problem(end));
    }

    /** Always starts with "OOM kill in", so that people can search logs for it. */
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

    private static TerminationReport.Entry entry(Termination end, Problem problem) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;

        return new TerminationReport.Entry(
                end.time(),
                Known.text(end.namespace()),
                Known.text(end.pod()),
                Known.text(end.podUid()),
                Code.of(end.cause()),
                oom == null ? null : Code.of(oom.cause()),
                end.containers(),
                end.disruption(),
                end.shortage(),
                ProblemLine.withoutSuspicion(path(end.namespace(), end.pod()), problem),
                ProblemLine.suspicion(problem),
                List.of(problem));
    }

    public static IncidentReport ooms(TerminationLog log, BiFunction<Problem, Termination, Problem> withValues) {
        return new IncidentReport(
                log.kills().stream().map(end -> incident(end, withValues)).toList(),
                log.gapsOfKills().all());
    }

    private static IncidentReport.Incident incident(
            Termination end, BiFunction<Problem, Termination, Problem> withValues) {
        OomIncident oom = requireNonNull(end.oom());
        OomKill kill = oom.victim();
        OomMemory memory = kill == null ? null : kill.memory();

        Problem problem = withValues.apply(TerminationProblems.problem(end), end);
        return new IncidentReport.Incident(
                end.time(),
                Known.text(oom.namespace()),
                Known.text(oom.pod()),
                Known.text(oom.podUid()),
                Known.text(end.container()),
                Known.text(oom.containerId()),
                Code.of(oom.cause()),
                Known.amount(oom.kills()),
                Known.amount(oom.limitBytes()),
                Known.amount(oom.unattributedBytes()),
                kill == null ? null : victim(kill),
                memory == null ? null : memory(memory),
                subject(end) + ": " + ProblemLine.of(problem),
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
