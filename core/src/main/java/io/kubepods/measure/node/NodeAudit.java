package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.measure.Failures;
import io.kubepods.measure.audit.Auditor;
import io.kubepods.measure.audit.NodeFacts;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;

/** Passes the node's pods and slices to the auditor, which compares their files with the specs. */
final class NodeAudit {
    private NodeAudit() {}

    /** Audits the node. A failure drops all results, so that no series shows an old one. The next sample retries. */
    static void check(Auditor auditor, NodeModel model, Slices slices, PodSource source, Failures failures, long now) {
        try {
            compare(auditor, model, slices, source, now);
        } catch (RuntimeException | Error e) {
            failures.add(e);
            model.containers().forEach(container -> container.audit().forget());
            model.pods().forEach(pod -> pod.audit().forget());
            slices.shown().forEach(slice -> slice.audit().forget());
        }
    }

    private static void compare(Auditor auditor, NodeModel model, Slices slices, PodSource source, long now) {
        NodeState node = model.node();
        NodeStatus status = node.status();
        NodeMemory memory = node.memory();
        NodeFacts facts = new NodeFacts(
                status.config(), status.kubeletMinor(), memory.seenByKubelet(), memory.swap(), node.pageSize(), false);
        auditor.checkPods(model.pods(), facts, node.totals().limits().memoryBytes(), now);

        long pendingMillis = requestsWithoutCgroup(model, source);
        Cgroup kubepods = slices.ownTree();
        for (SliceState slice : slices.shown()) {
            Cgroup cgroup = slice.cgroup();
            boolean isOwnQosSlice = cgroup.parent() == kubepods && cgroup.role() == CgroupName.Role.QOS;
            if (cgroup == kubepods || isOwnQosSlice) {
                auditor.checkSlice(slice.audit(), cgroup, status, model.pods(), pendingMillis, now);
            }
        }
    }

    /** CPU requests of the Burstable pods that have no cgroup yet, in thousandths of a core; -1 if unknown. */
    private static long requestsWithoutCgroup(NodeModel model, PodSource source) {
        long millis = 0;
        for (Pod pod : source.all()) {
            PodSpec spec = pod.info().spec();
            boolean hasSpec = spec.isKnown() || spec.isTooLarge();
            boolean isLiveBurstable = hasSpec && !spec.terminating() && QosClass.of(spec) == QosClass.BURSTABLE;
            if (isLiveBurstable && model.findPod(pod.uid()) == null) {
                if (spec.isTooLarge()) {
                    return -1;
                }
                millis += Math.max(0, pod.info().resources().requests().cpuMillis());
            }
        }
        return millis;
    }
}
