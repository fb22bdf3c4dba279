package io.kubepods.oom.series;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.oom.incident.OomCause;

/** What a {@code ScrapedOoms} counts. The unit also decides the labels of a series, and which containers have one from their start. */
public enum OomUnit {
    /** OOMs, in kubepods_ooms_total. Each series has a cause. */
    OOMS,

    /** Killed processes, in kubepods_container_oom_kills_total. No series has a cause. */
    PROCESSES;

    /** Returns true if the container has a series at 0 before its first kill. */
    boolean hasZero(ContainerSpec container) {
        return this == PROCESSES || container.resources().limits().hasMemory();
    }

    /** Returns the value of the label {@code cause} in a series at 0. */
    String causeOfZero() {
        return this == OOMS ? OomCause.CONTAINER_LIMIT.label() : "";
    }

    /**
     * Returns the workload for the labels. OOMs have that of the pod's alerts. Processes have that of the container's other series, so that a
     * query can match them. The two differ only for batch work without an owner.
     */
    Workload workloadOf(Pod pod) {
        return this == OOMS ? Owner.of(pod).workload() : pod.workload();
    }

    /** Returns the labels of a series of this pod's container. */
    SeriesKey key(Pod pod, String container, String cause) {
        return new SeriesKey(pod.namespace(), workloadOf(pod), pod.name(), container, cause);
    }
}
