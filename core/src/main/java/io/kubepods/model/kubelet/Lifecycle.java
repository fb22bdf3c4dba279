package io.kubepods.model.kubelet;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a pod that say why its containers terminate. An <i>instance</i> is one run of a container.
 *
 * @param deletion the deadline of the deletion; null unless the pod is being deleted with a grace period of over 1 s
 * @param graceSeconds {@code spec.terminationGracePeriodSeconds}
 * @param containers the containers by name; empty if the spec is too large
 * @param isRestartingAll true while a restart rule makes the kubelet remove all containers
 * @param wasEdited true if the spec has changed since the pod's creation. Pods have a generation since Kubernetes 1.33
 * @param sandbox whether the pod's sandbox is ready; null if the status does not say
 * @param changedAt the last change of the pod's conditions, or else its start or creation
 * @param disruption why Kubernetes stops the pod for a reason of its own, such as an eviction; null if it does not
 * @param unready what keeps the pod from being ready; empty if it is ready, has terminated or is being deleted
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
    private static final int SLOW_REACTION_SECONDS = 90;

    private static final int USUAL_REACTION_SECONDS = 10;

    public enum RestartPolicy {
        ALWAYS,
        ON_FAILURE,
        NEVER
    }

    /**
     * The settings and the status that decide when one container is restarted.
     *
     * @param policy the container's own policy, or else the pod's. An init container inherits Always as OnFailure
     * @param version a hash of the settings whose change makes the kubelet restart it. The state file has it
     * @param canRestartAll true if it has a rule with the action RestartAllContainers
     * @param hasExecProbe true if its liveness or readiness probe runs a command
     * @param started true once the running instance has passed its startup probe; null if no instance runs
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

    /** A deletion in progress. At the deadline, the kubelet kills the containers that still run. */
    public record Deletion(Instant deadline, long graceSeconds) {}

    /** The condition PodReadyToStartContainers. */
    public record Sandbox(boolean isReady, Instant since) {}

    /**
     * The times of a probe.
     *
     * @param type liveness, startup or readiness. {@link Lifecycle#probes} has only the first two, because their
     *     failure makes the kubelet kill the container
     * @param withinSeconds the container's age by which a startup probe has passed or failed; null for other probes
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

        /** Returns the time that the probe allows, as text: "3 × 10 s after a delay of 5 s". */
        public String allowance() {
            return failureThreshold + " × " + periodSeconds + " s"
                    + (initialDelaySeconds == 0 ? "" : " after a delay of " + initialDelaySeconds + " s");
        }

        /** Returns the lowest age of the container at which the probe can have reached its failure threshold. */
        public Duration earliestFailure() {
            return ageAfter(failureThreshold - 1L, periodSeconds);
        }

        /** Returns the age by which a container that never passes the probe has reached the failure threshold. */
        public Duration latestFirstFailure() {
            return ageAfter(failureThreshold + 1L, Math.max(periodSeconds, timeoutSeconds));
        }

        /** Returns the initial delay plus the attempts' time. The cap of 68 years keeps sums with a time valid. */
        private Duration ageAfter(long attempts, long seconds) { // each number may be 2,147,483,647
            return Duration.ofSeconds(Math.min(Integer.MAX_VALUE, initialDelaySeconds + attempts * seconds));
        }

        /** Returns true if the probe can have failed by this age. Rounding can make an age a second too low. */
        private boolean canHaveFailed(Duration age) {
            return age.plusSeconds(1).compareTo(earliestFailure()) >= 0;
        }

        /** Returns true for a startup probe that had passed or failed more than this margin before this age. */
        private boolean isStartupOverAt(@Nullable Duration age, long marginSeconds) {
            return age != null && withinSeconds != null && age.toSeconds() - marginSeconds > withinSeconds;
        }
    }

    /**
     * Why Kubernetes stops a pod: from {@code status.reason} of a failed pod, or from the condition DisruptionTarget.
     *
     * @param reason Evicted, PreemptionByScheduler, EvictionByEvictionAPI, …
     * @param message "" for an eviction that the status only implies
     * @param time a time before the containers are stopped, or after that if the kubelet has decided the disruption
     * @param resource what was short, if the kubelet has evicted the pod: memory, ephemeral-storage, inodes, pids or unknown
     * @param threshold the kubelet's eviction threshold. It and {@code available} are in bytes, or a count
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

    /** The longest time from the kubelet's decision to stop a container to its termination. */
    public Duration timeToStop() {
        return Duration.ofSeconds(graceSeconds + SLOW_REACTION_SECONDS);
    }

    /**
     * Returns the probes that can have killed an instance, the likeliest first. The kubelet runs only the startup probe
     * until that has succeeded, and then only the others (doProbe of pkg/kubelet/prober/worker.go, 1.30 to 1.37).
     *
     * @param age the instance's age at its termination; null if unknown
     * @param started the last value of {@link Container#started} while the instance ran; null if unknown
     */
    public List<Probe> suspects(String container, @Nullable Duration age, @Nullable Boolean started) {
        List<Probe> ownProbes =
                probes.stream().filter(each -> each.container.equals(container)).toList();
        long slowStopSeconds = timeToStop().toSeconds();
        long usualStopSeconds = graceSeconds + USUAL_REACTION_SECONDS;
        boolean mayBeStarting = !Boolean.TRUE.equals(started)
                && ownProbes.stream().anyMatch(each -> each.isStartup() && !each.isStartupOverAt(age, slowStopSeconds));
        boolean isStarting = mayBeStarting && started != null;
        boolean isStartupLikelier = ownProbes.stream().noneMatch(each -> each.isStartupOverAt(age, usualStopSeconds));
        return ownProbes.stream()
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
