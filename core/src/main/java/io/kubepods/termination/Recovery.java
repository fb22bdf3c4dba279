package io.kubepods.termination;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.oom.OomIncident;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.model.kubelet.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the cause of an end is gone. */
public final class Recovery {
    /** A failure within this time belongs to the container's start. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Duration LEAST_HEALTHY = Duration.ofMinutes(1);

    /** After a run of this length, the kubelet forgets its back-off. */
    public static final Duration LOOP_OVER = Duration.ofMinutes(10);

    /** The API server ends a generated name with so many random characters. */
    private static final int RANDOM_SUFFIX = 5;

    /** A generated name of this length may have lost the end of its Job's name. */
    private static final int LONGEST_NAME = 63;

    private Recovery() {}

    /** @param pod the one that had this end */
    public static boolean isOver(Termination end, Pod pod, Instant now) {
        return end.disruption() == null
                && (hasSucceeded(end, pod) || hasStartedSince(end, pod, now) || runsWithHigherLimit(end, pod));
    }

    /** Notes in a record what a new version of its pod, or of a pod that replaces it, says about it. These facts must outlive both pods. */
    static Termination review(Termination end, Pod pod, Instant now) {
        if (!pod.namespace().equals(end.namespace())) {
            return end;
        }
        boolean isOwn = pod.uid().equals(end.podUid());
        boolean isDeleted = pod.lifecycle().isDeleted();
        boolean isSuccessor = !isOwn && !isDeleted && pod.name().equals(end.pod());
        boolean isRaised = end.isLimitRaised() != null || ((isOwn || isSuccessor) && changeOfLimit(end, pod) > 0);
        boolean isOver = end.isOver() != null
                || (isOwn ? runsWithHigherLimit(end, pod) : isSuccessor && isRaised)
                || (isOwn ? isDeleted && isOver(end, pod, now) : isRetriedBy(end, pod));
        return isOwn || isOver
                ? end.toBuilder()
                        .workload(isOwn ? pod.workload() : end.workload())
                        .reviewed(isOwn ? pod.accepted() : end.acceptedIds(), isOver, isRaised)
                        .build()
                : end;
    }

    /** True if the other pod is a later attempt of the same Job and index, and has succeeded. */
    private static boolean isRetriedBy(Termination end, Pod other) {
        String name = other.name();
        return end.cause() == TerminationCause.ERROR
                && other.isOfJob()
                && name.length() < LONGEST_NAME
                && name.length() == end.pod().length()
                && name.regionMatches(0, end.pod(), 0, name.length() - RANDOM_SUFFIX)
                && other.hasCompleted()
                && other.containers().values().stream()
                        .flatMap(each -> Stream.ofNullable(each.startedAt()))
                        .allMatch(end.time()::isBefore);
    }

    /** A sidecar cannot succeed by itself, because the kubelet stops it. */
    private static boolean hasSucceeded(Termination end, Pod pod) {
        if (end.containers().isEmpty()) {
            return pod.hasCompleted();
        }
        String name = end.containers().getFirst().container();
        if (isServer(pod, name)) {
            return false;
        }
        return (end.cause() != TerminationCause.EXITED && pod.hasSucceeded(name))
                || (pod.hasCompleted() && pod.info().spec().container(name).sidecar() && !end.isSlowDeletion());
    }

    /** Such a container has no work to complete. If it answers the SIGTERM of a deletion with 0, the pod's phase is Succeeded all the same. */
    private static boolean isServer(Pod pod, String name) {
        return pod.lifecycle().container(name).policy() == RestartPolicy.ALWAYS
                && pod.info().spec().isMain(name);
    }

    /**
     * True if it failed at its start, as when its database is not up yet, and is ready now. A crash loop is often ready too, so the new instance must
     * have run twice as long, and longer after each restart.
     */
    public static boolean hasStartedSince(Termination end, Pod pod, Instant now) {
        TerminatedContainer failed =
                end.containers().isEmpty() ? null : end.containers().getFirst();
        if (failed == null || failed.startedAt() == null || !isOwnFailure(end, failed)) {
            return false;
        }
        Duration run = Duration.between(failed.startedAt(), end.time());
        long restarts = Math.max(1, pod.restarts(failed.container()));
        Duration least = Collections.min(List.of(LEAST_HEALTHY.multipliedBy(2 * restarts - 1), LOOP_OVER));
        Duration needed = Collections.max(List.of(least, run.multipliedBy(2)));
        return run.compareTo(START) <= 0
                && pod.lifecycle().unready().stream()
                        .noneMatch(each -> each.container().equals(failed.container()))
                && runsSince(pod, failed.container())
                        .anyMatch(start -> start.isAfter(failed.startedAt())
                                && !start.plus(needed).isAfter(now));
    }

    private static boolean isOwnFailure(Termination end, TerminatedContainer failed) {
        return failed.killer() == null
                && switch (end.cause()) {
                    case ERROR, EXITED -> true;
                    case KILLED -> !failed.probes().isEmpty();
                    default -> false;
                };
    }

    private static Stream<Instant> runsSince(Pod pod, String container) {
        return pod.containers().values().stream()
                .filter(each ->
                        each.current() && each.exit() == null && each.name().equals(container))
                .flatMap(each -> Stream.ofNullable(each.startedAt()));
    }

    /** A container that is still down has not recovered. */
    private static boolean runsWithHigherLimit(Termination end, Pod pod) {
        String name = end.containerName();
        return changeOfLimit(end, pod) > 0
                && pod.containers().values().stream()
                        .filter(each ->
                                each.current() && (name.isEmpty() || each.name().equals(name)))
                        .anyMatch(each -> each.startedAt() != null
                                && (each.exit() == null || each.startedAt().isAfter(end.time())));
    }

    /**
     * Positive if a resize or a new pod has since raised or removed the limit behind a termination, and negative if it has lowered it. 0 also if
     * that is unknown. That limit is the one that an OOM kill has hit, or the CPU limit that has probably made a probe fail.
     *
     * @param pod the one that had this end, or its successor
     */
    public static int changeOfLimit(Termination end, Pod pod) {
        PodSpec spec = pod.info().spec();
        boolean isOwn = pod.uid().equals(end.podUid());
        // Without a resize, another limit in the spec means that the kernel's differs from it.
        if (!spec.isKnown() || (isOwn && spec.resize() != Resize.DONE)) {
            return 0;
        }
        if (end.cause() != TerminationCause.OOM) {
            return compareCpuLimit(end, spec);
        }
        OomIncident oom = end.oom();
        if (oom == null || !Value.isNumber(oom.limitBytes())) {
            return 0;
        }
        // A resize cures only the kills before it.
        long before = isOwn ? requireNonNullElse(end.resizedToBytes(), oom.limitBytes()) : oom.limitBytes();
        Set<Integer> changes =
                memoryLimits(end, spec).map(limit -> compare(limit, before)).collect(Collectors.toSet());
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

    private static int compareCpuLimit(Termination end, PodSpec spec) {
        boolean mayHaveFailedProbe = end.disruption() == null
                && end.containers().stream()
                        .anyMatch(each -> each.lackedCpu() && !each.probes().isEmpty());
        Measurements.Throttling own = mayHaveFailedProbe && end.measurements().size() == 1
                ? end.measurements().getFirst().cpu().own()
                : null;
        if (own == null || own.limitCores() == null) {
            return 0;
        }
        long limit = Resource.CPU.limit(spec.container(end.containerName()).resources());
        return limit <= 0 ? 1 : Long.compare(limit, Math.round(Resource.CORE * own.limitCores()));
    }

    /** @param limit from a spec; not positive if it has none */
    static int compare(long limit, long other) {
        return limit <= 0 ? 1 : Long.signum((limit - other) / OomIncident.LARGEST_PAGE);
    }
}
