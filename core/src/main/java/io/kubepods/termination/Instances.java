package io.kubepods.termination;

import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resize;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an agent has seen of container instances, and the next agent could not find in the pods' status. Without this,
 * that agent would take a planned restart for a failure. The components are stored in the state file, so a new one must
 * be nullable.
 *
 * @param running the running instances, by the {@link #key} of their container id
 * @param stopping the instances that are being stopped, by their container id
 */
public record Instances(Map<String, Running> running, Map<String, Stopping> stopping) {
    static final Instances NONE = new Instances(Map.of(), Map.of());

    private static final int KEY_LENGTH = 16;

    /**
     * The settings of a running instance. The kubelet stops the instance if one of them changes.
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
     * An instance that the kubelet has a reason to stop, or whose termination is not examined yet.
     *
     * @param unrecorded its last status, until it is examined. The kubelet may remove that seconds after the exit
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

    /** Returns the id's first 64 bits, which are unique enough. Every running container is in each state file. */
    static String key(String containerId) {
        return containerId.substring(0, Math.min(KEY_LENGTH, containerId.length()));
    }
}
