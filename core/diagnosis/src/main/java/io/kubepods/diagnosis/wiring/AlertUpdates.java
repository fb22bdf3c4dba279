package io.kubepods.diagnosis.wiring;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.alert.AlertStatus;
import io.kubepods.diagnosis.alert.CrowdedNode;
import io.kubepods.diagnosis.alert.Harm;
import io.kubepods.diagnosis.alert.NodeHarms;
import io.kubepods.diagnosis.alert.OpenAlerts;
import io.kubepods.diagnosis.problems.Blames;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.memory.NodeMemoryShort;
import io.kubepods.diagnosis.readers.CpuUsers;
import io.kubepods.diagnosis.sizing.Advisor;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.diagnosis.tracking.ProblemTracker;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.sampler.SamplerView;
import io.kubepods.termination.Termination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Gives the harms (what may open an alert) of the pods and of the node to {@link OpenAlerts}. That happens for each
 * scrape and each report. If neither comes, it happens a minute after a termination.
 */
final class AlertUpdates {
    private static final long MAX_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SamplerView node;
    private final Advisor advisor;
    private final ProblemTracker problems;
    private final OpenAlerts alerts;
    private final CrowdedNode cpu;
    private final CrowdedNode memory;
    private Blames blames = Blames.NONE;

    /** The generation of the termination log at the last update. */
    private long seenGeneration;

    /** The last time at which the alerts knew of every termination. */
    private long currentAt;

    AlertUpdates(SamplerView node, CpuUsers users, Advisor advisor, ProblemTracker problems, OpenAlerts alerts) {
        this.node = node;
        this.advisor = advisor;
        this.problems = problems;
        this.alerts = alerts;
        cpu = new CrowdedNode(Resource.CPU, node.model(), advisor, users, node.terminations()::serviceWorkingSets);
        memory =
                new CrowdedNode(Resource.MEMORY, node.model(), advisor, users, node.terminations()::serviceWorkingSets);
    }

    /**
     * Returns true if a termination has waited a minute for an update. Call it in each tick. An alert takes its labels from the pod, and the pod may
     * be deleted before the next scrape.
     */
    boolean isOverdue(long now) {
        if (currentAt == 0 || seenGeneration == node.terminations().log().generation()) {
            currentAt = now;
        }
        return now - currentAt >= MAX_DELAY_NANOS;
    }

    Blames blames() {
        return blames;
    }

    /** Finds who makes pods wait for CPUs or memory, and tells the advice. Call after the problems were updated. */
    void updateBlames(List<OngoingProblem> ongoing) {
        blames = new Blames(
                hasAny(ongoing, CpuContention.ID) ? cpu.blame(problems.harms(), alerts.statuses()) : Blames.NONE.cpu(),
                hasAny(ongoing, NodeMemoryShort.ID)
                        ? memory.blame(problems.harms(), alerts.statuses())
                        : Blames.NONE.memory());
        advisor.setBlame(blames.cpu().forAdvice(), node.nanos().getAsLong());
    }

    private static boolean hasAny(List<OngoingProblem> problems, String id) {
        return problems.stream().anyMatch(each -> each.id().equals(id));
    }

    /** Opens and closes alerts by the current harms. Call after the problems were updated, within the same sample. */
    void update(List<Termination> terminations, List<String> impairments, Instant now) {
        markCurrent();
        List<Harm> harms = new ArrayList<>(problems.harms());
        List<AlertStatus> statuses = alerts.statuses();
        cpu.join(blames.cpu(), harms, statuses, currentAt);
        memory.join(blames.memory(), harms, statuses, currentAt);
        List<Termination> kills =
                terminations.stream().filter(Termination::isCountedKill).toList();
        harms.addAll(NodeHarms.of(node.model().node(), kills, impairments));
        Set<Long> terminationIds =
                terminations.stream().map(end -> requireNonNull(end.id())).collect(Collectors.toSet());
        alerts.update(harms, terminationIds, now);
    }

    /** Records that the alerts know of every termination so far. */
    void markCurrent() {
        seenGeneration = node.terminations().log().generation();
        currentAt = node.nanos().getAsLong();
    }
}
