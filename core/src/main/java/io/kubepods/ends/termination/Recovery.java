package io.kubepods.ends.termination;

import io.kubepods.ends.oom.OomCause;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resize;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether the cause of an end is gone. */
public final class Recovery {
    /** A failure within this time belongs to the container's start. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Duration LEAST_HEALTHY = Duration.ofMinutes(1);

    /** After a run of this length, the kubelet forgets its back-off. */
    private static final Duration LOOP_OVER = Duration.ofMinutes(10);

    /** The kernel rounds a limit down to whole pages, of up to 64Ki. */
    private static final int LARGEST_PAGE = 64 << 10;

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

    /** True if another pod has taken over, and does not have the cause. */
    static boolean isReplacedBy(Termination end, Pod other) {
        boolean isLater = !other.uid().equals(end.podUid()) && other.namespace().equals(end.namespace());
        return isLater && (isRetriedBy(end, other) || (other.name().equals(end.pod()) && hasHigherLimit(end, other)));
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
        String name = end.containers().get(0).container();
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
        EndedContainer failed =
                end.containers().isEmpty() ? null : end.containers().get(0);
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

    private static boolean isOwnFailure(Termination end, EndedContainer failed) {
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

    /** Without a resize, a higher limit in the spec means that the kernel's differs from it. */
    private static boolean runsWithHigherLimit(Termination end, Pod pod) {
        return pod.info().spec().resize() == Resize.DONE
                && hasHigherLimit(end, pod)
                && end.containers().stream()
                        .anyMatch(each ->
                                runsSince(pod, each.container()).findAny().isPresent());
    }

    private static boolean hasHigherLimit(Termination end, Pod pod) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        if (oom == null || oom.cause() != OomCause.CONTAINER_LIMIT || !Value.isNumber(oom.limitBytes())) {
            return false;
        }
        return pod.info().spec().container(oom.container()).limits().memoryBytes() >= oom.limitBytes() + LARGEST_PAGE;
    }
}
