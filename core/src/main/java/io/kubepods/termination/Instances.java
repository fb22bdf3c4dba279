package io.kubepods.termination;

import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resize;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an agent has seen of the instances of containers, and the next one could not find in the pods' status. Without it, that agent would take
 * a planned restart for a failure. The components are stored in the state file, so a new one must be nullable.
 *
 * @param running by the start of the container id
 * @param stopping by the container id
 */
public record Instances(Map<String, Running> running, Map<String, Stopping> stopping) {
    static final Instances NONE = new Instances(Map.of(), Map.of());

    private static final int KEY_LENGTH = 16;

    /**
     * The kubelet stops an instance if one of these changes.
     *
     * @param spec {@link Lifecycle.Container#version}
     * @param sandbox since when its sandbox is ready, in seconds since 1970; 0 if it is not
     */
    public record Running(int spec, boolean resizeWaits, long sandbox) {
        static Running of(Pod pod, String container) {
            Resize resize = pod.info().spec().resize();
            Lifecycle.Sandbox sandbox = pod.lifecycle().sandbox();
            return new Running(
                    pod.lifecycle().container(container).version(),
                    resize == Resize.PENDING || resize == Resize.INFEASIBLE,
                    sandbox != null && sandbox.isReady() ? sandbox.since().getEpochSecond() : 0);
        }
    }

    /**
     * An instance that the kubelet has a reason to stop, or whose end is not examined yet.
     *
     * @param unrecorded its last status, until the end is examined. The kubelet may remove it seconds after the exit
     * @param removedAt when its cgroup was removed
     * @param outdatedAt when its spec changed, so that the kubelet restarts it
     * @param isReset true if a restart rule of another container has made the kubelet remove it
     */
    public record Stopping(
            String podUid,
            Pod.@Nullable Container unrecorded,
            @Nullable Instant removedAt,
            @Nullable Instant outdatedAt,
            @Nullable Instant sandboxLostAt,
            boolean hasFailedHook,
            boolean isReset) {}

    /** Every running container is in each state file, and 64 bits are unique enough. */
    static String key(String containerId) {
        return containerId.substring(0, Math.min(KEY_LENGTH, containerId.length()));
    }
}
