package io.kubepods.oom.series;

import io.kubepods.model.kubelet.Workload;

/**
 * The labels of a series of OOMs or of killed processes. Each is "" if it is not known.
 *
 * @param pod the pod's name, or else its uid
 * @param cause "" in a series of killed processes
 */
public record SeriesKey(String namespace, Workload workload, String pod, String container, String cause) {
    /** Returns the key without the workload and the cause. All series of one container have the same such key. */
    public SeriesKey ofContainer() {
        return new SeriesKey(namespace, Workload.NONE, pod, container, "");
    }
}
