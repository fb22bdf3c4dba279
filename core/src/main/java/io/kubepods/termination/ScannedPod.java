package io.kubepods.termination;

import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.Resize;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the versions of one pod have shown. Most reasons for an end are gone from the status by the time that it shows the end. */
final class ScannedPod {
    /** The ends that the API shows, by container id, or by uid for the whole pod. */
    final Map<String, Notice> notices = new HashMap<>();

    final long firstScan;
    private final Map<String, Instance> instances = new HashMap<>();
    private Pod last;
    /** When the containers have ended, the kubelet deletes the pod again, with a grace period of 0. */
    private Lifecycle.@Nullable Deletion deletion;

    private static final class Instance {
        @Nullable
        Boolean started;
        /** When its spec changed, so that the kubelet restarts it. */
        @Nullable
        Instant outdatedAt;

        @Nullable
        Instant sandboxLostAt;

        boolean hasFailedHook;
        /** True if a restart rule of another container has made the kubelet remove it. */
        boolean isReset;

        boolean hasShownExit;
    }

    ScannedPod(Pod first, long scan) {
        last = first;
        firstScan = scan;
    }

    Pod last() {
        return last;
    }

    private Instance instance(String id) {
        return instances.computeIfAbsent(id, unused -> new Instance());
    }

    /** @param earlier a version with ends that {@code pod} hides */
    void update(Pod pod, @Nullable Pod earlier, Instant now) {
        Pod previous = last;
        last = pod;
        deletion = Optional.ofNullable(pod.lifecycle().deletion()).orElse(deletion);
        if (earlier != null) {
            read(earlier);
        }
        read(pod);
        previous.containers().forEach((id, container) -> {
            if (container.exit() == null) {
                compare(previous, id, container.name(), now);
            }
        });
    }

    private void read(Pod pod) {
        boolean restartsAll = pod.restartsAll();
        pod.containers().forEach((id, container) -> {
            Instance instance = instance(id);
            Lifecycle.Container status = pod.lifecycle().container(container.name());
            instance.hasShownExit |= container.exit() != null;
            instance.isReset |= restartsAll && container.exit() == null;
            if (container.current()) {
                instance.started = status.started() == null ? instance.started : status.started();
                instance.hasFailedHook |= status.hasFailedHook();
            }
        });
    }

    /** For an instance that was running in the previous version. */
    private void compare(Pod previous, String id, String name, Instant now) {
        Instance instance = instance(id);
        Lifecycle.Container status = last.lifecycle().container(name);
        boolean isResizeGranted = status.restartsOnResize() && isResizeWaiting(previous) && !isResizeWaiting(last);
        if (isResizeGranted
                || status.version() != previous.lifecycle().container(name).version()) {
            instance.outdatedAt = now;
        }
        Lifecycle.Sandbox before = previous.lifecycle().sandbox();
        Lifecycle.Sandbox sandbox = last.lifecycle().sandbox();
        if (before != null && before.isReady() && sandbox != null && !sandbox.equals(before)) {
            instance.sandboxLostAt = sandbox.since();
        }
        boolean isRemoved = status.wasReset() && !last.containers().containsKey(id);
        instance.isReset |= (isRemoved || last.lifecycle().isRestartingAll()) && !status.canRestartAll();
    }

    private static boolean isResizeWaiting(Pod pod) {
        Resize resize = pod.info().spec().resize();
        return resize == Resize.PENDING || resize == Resize.INFEASIBLE;
    }

    /** Forgets what is examined and no longer shown. */
    void endScan(long scan) {
        notices.values().removeIf(notice -> notice.examination == null && notice.scan != scan);
        instances
                .keySet()
                .removeIf(id -> !notices.containsKey(id) && !last.containers().containsKey(id));
    }

    boolean hasShownExit(String id) {
        return instance(id).hasShownExit;
    }

    /** True if the kubelet has stopped the instance to start it again: with a new image or size, or with all others. */
    boolean wasReplaced(String id, ContainerExit exit, Instant time) {
        Instance instance = instance(id);
        return (instance.isReset && (exit.isLost() || exit.mayBeRequested())) || isSoonAfter(instance.outdatedAt, time);
    }

    private boolean isSoonAfter(@Nullable Instant decision, Instant end) {
        return decision != null
                && Duration.between(decision, end).compareTo(last.lifecycle().timeToStop()) <= 0;
    }

    /** Returns {@link EndedContainer#stoppedFor}. A hook also fails if the program crashes first. */
    @Nullable
    String stoppedFor(String id, ContainerExit exit, Instant time) {
        Instance instance = instance(id);
        Instant lostAt = instance.sandboxLostAt;
        if (lostAt != null && isSoonAfter(lostAt, time)) {
            // The sandbox of a finished pod is stopped just after its containers.
            boolean isFinished = last.info().hasEnded() || Verdicts.isDone(last, Instant.MAX);
            if (lostAt.isBefore(isFinished ? time : time.plus(StoppedPod.INEXACT))) {
                return EndedContainer.SANDBOX;
            }
        }
        return instance.hasFailedHook && exit.mayBeRequested() ? EndedContainer.POST_START_HOOK : null;
    }

    @Nullable
    Boolean started(String id) {
        return instance(id).started;
    }

    boolean isBeforeDeletion(Instant time) {
        return deletion != null
                && time.plus(StoppedPod.INEXACT).isBefore(deletion.deadline().minusSeconds(deletion.graceSeconds()));
    }

    /** Returns {@link EndedContainer#gracePeriodSeconds}. */
    @Nullable
    Long exceededGrace(String name, @Nullable ContainerExit exit, Instant time) {
        return deletion != null && Verdicts.hasOutlasted(deletion, last, name, exit, time)
                ? deletion.graceSeconds()
                : null;
    }
}
