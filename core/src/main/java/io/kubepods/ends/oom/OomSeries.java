package io.kubepods.ends.oom;

/**
 * The exported OOM counts of one container name, across its containers and across pods of the same name.
 *
 * @param container "" for a pod's kills that belong to no container
 */
public record OomSeries(String namespace, String pod, String container, OomTotals.Counts counts) {}
