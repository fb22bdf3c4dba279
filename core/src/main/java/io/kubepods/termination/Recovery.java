package io.kubepods.termination;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.oom.incident.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a termination's cause is gone: by a success, a start that has worked, or a higher limit. */
public final class Recovery {
    /** The length of a container's start. A run up to this length has failed at its start. */
    private static final Duration START = Duration.ofMinutes(5);

    /** The shortest run that shows a recovery, after the first restart. */
    private static final Duration LEAST_HEALTHY = Duration.ofMinutes(1);

    /** The length of a run after which a crash loop is over, because the kubelet forgets its back-off. */
    public static final Duration LOOP_OVER = Duration.ofMinutes(10);

    /** The number of random characters that the API server appends to a generated name. */
    private static final int RANDOM_SUFFIX_LENGTH = 5;

    /** The length at which a generated name is cut, so that it may lack the end of its Job's name. */
    private static final int MAX_NAME_LENGTH = 63;

    private Recovery() {}

    /** True if the termination's own pod shows that the cause is gone. Never true if Kubernetes stopped the pod. */
    public static boolean isOver(Termination record, Pod pod, Instant now) {
        return record.disruption() == null
                && (hasSucceeded(record, pod) || hasStartedSince(record, pod, now) || runsWithHigherLimit(record, pod));
    }

    /** Returns the record with what a version of its pod, or of a replacement, shows. These facts outlive both pods. */
    static Termination review(Termination record, Pod pod, Instant now) {
        if (!pod.namespace().equals(record.namespace())) {
            return record;
        }
        boolean isOwn = pod.uid().equals(record.podUid());
        boolean isDeleted = pod.lifecycle().isDeleted();
        boolean isSuccessor = !isOwn && !isDeleted && pod.name().equals(record.pod());
        // The record's isLimitRaised and isOver are true or null, never false. Once true, they stay true.
        boolean isRaised = record.isLimitRaised() != null || ((isOwn || isSuccessor) && changeOfLimit(record, pod) > 0);
        boolean wasOver = record.isOver() != null;
        if (isOwn) {
            boolean isOver = wasOver || runsWithHigherLimit(record, pod) || (isDeleted && isOver(record, pod, now));
            // accepted() has the ids of the problems that the pod's annotation accepts. Only the own pod updates them.
            return record.toBuilder()
                    .workload(pod.workload())
                    .reviewed(pod.accepted(), isOver, isRaised)
                    .build();
        }
        boolean isOver = wasOver || (isSuccessor && isRaised) || isRetriedBy(record, pod);
        if (!isOver) {
            return record;
        }
        return record.toBuilder()
                .reviewed(record.acceptedIds(), /* isOver= */ true, isRaised)
                .build();
    }

    /** True if the other pod is a later attempt of the same Job and index, and has succeeded. */
    private static boolean isRetriedBy(Termination record, Pod other) {
        return record.cause() == TerminationCause.ERROR
                && other.isOfJob()
                && differOnlyInRandomSuffix(other.name(), record.pod())
                && other.hasCompleted()
                && other.containers().values().stream()
                        .flatMap(each -> Stream.ofNullable(each.startedAt()))
                        .allMatch(record.time()::isBefore);
    }

    private static boolean differOnlyInRandomSuffix(String name, String otherName) {
        return name.length() < MAX_NAME_LENGTH
                && name.length() == otherName.length()
                && name.regionMatches(0, otherName, 0, name.length() - RANDOM_SUFFIX_LENGTH);
    }

    /** True if the container has since completed its work. For a sidecar, which the kubelet stops, the pod decides. */
    private static boolean hasSucceeded(Termination record, Pod pod) {
        if (record.containers().isEmpty()) {
            return pod.hasCompleted();
        }
        String name = record.containers().getFirst().container();
        if (isServer(pod, name)) {
            return false;
        }
        return (record.cause() != TerminationCause.EXITED && pod.hasSucceeded(name))
                || (pod.hasCompleted() && pod.info().spec().container(name).sidecar() && !record.isSlowDeletion());
    }

    /** True for a main container that always restarts, and so has no work to complete. */
    private static boolean isServer(Pod pod, String name) {
        // If it answers the SIGTERM of a deletion with 0, the pod's phase is Succeeded all the same.
        return pod.lifecycle().container(name).policy() == RestartPolicy.ALWAYS
                && pod.info().spec().isMain(name);
    }

    /**
     * True if the container failed at its start, as when its database is not up yet, and has run well since. A crash
     * loop is often ready too. So the new instance must have run twice as long as the failed one, and longer after each
     * restart. For example, after a run of 20 s it needs 1 minute after one restart, 3 after two, and at most 10.
     */
    public static boolean hasStartedSince(Termination record, Pod pod, Instant now) {
        TerminatedContainer failed =
                record.containers().isEmpty() ? null : record.containers().getFirst();
        if (failed == null || failed.startedAt() == null || !isOwnFailure(record, failed)) {
            return false;
        }
        Duration failedRun = Duration.between(failed.startedAt(), record.time());
        long restarts = Math.max(1, pod.restarts(failed.container()));
        Duration neededByRestarts = Collections.min(List.of(LEAST_HEALTHY.multipliedBy(2 * restarts - 1), LOOP_OVER));
        Duration neededRun = Collections.max(List.of(neededByRestarts, failedRun.multipliedBy(2)));
        boolean hasFailedAtStart = failedRun.compareTo(START) <= 0;
        return hasFailedAtStart
                && pod.lifecycle().unready().stream()
                        .noneMatch(each -> each.container().equals(failed.container()))
                && startOfRunningInstance(pod, failed.container())
                        .anyMatch(start -> start.isAfter(failed.startedAt())
                                && !start.plus(neededRun).isAfter(now));
    }

    /** True if the program itself has failed: it has exited, or a probe may have killed it. */
    private static boolean isOwnFailure(Termination record, TerminatedContainer failed) {
        return failed.killer() == null
                && switch (record.cause()) {
                    case ERROR, EXITED -> true;
                    case KILLED -> !failed.probes().isEmpty();
                    default -> false;
                };
    }

    private static Stream<Instant> startOfRunningInstance(Pod pod, String container) {
        return pod.containers().values().stream()
                .filter(each ->
                        each.current() && each.exit() == null && each.name().equals(container))
                .flatMap(each -> Stream.ofNullable(each.startedAt()));
    }

    /** True if the limit behind the termination was raised, and the container runs or has started since. */
    private static boolean runsWithHigherLimit(Termination record, Pod pod) {
        String name = record.containerName();
        return changeOfLimit(record, pod) > 0
                && pod.containers().values().stream()
                        .filter(each ->
                                each.current() && (name.isEmpty() || each.name().equals(name)))
                        .anyMatch(each -> each.startedAt() != null
                                && (each.exit() == null || each.startedAt().isAfter(record.time())));
    }

    /**
     * Returns 1 if a resize or a new pod has since raised or removed the limit behind a termination, and -1 if it has
     * lowered it. Returns 0 if the limit is unchanged, or that is unknown. It is the limit that an OOM kill has hit, or
     * the CPU limit that has probably made a probe fail.
     *
     * @param pod the pod that had this termination, or its successor
     */
    public static int changeOfLimit(Termination record, Pod pod) {
        PodSpec spec = pod.info().spec();
        boolean isOwn = pod.uid().equals(record.podUid());
        // Only a resize changes the own pod's limit. Without one, a difference is between the spec and the kernel.
        if (!spec.isKnown() || (isOwn && spec.resize() != Resize.DONE)) {
            return 0;
        }
        if (record.cause() != TerminationCause.OOM) {
            return compareCpuLimit(record, spec);
        }
        OomIncident oom = record.oom();
        if (oom == null || !Value.isNumber(oom.limitBytes())) {
            return 0;
        }
        // A resize cures only the kills before it. For a kill after a resize, resizedToBytes is the spec's limit then.
        long oldBytes = isOwn ? requireNonNullElse(record.resizedToBytes(), oom.limitBytes()) : oom.limitBytes();
        Set<Integer> changes = memoryLimits(record, spec)
                .map(limitBytes -> compareMemory(limitBytes, oldBytes))
                .collect(Collectors.toSet());
        // If any of several possible limits is unchanged, the kill may have hit that one.
        return changes.isEmpty() || changes.contains(0) ? 0 : Collections.max(changes);
    }

    /** The limits in the spec that can be the one behind an OOM kill, with {@link Value#MAX} for none. There are several if its container is unknown. */
    static Stream<Long> memoryLimits(Termination kill, PodSpec spec) {
        // The kubelet gives a container without a limit that of spec.resources.
        long inherited = Resource.MEMORY.limit(spec.podLevel());
        Stream<Long> limits = switch (requireNonNull(kill.oom()).cause()) {
            case POD_LIMIT -> Stream.of(PodResources.of(spec).limits().memoryBytes());
            case CONTAINER_LIMIT ->
                spec.allContainers()
                        .filter(each ->
                                kill.containerName().isEmpty() || each.name().equals(kill.containerName()))
                        .map(each -> each.limits().memoryBytes())
                        .map(limit -> limit > 0 ? limit : inherited);
            default -> Stream.empty();
        };
        return limits.map(limit -> limit > 0 ? limit : Value.MAX);
    }

    /** Compares the spec's CPU limit with the one at which a probe may have failed for lack of CPU; 0 without one. */
    private static int compareCpuLimit(Termination record, PodSpec spec) {
        boolean mayHaveFailedProbe = record.disruption() == null
                && record.containers().stream()
                        .anyMatch(each -> each.lackedCpu() && !each.probes().isEmpty());
        Measurements.Throttling ownLimit =
                mayHaveFailedProbe && record.measurements().size() == 1
                        ? record.measurements().getFirst().cpu().own()
                        : null;
        if (ownLimit == null || ownLimit.limitCores() == null) {
            return 0;
        }
        long specMillis =
                Resource.CPU.limit(spec.container(record.containerName()).resources());
        return specMillis <= 0 ? 1 : Long.compare(specMillis, Math.round(Resource.CORE * ownLimit.limitCores()));
    }

    /** Compares a spec's memory limit (not positive for none) with another. A difference below 64 KiB gives 0. */
    static int compareMemory(long specBytes, long otherBytes) {
        return specBytes <= 0 ? 1 : Long.signum((specBytes - otherBytes) / OomIncident.LARGEST_PAGE);
    }
}
