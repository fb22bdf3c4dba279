package io.kubepods.sampler;

import static java.util.Objects.requireNonNull;

import io.kubepods.alert.CrowdedNode;
import io.kubepods.alert.Harm;
import io.kubepods.alert.NodeHarms;
import io.kubepods.ends.termination.TerminationLog;
import io.kubepods.measure.needs.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when the alerts are updated: for each scrape and report, and a minute after a termination if neither has come. */
final class AlertUpdates {
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Parts parts;
    private final List<CrowdedNode> crowds;
    private long seenGeneration;
    private long currentAt;

    AlertUpdates(Parts parts) {
        this.parts = parts;
        crowds = Stream.of(Resource.values())
                .map(resource -> new CrowdedNode(parts.model, resource))
                .toList();
    }

    /** Call in each tick. The alert must get its labels while the pod exists, even if Prometheus is down. */
    boolean isOverdue(long now) {
        if (currentAt == 0 || seenGeneration == parts.terminations.log().generation()) {
            currentAt = now;
        }
        return now - currentAt >= LONGEST_WAIT_NANOS;
    }

    /** Call after the problems were updated, within the same sample. */
    void update(Instant now) {
        TerminationLog log = parts.terminations.log();
        seenGeneration = log.generation();
        currentAt = parts.clock.getAsLong();
        List<Harm> harms = new ArrayList<>(parts.problems.harms());
        crowds.forEach(each -> each.join(harms));
        harms.addAll(NodeHarms.of(parts.model.node().get(0), log.kills(), parts.impairments.get()));
        Set<Long> recorded =
                log.all().stream().map(end -> requireNonNull(end.id())).collect(Collectors.toSet());
        parts.alerts.update(harms, recorded, now);
    }
}
