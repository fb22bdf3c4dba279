package io.kubepods.report;

import io.kubepods.node.LimitUse;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists a container's problems, worst first, and scores them for sorting.
 *
 * @param points 0 means no problem
 */
public record Trouble(int points, List<Symptom> symptoms) {
    public static final Duration JUST_NOW = Duration.ofMinutes(10);
    private static final Duration LATELY = Duration.ofHours(1);
    private static final double BURST = 0.5;

    /** @param ioWait the share of the last minute in which it waited for I/O; 0 if it is too small to matter */
    public static Trouble of(ContainerReport container, double ioWait, Instant now) {
        Map<Symptom, Double> points = new LinkedHashMap<>();
        if (!container.running()) {
            points.put(new Symptom.NotRunning(), 0.0);
        }
        double oom = 0;
        ContainerReport.LastOom lastOom = container.lastOom();
        if (lastOom != null) {
            Duration ago = Duration.between(lastOom.time(), now);
            if (ago.compareTo(LATELY) < 0) {
                oom = ago.compareTo(JUST_NOW) < 0 ? 100 : 50;
                points.put(new Symptom.Oom(ago, lastOom.cause()), oom);
            }
        }
        ended(container.lastTermination(), oom, now, points);
        throttling(container, points);
        Double contention = container.cpu().contentionRatio();
        if (contention != null && LimitUse.isCrowdedOut(contention)) {
            points.put(new Symptom.CrowdedOut(contention), 60 * contention);
        }
        nearLimits(container, oom, points);
        audit(container, points);
        if (ioWait > 0) {
            points.put(new Symptom.IoWait(ioWait), 50 * ioWait);
        }
        long sum = points.values().stream().mapToLong(Math::round).sum();
        return new Trouble((int) sum, List.copyOf(points.keySet()));
    }

    private static void ended(
            ContainerReport.@Nullable LastTermination end, double ofOom, Instant now, Map<Symptom, Double> points) {
        if (end == null) {
            return;
        }
        double recent = switch (end.cause()) {
            case OOM -> ofOom > 0 ? 0 : 100;
            case EVICTED -> 100;
            case KILLED, ERROR -> 80;
            case PREEMPTED, STOPPED, EXITED, UNKNOWN -> 30;
            case DRAINED -> 0;
        };
        Duration ago = Duration.between(end.time(), now);
        if (recent > 0 && ago.compareTo(LATELY) < 0) {
            points.put(new Symptom.Ended(ago, end), ago.compareTo(JUST_NOW) < 0 ? recent : recent / 2);
        }
    }

    private static void throttling(ContainerReport container, Map<Symptom, Double> points) {
        ContainerReport.Cpu own = container.cpu();
        Double most = container.throttled();
        Double worst = container.throttledWorst();
        if (most != null && LimitUse.isOftenThrottled(most)) {
            points.put(new Symptom.Throttled(most, !most.equals(own.throttledRatio())), 70 * most);
        } else if (worst != null && worst >= BURST) {
            points.put(new Symptom.Burst(worst, !worst.equals(own.throttledRatioWorst())), 20 * worst);
        }
    }

    private static void nearLimits(ContainerReport container, double ofOom, Map<Symptom, Double> points) {
        Double own = container.memory().ratio();
        Double pod = container.podLimits().memoryRatio();
        if (own != null && LimitUse.isNear(own)) {
            points.put(new Symptom.MemoryFull(own, false), memoryPoints(own, ofOom));
        } else if (pod != null && LimitUse.isNear(pod)) {
            points.put(new Symptom.MemoryFull(pod, true), memoryPoints(pod, ofOom));
        }
        Double threads = container.podLimits().threadsRatio();
        if (threads != null && LimitUse.isNear(threads)) {
            points.put(new Symptom.ThreadsFull(threads), 60 * threads);
        }
    }

    /** An OOM is the same problem, so only the higher points of the two count. */
    private static double memoryPoints(double share, double ofOom) {
        return Math.max(0, 60 * Math.min(1, share) - ofOom);
    }

    private static void audit(ContainerReport container, Map<Symptom, Double> points) {
        boolean hasDrift = !container.drift().isEmpty();
        if (hasDrift) {
            points.put(new Symptom.Drift(container.drift(), false), 40.0);
        }
        if (!container.podDrift().isEmpty()) {
            points.put(new Symptom.Drift(container.podDrift(), true), hasDrift ? 0.0 : 40.0);
        }
        container.findings().forEach(finding -> points.put(new Symptom.Found(finding), 5.0));
    }
}
