package io.kubepods.sampler;

import static java.util.Objects.requireNonNull;

import io.kubepods.alert.AlertStatus;
import io.kubepods.alert.CrowdedNode;
import io.kubepods.alert.Harm;
import io.kubepods.alert.NodeHarms;
import io.kubepods.diagnosis.Blames;
import io.kubepods.diagnosis.checks.cpu.CpuContention;
import io.kubepods.diagnosis.checks.memory.NodeMemoryShort;
import io.kubepods.ends.termination.TerminationLog;
import io.kubepods.measure.needs.Resource;
import io.kubepods.report.OngoingProblem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Decides when the alerts are updated: for each scrape and report, and a minute after a termination if neither has come. */
final class AlertUpdates {
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Parts parts;
    private final CrowdedNode cpu;
    private final CrowdedNode memory;
    private Blames blames = Blames.NONE;
    private long seenGeneration;
    private long currentAt;

    AlertUpdates(Parts parts) {
        this.parts = parts;
        cpu = new CrowdedNode(parts.model, Resource.CPU);
        memory = new CrowdedNode(parts.model, Resource.MEMORY);
    }

    /** Call in each tick. The alert must get its labels while the pod exists, even if Prometheus is down. */
    boolean isOverdue(long now) {
        if (currentAt == 0 || seenGeneration == parts.terminations.log().generation()) {
            currentAt = now;
        }
        return now - currentAt >= LONGEST_WAIT_NANOS;
    }

    Blames blames() {
        return blames;
    }

    /** Call after the problems were updated. It ranks the users of a resource only if a pod waits for that resource. */
    void updateBlames(List<OngoingProblem> problems) {
        blames = new Blames(
                hasAny(problems, CpuContention.ID)
                        ? cpu.blame(parts.problems.harms(), parts.alerts.statuses())
                        : Blames.NONE.cpu(),
                hasAny(problems, NodeMemoryShort.ID)
                        ? memory.blame(parts.problems.harms(), parts.alerts.statuses())
                        : Blames.NONE.memory());
    }

    private static boolean hasAny(List<OngoingProblem> problems, String id) {
        return problems.stream().anyMatch(each -> each.id().equals(id));
    }

    /** Call after the problems were updated, within the same sample. */
    void update(Instant now) {
        TerminationLog log = parts.terminations.log();
        seenGeneration = log.generation();
        currentAt = parts.clock.getAsLong();
        List<Harm> harms = new ArrayList<>(parts.problems.harms());
        List<AlertStatus> alerts = parts.alerts.statuses();
        cpu.join(blames.cpu(), harms, alerts, now);
        memory.join(blames.memory(), harms, alerts, now);
        harms.addAll(NodeHarms.of(parts.model.node().get(0), log.kills(), parts.impairments.get()));
        Set<Long> recorded =
                log.all().stream().map(end -> requireNonNull(end.id())).collect(Collectors.toSet());
        parts.alerts.update(harms, recorded, now);
    }
}
