package io.kubepods.diagnosis.sizing;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;

/** Identifies a workload. It is equal for all replicas or runs of that workload. */
record WorkloadId(String namespace, Workload workload) {
    static WorkloadId of(Pod pod) {
        return new WorkloadId(pod.namespace(), pod.workload());
    }
}
