package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.oom.log.OomKill;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One OOM event that killed at least one process in a pod.
 *
 * @param time of the first kill in the kernel log; without the log, when the kills were read
 * @param namespace "" if the API has not named the pod
 * @param pod the pod's name, or its uid
 * @param container the container's name, or the first 12 digits of its id; "" if the container is not known
 * @param containerId "" if it is not known
 * @param kills processes killed, as the kernel counts them; {@link Value#ABSENT} if several OOM events were read together
 * @param groupKill true if the kernel is known to have killed all processes of the container (memory.oom.group)
 * @param limitBytes the limit that was hit; {@link Value#ABSENT} if it is not known, or if the node ran out of memory
 * @param limitSource what sets the limit, for messages: fields of the pod's spec, or the path of a cgroup inside the container; "" if it is not
 *     known
 * @param unattributedBytes the part of a pod's limit that none of its containers used; {@link Value#ABSENT} if it is small or not known
 * @param victim the process that the kernel chose, from the kernel log; null without the log
 */
public record OomIncident(
        Instant time,
        String namespace,
        String pod,
        String podUid,
        String container,
        String containerId,
        OomCause cause,
        long kills,
        boolean groupKill,
        long limitBytes,
        String limitSource,
        long unattributedBytes,
        @Nullable OomKill victim) {
    /** The start of {@link #limitSource} for the limit of a container. State files have these words. */
    public static final String OWN_LIMIT = "its limits.memory";

    /** The largest page size, in bytes. The kernel rounds a limit down to whole pages. */
    public static final int LARGEST_PAGE = 64 << 10;

    /** Returns true if the API had named the pod, and the container if one is known. */
    public boolean hasName() {
        return !namespace.isEmpty() && !hasIdForName();
    }

    /** Returns true if {@link #container} is an id, because the API has not named the container. */
    public boolean hasIdForName() {
        return !containerId.isEmpty() && container.equals(CgroupName.shortId(containerId));
    }

    /** Returns a copy with the pod's names, and with the container's name instead of its id if the pod knows it. */
    public OomIncident named(Pod fromApi) {
        String name = hasIdForName() ? fromApi.nameOf(containerId) : null;
        return new OomIncident(
                time,
                fromApi.namespace(),
                fromApi.name(),
                fromApi.uid(),
                name == null ? container : name,
                containerId,
                cause,
                kills,
                groupKill,
                limitBytes,
                limitSource,
                unattributedBytes,
                victim);
    }

    public OomIncident withContainer(String name) {
        return copyWith(name, limitBytes, victim);
    }

    /** Returns a copy with this limit. Use it for a container whose limit no agent has read. */
    public OomIncident withLimit(long bytes) {
        return copyWith(container, bytes, victim);
    }

    /** Returns a copy without the victim's position in the kernel log, which is valid for only one boot. */
    public OomIncident afterReboot() {
        return copyWith(container, limitBytes, victim == null ? null : victim.withoutPosition());
    }

    private OomIncident copyWith(String newContainer, long newLimitBytes, @Nullable OomKill newVictim) {
        return new OomIncident(
                time,
                namespace,
                pod,
                podUid,
                newContainer,
                containerId,
                cause,
                kills,
                groupKill,
                newLimitBytes,
                limitSource,
                unattributedBytes,
                newVictim);
    }

    /** The {@code limitSource} of a kill at the container's limit, if the pod's limit is as low. */
    public static String ownLimitAnd(PodMemoryLimit ofPod) {
        return OWN_LIMIT + " and " + ofPod.setting();
    }
}
