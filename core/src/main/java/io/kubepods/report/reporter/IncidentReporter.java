package io.kubepods.report.reporter;

import io.kubepods.diagnosis.EndProblems;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.ProblemLine;
import io.kubepods.ends.oom.OomHistory;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.oom.log.OomKill;
import io.kubepods.ends.oom.log.OomMemory;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.ends.termination.TerminationLog;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.model.Code;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.TerminationReport;
import java.util.List;
import java.util.function.BiFunction;

/** Computes the {@link IncidentReport} and the {@link TerminationReport}. */
public final class IncidentReporter {
    private IncidentReporter() {}

    /** @param withValues adds the recommended values to a fix */
    public static TerminationReport terminations(
            TerminationLog log, BiFunction<Problem, Termination, Problem> withValues) {
        return new TerminationReport(
                List.copyOf(log.all()).stream()
                        .map(end -> entry(end, withValues.apply(EndProblems.problem(end), end)))
                        .toList(),
                log.gaps().all());
    }

    public static List<TerminationReport.Entry> entries(List<Termination> ends) {
        return ends.stream().map(end -> entry(end, EndProblems.problem(end))).toList();
    }

    /** Describes an end in one line. */
    public static String line(Termination end) {
        return ProblemLine.of(path(end.namespace(), end.pod()), EndProblems.problem(end));
    }

    /** Always starts with "OOM kill in", so that people can search logs for it. */
    public static String line(OomIncident oom) {
        return line(oom, EndProblems.problem(Termination.of(oom)));
    }

    private static String line(OomIncident oom, Problem problem) {
        return subject(oom) + ": " + ProblemLine.of(problem);
    }

    public static String subject(OomIncident oom) {
        String container = oom.container().isEmpty() ? " (container unknown)" : "/" + oom.container();
        String subject = oom.pod().isEmpty() ? "an unknown pod" : path(oom.namespace(), oom.pod()) + container;
        return "OOM kill in " + subject;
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

    public static IncidentReport ooms(OomHistory ooms, BiFunction<Problem, Termination, Problem> withValues) {
        return new IncidentReport(
                List.copyOf(ooms.incidents()).stream()
                        .map(oom -> incident(oom, withValues))
                        .toList(),
                ooms.gaps().all());
    }

    private static IncidentReport.Incident incident(
            OomIncident oom, BiFunction<Problem, Termination, Problem> withValues) {
        OomKill kill = oom.victim();
        OomMemory memory = kill == null ? null : kill.memory();

        Termination end = Termination.of(oom);
        Problem problem = withValues.apply(EndProblems.problem(end), end);
        return new IncidentReport.Incident(
                oom.time(),
                Known.text(oom.namespace()),
                Known.text(oom.pod()),
                Known.text(oom.podUid()),
                Known.text(oom.container()),
                Known.text(oom.containerId()),
                Code.of(oom.cause()),
                Known.amount(oom.kills()),
                Known.amount(oom.limitBytes()),
                Known.amount(oom.unattributedBytes()),
                kill == null ? null : victim(kill),
                memory == null ? null : memory(memory),
                line(oom, problem),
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
