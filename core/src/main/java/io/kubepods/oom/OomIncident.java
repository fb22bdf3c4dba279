package io.kubepods.oom;

import io.kubepods.cgroup.CgroupName;
import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.procfs.InitProcess;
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
    private static final String FEWER_PODS =
            "; raise the pods' requests.memory to what they use, so that fewer pods are scheduled to the node";

    /** Returns true if the API had named the pod, and the container if one is known. */
    public boolean hasName() {
        return !namespace.isEmpty() && !hasIdForName();
    }

    /** Returns true if {@link #container} is an id, because the API has not named the container. */
    private boolean hasIdForName() {
        return !containerId.isEmpty() && container.equals(CgroupName.shortId(containerId));
    }

    OomIncident named(Pod named) {
        String name = hasIdForName() ? named.nameOf(containerId) : null;
        return new OomIncident(
                time,
                named.namespace(),
                named.name(),
                podUid,
                name == null ? container : name,
                containerId,
                cause,
                kills,
                limitBytes,
                limitSource,
                unattributedBytes,
                victim);
    }

    /** Describes the incident for logs and events: whose limit was hit, what to change, and what was killed. */
    public String sentence() {
        StringBuilder text = new StringBuilder("OOM kill in ");
        if (pod.isEmpty()) {
            text.append("a deleted pod");
        } else {
            text.append(namespace.isEmpty() ? "" : namespace + "/").append(pod);
            text.append(container.isEmpty() ? " (container unknown)" : "/" + container);
        }
        text.append(": ").append(reason()).append('.');
        appendKilled(text);
        OomMemory memory = victim == null ? null : victim.memory();
        if (memory != null) {
            text.append(" Memory usage was ").append(QuantityText.measured(memory.usage()));
            appendPart(text, "anon", memory.anon());
            appendPart(text, "file", memory.file());
            appendPart(text, "including shmem", memory.shmem());
            appendPart(text, "kernel", memory.kernel());
            text.append('.');
        }
        return text.toString();
    }

    /** Describes the cause, with the limit if it is known, and what to change. */
    public String reason() {
        String limit = Value.isNumber(limitBytes) ? " of " + QuantityText.bytes(limitBytes) : "";
        return switch (cause) {
            case INNER_LIMIT ->
                (limitSource.isEmpty() ? "a cgroup" : "cgroup " + limitSource)
                        + " inside the container reached its own memory limit" + limit
                        + "; raise that limit, not the container's";
            case CONTAINER_LIMIT -> "the container reached its memory limit" + limit + "; " + raiseLimit();
            case POD_LIMIT ->
                Value.isNumber(unattributedBytes)
                        ? "the pod reached its memory limit" + limit + ", and "
                                + QuantityText.measured(unattributedBytes)
                                + " of that are files of earlier containers in memory volumes; delete them, or raise "
                                + limitToRaise()
                        : "the pod reached its memory limit" + limit + "; " + raiseLimit();
            case QOS_LIMIT -> "the pods of its QoS class reached their shared memory limit" + limit;
            case NODE_ALLOCATABLE ->
                "all pods together reached their memory limit"
                        + (Value.isNumber(limitBytes) ? " of " + QuantityText.measured(limitBytes) : "") + FEWER_PODS;
            case NODE -> "the node ran out of memory" + FEWER_PODS;
            case UNKNOWN -> "cause unknown";
        };
    }

    private String raiseLimit() {
        return "raise " + limitToRaise() + ", or find out what fills the memory";
    }

    private String limitToRaise() {
        return limitSource.isEmpty() ? "the limit" : limitSource;
    }

    private void appendKilled(StringBuilder text) {
        // The kernel may have counted the first process of a group kill twice.
        long others = Value.isNumber(kills) ? Math.max(0, kills - 2) : 0;
        if (victim == null) {
            text.append(others == 0 ? "" : " At least " + (others + 1) + " processes were killed.");
            return;
        }
        text.append(" The kernel killed process ").append(victim.pid());
        text.append(" (").append(victim.command());
        appendPart(text, "anon", victim.anonRss());
        if (victim.oomScoreAdj() != Value.ABSENT) {
            text.append(", oom_score_adj ").append(victim.oomScoreAdj());
        }
        text.append(')');
        if (others > 0) {
            text.append(" and at least ").append(others).append(others == 1 ? " other" : " others");
        }
        text.append('.');
        if (InitProcess.isOfRuntime(victim.command())) {
            text.append(" The container could not start within its memory limit.");
        }
    }

    private static void appendPart(StringBuilder text, String name, long bytes) {
        if (Value.isNumber(bytes)) {
            text.append(", ").append(name).append(' ').append(QuantityText.measured(bytes));
        }
    }
}
