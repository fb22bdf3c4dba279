package io.kubepods.sampler;

import io.kubepods.alert.OpenAlert;
import io.kubepods.diagnosis.Blames;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.RaiseValues;
import io.kubepods.ends.oom.OomTotals;
import io.kubepods.ends.termination.Termination;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.AlertReport;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.OngoingProblem;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import io.kubepods.report.reporter.AdviceReporter;
import io.kubepods.report.reporter.AlertReporter;
import io.kubepods.report.reporter.IncidentReporter;
import io.kubepods.report.reporter.NodeDiagnosis;
import io.kubepods.report.reporter.NodeReporter;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes reports and fixes from a sampler's model. */
public final class Reports {
    private final NodeSampler sampler;
    private final Parts parts;

    public Reports(NodeSampler sampler) {
        this.sampler = sampler;
        parts = sampler.parts;
    }

    public NodeReport node() {
        return sampler.sample(Extra.OF_DIAGNOSIS, model -> {
            List<AlertReport> alerts = currentAlerts().open();
            return NodeReporter.report(diagnosis(), oomTotals(), alerts);
        });
    }

    public AdviceReport advice() {
        synchronized (sampler) {
            NodeReport diagnosed = node();
            return AdviceReporter.report(parts.model, parts.model.recommendations(), diagnosed);
        }
    }

    public IncidentReport ooms() {
        return sampler.terminations(all -> IncidentReporter.ooms(all.log(), this::withValues));
    }

    public TerminationReport terminations() {
        return sampler.terminations(all -> IncidentReporter.terminations(all.log(), this::withValues));
    }

    /** Returns the OOM counts to export. Call within {@link NodeSampler#sample}. */
    public OomTotals oomTotals() {
        return sampler.oomLedger(ledger -> ledger.totals(parts.model.shownSlices()));
    }

    /** Call within {@link NodeSampler#sample}. */
    public NodeDiagnosis diagnosis() {
        return new NodeDiagnosis(parts.model, parts.advisor, parts.alertUpdates.blames(), ends(), this::pod, now());
    }

    /** Returns the problems to export. Call within {@link NodeSampler#sample}. */
    public List<OngoingProblem> problems() {
        List<OngoingProblem> problems = parts.problems.update(diagnosis(), parts.clock.getAsLong());
        // The blame follows from the waiting pods' problems, and the culprit's problem from the blame.
        Blames before = parts.alertUpdates.blames();
        parts.alertUpdates.updateBlames(problems);
        return parts.problems.invalidate(pod -> before.differFor(pod, parts.alertUpdates.blames()))
                ? parts.problems.update(diagnosis(), parts.clock.getAsLong())
                : problems;
    }

    /** Returns the alerts to export. Call after {@link #problems}, within the same sample. */
    public List<OpenAlert> alerts() {
        parts.alertUpdates.update(now());
        return parts.alerts.scrape(now());
    }

    /** Call after each tick. Updates the alerts if no scrape has done so since a termination. */
    public void catchUpOnAlerts() {
        synchronized (sampler) {
            if (parts.alertUpdates.isOverdue(parts.clock.getAsLong())) {
                sampler.sample(Set.of(), model -> currentAlerts());
            }
        }
    }

    /**
     * Makes a pod's report with its alerts. Call within {@link NodeSampler#sample}.
     *
     * @param only the name of a container; null for all
     */
    public PodReport withAlerts(Function<NodeDiagnosis, PodReport.Builder> reporter, @Nullable String only) {
        AlertReporter alerts = currentAlerts();
        PodReport.Builder report = reporter.apply(diagnosis());
        PodReport plain = report.build();
        return report.alerts(alerts.of(plain, pod(plain.uid()), only)).build();
    }

    private AlertReporter currentAlerts() {
        problems();
        parts.alertUpdates.update(now());
        return new AlertReporter(parts.alerts.statuses(), parts.alertUpdates.blames(), now());
    }

    /** Returns the addresses on which a pod listens. Call within {@link NodeSampler#sample}. */
    public List<String> listeners(PodState pod) {
        return parts.readers.scrapes().readListeners(pod, parts.clock.getAsLong());
    }

    /** Returns the pod as the API describes it, even if it has no cgroup; null if the API does not have it. */
    public @Nullable Pod pod(String uid) {
        return parts.pods.find(uid);
    }

    /** Returns the problem of a termination with the recommended values in its fix. */
    public Problem withValues(Problem problem, Termination end) {
        if (problem.raise().isEmpty()) {
            return problem;
        }
        Pod pod = pod(end.podUid());
        return sampler.recentSample(UsageObserver.MINUTE_NANOS, model -> {
            parts.advisor.update(parts.clock.getAsLong());
            return RaiseValues.addTo(problem, parts.advisor, end.namespace(), end.pod(), pod);
        });
    }

    private List<Termination> ends() {
        return parts.terminations.log().all();
    }

    private Instant now() {
        return Instant.ofEpochMilli(parts.wallMillis.getAsLong());
    }
}
