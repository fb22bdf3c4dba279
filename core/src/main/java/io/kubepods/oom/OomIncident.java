package io.kubepods.oom;

import io.kubepods.oom.log.OomKill;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodMemoryLimit;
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
        long limitBytes,
        String limitSource,
        long unattributedBytes,
        @Nullable OomKill victim) {
    /** The start of {@link #limitSource} for the limit of a container. State files have these words. */
    public static final String OWN_LIMIT = "its limits.memory";

    /** The kernel rounds a limit down to whole pages, of up to 64Ki. */
    public static final int LARGEST_PAGE = 64 << 10;

    /** Returns true if the API had named the pod, and the container if one is known. */
    public boolean hasName() {
        return !namespace.isEmpty() && !hasIdForName();
    }

    /** Returns true if {@link #container} is an id, because the API has not named the container. */
    public boolean hasIdForName() {
        return !containerId.isEmpty() && container.equals(CgroupName.shortId(containerId));
    }

    public OomIncident named(Pod named) {
        String name = hasIdForName() ? named.nameOf(containerId) : null;
        return new OomIncident(
                time,
                named.namespace(),
                named.name(),
                named.uid(),
                name == null ? container : name,
                containerId,
                cause,
                kills,
                limitBytes,
                limitSource,
                unattributedBytes,
                victim);
    }

    public OomIncident withContainer(String name) {
        return new OomIncident(
                time,
                namespace,
                pod,
                podUid,
                name,
                containerId,
                cause,
                kills,
                limitBytes,
                limitSource,
                unattributedBytes,
                victim);
    }

    /** For a container whose limit no agent has read. */
    public OomIncident withLimit(long bytes) {
        return new OomIncident(
                time,
                namespace,
                pod,
                podUid,
                container,
                containerId,
                cause,
                kills,
                bytes,
                limitSource,
                unattributedBytes,
                victim);
    }

    public OomIncident afterReboot() {
        return new OomIncident(
                time,
                namespace,
                pod,
                podUid,
                container,
                containerId,
                cause,
                kills,
                limitBytes,
                limitSource,
                unattributedBytes,
                victim == null ? null : victim.withoutPosition());
    }

    /** The {@code limitSource} of a kill at the container's limit, if the pod's limit is as low. */
    public static String ownLimitAnd(PodMemoryLimit ofPod) {
        return OWN_LIMIT + " and " + ofPod.setting();
    }
}
