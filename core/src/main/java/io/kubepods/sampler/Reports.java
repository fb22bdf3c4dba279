package io.kubepods.sampler;

import io.kubepods.alert.Harm;
import io.kubepods.alert.NodeHarms;
import io.kubepods.alert.OpenAlert;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.RaiseValues;
import io.kubepods.ends.oom.OomHistory;
import io.kubepods.ends.oom.OomTotals;
import io.kubepods.ends.termination.Termination;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.OngoingProblem;
import io.kubepods.report.TerminationReport;
import io.kubepods.report.reporter.AdviceReporter;
import io.kubepods.report.reporter.IncidentReporter;
import io.kubepods.report.reporter.NodeReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
        return sampler.sample(
                Extra.OF_DIAGNOSIS,
                model -> NodeReporter.report(model, oomTotals(), sampler.ooms(), ends(), this::pod, now()));
    }

    public AdviceReport advice() {
        synchronized (sampler) {
            NodeReport diagnosed = node();
            return AdviceReporter.report(parts.model, parts.model.recommendations(), diagnosed);
        }
    }

    public IncidentReport ooms() {
        return sampler.oomHistory(history -> IncidentReporter.ooms(history, this::withValues));
    }

    public TerminationReport terminations() {
        return sampler.terminations(all -> IncidentReporter.terminations(all.log(), this::withValues));
    }

    /** Returns the OOM counts to export. Call within {@link NodeSampler#sample}. */
    public OomTotals oomTotals() {
        return sampler.oomLedger(ledger -> ledger.totals(parts.model.shownSlices()));
    }

    /** Returns the problems to export. Call within {@link NodeSampler#sample}. */
    public List<OngoingProblem> problems() {
        return parts.problems.update(parts.model, sampler.ooms(), ends(), now(), parts.clock.getAsLong());
    }

    /** Returns the alerts to export. Call after {@link #problems}, within the same sample. */
    public List<OpenAlert> alerts() {
        List<Harm> harms = new ArrayList<>(parts.problems.harms());
        Duration downtime = Duration.ofNanos(sampler.oomHistory(OomHistory::downtimeNanos));
        harms.addAll(NodeHarms.of(
                parts.model.node().get(0), sampler.ooms(), ends(), downtime, parts.impairments.get(), now()));
        return parts.alerts.update(harms, now());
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
            parts.advisor.update(sampler.ooms(), parts.clock.getAsLong());
            return RaiseValues.addTo(
                    problem,
                    model.recommendation(end.namespace(), end.pod()),
                    pod == null ? PodSpec.NONE : pod.info().spec(),
                    model.node().get(0).status());
        });
    }

    private List<Termination> ends() {
        return parts.terminations.log().all();
    }

    private Instant now() {
        return Instant.ofEpochMilli(parts.wallMillis.getAsLong());
    }
}
