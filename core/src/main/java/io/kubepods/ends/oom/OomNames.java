package io.kubepods.ends.oom;

import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.kubelet.PodSource;

/** Moves the counts of a container to its name when the API has named it, and those of a sandbox to its pod. */
record OomNames(PodSource source, OomChanges changes) {
    void update(CgroupOomCounters counters) {
        PodOoms pod = counters.pod;
        if (counters.named != null || pod == null || counters.containerId().isEmpty()) {
            return;
        }
        if (counters.isSandbox()) {
            moveSandboxCountsToPod(counters);
            return;
        }
        ContainerState container = counters.container;
        String name = container != null && container.isNamed()
                ? container.name()
                : counters.isRemoved ? pod.nameOf(counters.containerId(), source) : null;
        if (name != null) {
            counters.named = name;
            changes.isUnsaved |= !counters.counts.isZero();
            pod.container(name).add(counters.counts);
            counters.counts = new OomTotals.Counts();
            changes.seriesChanged = true;
        }
    }

    void moveSandboxCountsToPod(CgroupOomCounters counters) {
        if (counters.isSandbox() && counters.pod != null && !counters.counts.isZero()) {
            counters.pod.unattributed.add(counters.counts);
            counters.counts = new OomTotals.Counts();
            changes.isUnsaved = true;
        }
    }
}
