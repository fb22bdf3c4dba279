package io.kubepods.model.kubelet;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a pod that say why its containers end.
 *
 * @param deletion null unless the pod is being deleted with a grace period
 * @param graceSeconds {@code spec.terminationGracePeriodSeconds}
 * @param containers by name; empty if the spec is too large
 * @param isRestartingAll true while a restart rule makes the kubelet remove all containers
 * @param wasEdited true if its spec has changed since its creation. Pods have a generation since Kubernetes 1.33
 * @param sandbox null if the status does not say
 * @param changedAt the last change of the pod's conditions, or else its start or creation
 * @param disruption null unless Kubernetes stops the pod for a reason of its own
 * @param unready empty if the pod is ready, has ended or is being deleted
 */
public record Lifecycle(
        boolean isDeleted,
        @Nullable Deletion deletion,
        long graceSeconds,
        List<Probe> probes,
        Map<String, Container> containers,
        boolean isRestartingAll,
        boolean wasEdited,
        @Nullable Sandbox sandbox,
        @Nullable Instant changedAt,
        @Nullable Disruption disruption,
        List<Unready> unready) {
    public static final int DEFAULT_GRACE_SECONDS = 30;

    public static final Lifecycle UNKNOWN = new Lifecycle(
            false, null, DEFAULT_GRACE_SECONDS, List.of(), Map.of(), false, false, null, null, null, List.of());

    /** A slow node needs this long to act on a failed probe or a changed spec. */
    private static final int SLOW_SECONDS = 90;

    private static final int USUAL_SECONDS = 10;

    public enum RestartPolicy {
        ALWAYS,
        ON_FAILURE,
        NEVER
    }

    /**
     * @param policy its own, or else the pod's
     * @param version a hash of the settings whose change makes the kubelet restart it. The state file has it
     * @param canRestartAll true if it has a rule with the action RestartAllContainers
     * @param hasExecProbe true if its liveness or readiness probe runs a command
     * @param started of the running instance: false until its startup probe has succeeded; null if none runs
     * @param hasFailedHook true if its last instance was stopped because the postStart hook failed
     * @param wasReset true if its last instance was removed to restart all containers
     */
    public record Container(
            RestartPolicy policy,
            int version,
            boolean restartsOnResize,
            boolean canRestartAll,
            boolean hasPostStartHook,
            boolean hasExecProbe,
            @Nullable Boolean started,
            boolean hasFailedHook,
            boolean wasReset) {
        static final Container UNKNOWN =
                new Container(RestartPolicy.NEVER, 0, false, false, false, false, null, false, false);

        public boolean restartsAfter(ContainerExit exit) {
            return exit.ruleAction() != null
                    || policy == RestartPolicy.ALWAYS
                    || (policy == RestartPolicy.ON_FAILURE && exit.code() != 0);
        }
    }

    /** @param deadline when the kubelet kills what still runs */
    public record Deletion(Instant deadline, long graceSeconds) {}

    /** The condition PodReadyToStartContainers. */
    public record Sandbox(boolean isReady, Instant since) {}

    /**
     * The times of a probe.
     *
     * @param type liveness, startup or readiness. A lifecycle has only the first two, whose failure makes the kubelet kill the container
     * @param withinSeconds a startup probe has succeeded or failed by this age of the container; null for a liveness probe
     */
    public record Probe(
            String container,
            String type,
            int timeoutSeconds,
            @Nullable Long withinSeconds,
            int initialDelaySeconds,
            int periodSeconds,
            int failureThreshold) {
        public boolean isStartup() {
            return type.equals("startup");
        }

        /** As in "3 × 10 s after a delay of 5 s". */
        public String allowance() {
            return failureThreshold + " × " + periodSeconds + " s"
                    + (initialDelaySeconds == 0 ? "" : " after a delay of " + initialDelaySeconds + " s");
        }

        /** The least age at which it can have failed often enough. */
        public Duration earliestFailure() {
            return after(failureThreshold - 1L, periodSeconds);
        }

        /** A container that never passes has failed often enough by this age. */
        public Duration latestFirstFailure() {
            return after(failureThreshold + 1L, Math.max(periodSeconds, timeoutSeconds));
        }

        /** Each number may be 2,147,483,647. The limit of 68 years keeps sums with a time valid. */
        private Duration after(long attempts, long seconds) {
            return Duration.ofSeconds(Math.min(Integer.MAX_VALUE, initialDelaySeconds + attempts * seconds));
        }

        /** Both times of an age are rounded down, so it may be a second too low. */
        private boolean canHaveFailed(Duration age) {
            return age.plusSeconds(1).compareTo(earliestFailure()) >= 0;
        }

        private boolean isOver(@Nullable Duration age, long allowedSeconds) {
            return age != null && withinSeconds != null && age.toSeconds() - allowedSeconds > withinSeconds;
        }
    }

    /**
     * From {@code status.reason} of a failed pod, or from the condition DisruptionTarget.
     *
     * @param reason Evicted, PreemptionByScheduler, EvictionByEvictionAPI, …
     * @param message "" for an eviction that the status only implies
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
            @Nullable Long available) {
        /** True if the kubelet did not admit the pod. Its reason can be Evicted too. */
        public boolean isRejection() {
            return message.startsWith("Pod was rejected");
        }

        /** True if the node was short of something; false if the pod exceeded a limit of its own. */
        public boolean isForShortage() {
            return message.startsWith("The node ");
        }
    }

    public Container container(String name) {
        return containers.getOrDefault(name, Container.UNKNOWN);
    }

    /** The longest time from the kubelet's decision to stop a container to its end. */
    public Duration timeToStop() {
        return Duration.ofSeconds(graceSeconds + SLOW_SECONDS);
    }

    /**
     * Returns the probes that can have ended an instance of a container, the likeliest first. The kubelet runs only the startup probe until
     * that has succeeded, and then only the others (doProbe of pkg/kubelet/prober/worker.go, 1.30 to 1.37).
     *
     * @param age at its end; null if unknown
     * @param started the last value while it ran; null if unknown
     */
    public List<Probe> suspects(String container, @Nullable Duration age, @Nullable Boolean started) {
        List<Probe> all =
                probes.stream().filter(each -> each.container.equals(container)).toList();
        boolean mayBeStarting = !Boolean.TRUE.equals(started)
                && all.stream()
                        .anyMatch(each -> each.isStartup()
                                && !each.isOver(age, timeToStop().toSeconds()));
        boolean isStarting = mayBeStarting && started != null;
        boolean isStartupLikelier = all.stream().noneMatch(each -> each.isOver(age, graceSeconds + USUAL_SECONDS));
        return all.stream()
                .filter(each -> each.isStartup() ? mayBeStarting : !isStarting)
                .filter(each -> age == null || each.canHaveFailed(age))
                .sorted(Comparator.comparing(each -> each.isStartup() != isStartupLikelier))
                .toList();
    }

    Lifecycle deleted() {
        return new Lifecycle(
                true,
                deletion,
                graceSeconds,
                probes,
                containers,
                isRestartingAll,
                wasEdited,
                sandbox,
                changedAt,
                disruption,
                List.of());
    }
}
