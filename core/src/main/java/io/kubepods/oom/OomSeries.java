package io.kubepods.oom;

import io.kubepods.model.kubelet.Workload;

/**
 * The exported OOM counts of one container name, across its containers and across pods of the same name.
 *
 * @param container "" for a pod's kills that belong to no container
 */
public record OomSeries(String namespace, String pod, Workload workload, String container, OomTotals.Counts counts) {}
