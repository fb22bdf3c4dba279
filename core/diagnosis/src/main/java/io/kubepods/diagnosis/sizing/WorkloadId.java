package io.kubepods.diagnosis.sizing;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;

/** Equal for all replicas or runs of a workload. */
record WorkloadId(String namespace, Workload workload) {
    static WorkloadId of(Pod pod) {
        return new WorkloadId(pod.namespace(), pod.workload());
    }
}
