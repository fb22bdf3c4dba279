package io.kubepods.alert;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.checks.cpu.CpuContention;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Marks the alerts of pods that wait for CPUs, while their node's alert reports the cause. */
final class VictimMuting {
    /** The node's alert needs less time to open for its first culprit, or for the next one. If it does not open, the victims alert after all. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private Instant until = Instant.MIN;
    private boolean wasCrowded;

    List<Harm.Lasting> mute(List<Harm.Lasting> harms, Collection<AlertMachine> alerts, Instant now) {
        List<AlertMachine> ofNode = alerts.stream()
                .filter(each -> each.key().alert() == Alert.NODE_CPU_CONTENTION)
                .toList();
        boolean isCrowded = !ofNode.isEmpty();
        if ((isCrowded && !wasCrowded) || ofNode.stream().anyMatch(AlertMachine::isOpen)) {
            until = now.plus(PATIENCE);
        }
        wasCrowded = isCrowded;
        return harms.stream()
                .map(harm -> now.isBefore(until) && waitsForNeighbours(harm) ? harm.mutedByNode() : harm)
                .toList();
    }

    private static boolean waitsForNeighbours(Harm harm) {
        return harm.trigger().alert() == Alert.CPU_CONTENTION
                && harm.labels().problem().equals(CpuContention.ID);
    }
}
