package io.kubepods.plugin.check;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report about one pod, divided into what stays as it is and what Events may explain.
 *
 * @param ends the terminations that have a record
 */
record AgentVerdicts(List<Problem> others, List<End> ends, List<String> notChecked) {
    static final AgentVerdicts NONE = new AgentVerdicts(List.of(), List.of(), List.of());

    /** @param pod null if it no longer exists */
    static AgentVerdicts of(PodReport report, @Nullable ApiPod pod, Instant now) {
        Diagnosis reported = ReportedProblems.of(report);
        List<Problem> others = new ArrayList<>(reported.problems());
        others.addAll(reported.notes());
        others.removeIf(each -> pod != null && each.has(Trait.OF_STATUS));
        List<End> ends = new ArrayList<>();
        if (report.time() == null) { // a released agent
            for (TerminationReport.Entry entry : report.terminations()) {
                others.removeIf(each -> each.title().equals(entry.sentence()));
                ends.add(ofReleasedAgent(entry, pod, now));
            }
        } else {
            others.stream().flatMap(each -> End.ofAgent(each, report).stream()).forEach(ends::add);
            ends.forEach(end -> others.remove(end.problem()));
        }
        return new AgentVerdicts(others, ends, reported.notChecked());
    }

    static End of(TerminationReport.Entry entry, @Nullable ApiPod pod, Instant now) {
        return entry.problems().isEmpty()
                ? ofReleasedAgent(entry, pod, now)
                : End.ofAgent(entry.problems().get(0), entry);
    }

    /** A released agent has only a sentence, which includes the fix. */
    private static End ofReleasedAgent(TerminationReport.Entry entry, @Nullable ApiPod pod, Instant now) {
        Termination facts = End.facts(entry);
        Problem plain = End.aged(facts, pod, now);
        boolean wasThrottled = entry.containers().stream().anyMatch(EndedContainer::wasThrottled);
        boolean suspectsProbe = entry.suspicion() != null
                && facts.disruption() == null
                && entry.containers().stream().anyMatch(each -> !each.probes().isEmpty())
                && facts.cause() != TerminationCause.OOM;
        Problem problem = End.withoutEvidence(plain)
                .title(facts.cause() == TerminationCause.OOM ? "OOM-killed" : plain.title())
                .id(suspectsProbe ? ProbeKill.ID : plain.id())
                .evidence(entry.sentence())
                .suspicion(entry.suspicion())
                .fix("")
                .before(wasThrottled ? plain.before() : List.of())
                .build();
        return new End(problem, facts, true);
    }
}
