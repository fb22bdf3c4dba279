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
 * @param container null unless the cgroup is a container or a sandbox
 * @param root the node if this is the root cgroup; otherwise null
 */
record CadvisorRow(
        Labels labels,
        Cgroup cgroup,
        @Nullable ContainerState container,
        @Nullable NodeState root) {

    static CadvisorRow of(NodeState node) {
        return new CadvisorRow(cgroupLabels("/"), node.memory().root(), /* container= */ null, node);
    }

    /** Returns the row of a slice or a system service. */
    static CadvisorRow of(Cgroup cgroup) {
        return new CadvisorRow(cgroupLabels(cgroup.path()), cgroup, /* container= */ null, /* root= */ null);
    }

    static CadvisorRow of(PodState pod, Cgroup cgroup) {
        Labels labels = labels(cgroup.path(), "", "", pod.namespace(), podName(pod), "");
        return new CadvisorRow(labels, cgroup, /* container= */ null, /* root= */ null);
    }

    static CadvisorRow ofSandbox(ContainerState sandbox) {
        Labels labels = sandboxLabels(sandbox.pod(), sandbox.cgroup(), sandbox.id());
        return new CadvisorRow(labels, sandbox.cgroup(), sandbox, /* root= */ null);
    }

    static CadvisorRow of(ContainerState container) {
        Cgroup cgroup = container.cgroup();
        PodState pod = container.pod();
        Pod.Container named = container.container();
        Labels labels = named == null
                ? labels(cgroup.path(), container.id(), "", pod.namespace(), podName(pod), "")
                : labels(
                        cgroup.path(),
                        /* name= */ CadvisorNames.of(pod).ofContainer(pod, container.id(), named),
                        named.image(),
                        pod.namespace(),
                        podName(pod),
                        /* container= */ named.name());
        return new CadvisorRow(labels, cgroup, container, /* root= */ null);
    }

    /** Returns the labels of a pod's interfaces: the sandbox's, even if CRI-O runs none, or else the pod's. */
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
                podName(pod),
                names.sandboxContainer);
    }

    /** Returns the labels of a cgroup outside any pod. Only {@code id} has a value. */
    static Labels cgroupLabels(String path) {
        return labels(path, "", "", "", "", "");
    }

    static Labels labels(String id, String name, String image, String namespace, String pod, String container) {
        return Labels.of(
                "container", container, "id", id, "image", image, "name", name, "namespace", namespace, "pod", pod);
    }

    /** Returns the pod's name; "" if it is unknown, as in the kubelet. */
    private static String podName(PodState pod) {
        return pod.fromApi() == null ? "" : pod.name();
    }

    CgroupSample sample() {
        return cgroup.sample();
    }

    CpuMax cpuMax() {
        return container == null ? sample().cpuMax() : container.cpuMax();
    }

    /** Returns one of the counters of the CPU quota in cpu.stat. */
    long throttling(CpuStat key) {
        return container == null
                ? sample().cpuStat(key)
                : container.throttling().counter(key);
    }

    /** Returns the limit in this file. The root cgroup's limits of memory and swap are what the machine has. */
    long limit(CgroupFile file) {
        if (root != null && (file == CgroupFile.MEMORY_MAX || file == CgroupFile.MEMORY_SWAP_MAX)) {
            return file == CgroupFile.MEMORY_MAX
                    ? root.memory().seenByKubelet()
                    : root.memory().swap();
        }
        return container == null ? sample().single(file) : container.limit(file);
    }

    /** Returns the memory usage in bytes. */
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

    /** Returns seconds since 1970: a container's start in the pod's status if known, or else the cgroup's creation. */
    double startTime() {
        Pod.Container named = container == null ? null : container.container();
        Instant started = named == null ? null : named.startedAt();
        return started == null ? MetricUnits.of(cgroup.createdAt()) : started.toEpochMilli() / 1e3;
    }
}
