package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.MetricUnits;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeState;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One cgroup with the labels that cAdvisor in the kubelet gives it: the root, a system service, a slice, a pod, a sandbox or a container.
 * All six labels are always present. They are empty where they do not apply: a pod has no container and no image.
 *
 * @param container only for containers and sandboxes
 * @param root the node, only for the root cgroup
 */
record CadvisorRow(
        Labels labels,
        Cgroup cgroup,
        @Nullable ContainerState container,
        @Nullable NodeState root) {

    static CadvisorRow of(NodeState node) {
        return new CadvisorRow(labels("/", "", "", "", "", ""), node.memory().root(), null, node);
    }

    /** @param cgroup a slice or a system service */
    static CadvisorRow of(Cgroup cgroup) {
        return new CadvisorRow(labels(cgroup.path(), "", "", "", "", ""), cgroup, null, null);
    }

    static CadvisorRow of(PodState pod, Cgroup cgroup) {
        return new CadvisorRow(labels(cgroup.path(), "", "", pod.namespace(), name(pod), ""), cgroup, null, null);
    }

    static CadvisorRow ofSandbox(ContainerState sandbox) {
        return new CadvisorRow(
                sandboxLabels(sandbox.pod(), sandbox.cgroup(), sandbox.id()), sandbox.cgroup(), sandbox, null);
    }

    static CadvisorRow of(ContainerState container) {
        Cgroup cgroup = container.cgroup();
        PodState pod = container.pod();
        Pod.Container named = container.container();
        Labels labels = named == null
                ? labels(cgroup.path(), container.id(), "", pod.namespace(), name(pod), "")
                : labels(
                        cgroup.path(),
                        CadvisorNames.of(pod).ofContainer(pod, container.id(), named),
                        named.image(),
                        pod.namespace(),
                        name(pod),
                        named.name());
        return new CadvisorRow(labels, cgroup, container, null);
    }

    /** The labels of a pod's network interfaces: those of its sandbox, even if CRI-O runs none. */
    static Labels networkLabels(PodState pod, @Nullable ContainerState sandbox) {
        if (sandbox != null) {
            return ofSandbox(sandbox).labels();
        }
        Cgroup cgroup = Objects.requireNonNull(pod.cgroup());
        return CadvisorNames.of(pod) == CadvisorNames.CRIO
                ? sandboxLabels(pod, Objects.requireNonNullElse(pod.droppedSandbox(), cgroup), "")
                : of(pod, cgroup).labels();
    }

    private static Labels sandboxLabels(PodState pod, Cgroup cgroup, String id) {
        CadvisorNames names = CadvisorNames.of(pod);
        return labels(
                cgroup.path(),
                names.ofSandbox(pod, id),
                names.sandboxImage,
                pod.namespace(),
                name(pod),
                names.sandboxContainer);
    }

    static Labels labels(String id, String name, String image, String namespace, String pod, String container) {
        return Labels.of(
                "container", container, "id", id, "image", image, "name", name, "namespace", namespace, "pod", pod);
    }

    /** Empty for a pod whose name is unknown, as in the kubelet. */
    private static String name(PodState pod) {
        return pod.fromApi() == null ? "" : pod.name();
    }

    CgroupSample sample() {
        return cgroup.sample();
    }

    CpuMax cpuMax() {
        return container == null ? sample().cpuMax() : container.cpuMax();
    }

    long throttling(CpuStat key) {
        return container == null
                ? sample().cpuStat(key)
                : container.throttling().counter(key);
    }

    /** The root's limits of memory and swap are what the machine has. */
    long limit(CgroupFile file) {
        if (root != null && (file == CgroupFile.MEMORY_MAX || file == CgroupFile.MEMORY_SWAP_MAX)) {
            return file == CgroupFile.MEMORY_MAX
                    ? root.memory().total()
                    : root.memory().swap();
        }
        return container == null ? sample().single(file) : container.limit(file);
    }

    long usage() {
        return root == null
                ? sample().single(CgroupFile.MEMORY_CURRENT)
                : root.memory().usage();
    }

    long swap() {
        return root == null
                ? sample().single(CgroupFile.MEMORY_SWAP_CURRENT)
                : root.memory().swapUsage();
    }

    long workingSet() {
        return sample().workingSet(usage());
    }

    /** Seconds since 1970. For a container, its start in the pod's status; for other cgroups, their creation. */
    double startTime() {
        Pod.Container named = container == null ? null : container.container();
        Instant started = named == null ? null : named.startedAt();
        return started == null ? MetricUnits.of(cgroup.createdAt()) : started.toEpochMilli() / 1e3;
    }
}
