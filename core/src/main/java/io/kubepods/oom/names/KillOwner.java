package io.kubepods.oom.names;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.measure.node.ContainerState;
import org.jspecify.annotations.Nullable;

/**
 * The pod and the container for which one cgroup's kills are counted. The kernel knows a container only by its id, and
 * the API may name it after the kill. For example, {@link #name} is "3f2a9c81d07e" at first, and "api" later.
 */
public final class KillOwner {
    private final @Nullable TrackedPod pod;
    private final String containerId;
    private final @Nullable ContainerState container;

    /** The container's name in the API; null if it is not known yet. */
    private @Nullable String apiName;

    public KillOwner(@Nullable TrackedPod pod, String containerId, @Nullable ContainerState container) {
        this.pod = pod;
        this.containerId = containerId;
        this.container = container;
    }

    /** Returns the pod; null for a slice, and for a removed child of a slice whose pod is not known. */
    public @Nullable TrackedPod pod() {
        return pod;
    }

    /** Returns the container; null for a pod or a slice, and for a removed container that this agent never read. */
    public @Nullable ContainerState container() {
        return container;
    }

    /** Returns the container's id; "" if it is not known, and for a pod or slice. */
    public String containerId() {
        return containerId;
    }

    /** Returns the container's name, or the start of its id; "" for a sandbox, or if no container is known. */
    public String name() {
        if (apiName != null) {
            return apiName;
        }
        if (container == null) {
            return CgroupName.shortId(containerId);
        }
        return isSandbox() ? "" : container.name();
    }

    /** True if the container's name in the API is known. */
    public boolean isNamed() {
        return apiName != null;
    }

    /** True for the pod's sandbox (pause container). A container that the API has named is never a sandbox. */
    public boolean isSandbox() {
        return container != null && apiName == null && container.isSandbox();
    }

    /**
     * Looks up the container's name, if that is still missing.
     *
     * @param isRemoved true if the cgroup is gone. The node's model then does not name the container, so the API is asked
     */
    public void lookUpName(boolean isRemoved) {
        if (apiName != null || pod == null || containerId.isEmpty() || isSandbox()) {
            return;
        }
        if (container != null && container.isNamed()) {
            apiName = container.name();
        } else if (isRemoved) {
            apiName = pod.lookUpContainer(containerId);
        }
    }

    /** Names a container that this agent cannot look up, from the saved state or the pod's spec. */
    public void identifyAs(String name) {
        apiName = name;
    }
}
