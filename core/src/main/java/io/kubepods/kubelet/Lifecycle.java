package io.kubepods.kubelet;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a pod that say why its containers end.
 *
 * @param restartsAlways true for {@code restartPolicy: Always}: the main containers should never end. False if they are unknown.
 * @param versions by container: a hash of the settings whose change makes the kubelet restart it
 * @param disruption null unless Kubernetes stops the pod for a reason of its own
 * @param unready empty if the pod is ready, has ended or is being deleted
 */
public record Lifecycle(
        boolean restartsAlways,
        boolean isDeleted,
        List<Probe> probes,
        Map<String, Integer> versions,
        @Nullable Disruption disruption,
        List<Unready> unready) {
    public static final Lifecycle UNKNOWN = new Lifecycle(false, false, List.of(), Map.of(), null, List.of());

    /**
     * A probe whose failure makes the kubelet kill the container.
     *
     * @param type liveness or startup
     * @param withinSeconds a startup probe has succeeded or failed by this age of the container; null for a liveness probe
     */
    public record Probe(
            String container,
            String type,
            int timeoutSeconds,
            @Nullable Long withinSeconds) {
        /** Allows two minutes for the grace period. */
        public boolean canEnd(Duration age) {
            return withinSeconds == null || age.minusMinutes(2).toSeconds() <= withinSeconds;
        }
    }

    /**
     * From {@code status.reason} of a failed pod, or from the condition DisruptionTarget.
     *
     * @param reason Evicted, PreemptionByScheduler, EvictionByEvictionAPI, …
     * @param time before the containers are stopped; if the kubelet has decided it, afterwards
     * @param resource what was short, if the kubelet has evicted the pod: memory, ephemeral-storage, inodes, pids or unknown
     * @param threshold the kubelet's, in bytes or as a count, like {@code available}
     */
    public record Disruption(
            String reason,
            String message,
            boolean byKubelet,
            @Nullable Instant time,
            @Nullable String resource,
            @Nullable Long threshold,
            @Nullable Long available) {}

    Lifecycle deleted() {
        return new Lifecycle(restartsAlways, true, probes, versions, disruption, List.of());
    }
}
