package io.kubepods.node;

import io.kubepods.audit.Audit.Verdict;
import io.kubepods.audit.Auditor;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.NodeFacts;
import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupName;
import io.kubepods.kubelet.NodeStatus;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodResources;
import io.kubepods.kubelet.PodSource;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.kubelet.QosClass;
import io.kubepods.procfs.BlockDevices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current pods, containers and slices of this node, with their names from the API.
 */
public final class NodeModel {
    private static final Comparator<PodState> BY_AGE = Comparator.comparingLong(NodeModel::id);

    /** The last is exported. If two pods share a name, it is that of the exported pod, so that their values are never mixed. */
    private static final Comparator<ContainerState> BY_USE = Comparator.comparing(ContainerState::pod, BY_AGE)
            .thenComparing(ContainerState::isCurrent)
            .thenComparingLong(container -> container.cgroup().id());

    private final Map<String, PodState> pods = new LinkedHashMap<>();
    /** The same pods as a list, which a tick can walk without allocating an iterator. */
    private final List<PodState> podList = new ArrayList<>();

    private final List<ContainerState> containers = new ArrayList<>();
    private final Slices slices = new Slices();
    private List<Cgroup> shownSystemCgroups = List.of();
    private List<PodState> shownPods = List.of();
    private List<ContainerState> shownContainers = List.of();
    private List<ContainerState> shownSandboxes = List.of();
    private List<InterfaceState> shownInterfaces = List.of();
    private final BlockDevices disks;
    private final Auditor auditor;
    private List<NodeState> node;
    private long generation = -1;
    private boolean namesAreOutdated = true;
    private String podsProblem = "";

    NodeModel(String kernel, int pageSize, NodeMemory memory, BlockDevices disks, Auditor auditor) {
        this.disks = disks;
        this.auditor = auditor;
        node = List.of(new NodeState(
                "", kernel, pageSize, auditor.cpuWeightConversion(), NodeStatus.UNKNOWN, memory, PodResources.NONE));
    }

    /** All existing containers, including sandboxes. */
    public List<ContainerState> containers() {
        return containers;
    }

    public List<PodState> pods() {
        return podList;
    }

    public @Nullable PodState findPod(String uid) {
        return pods.get(uid);
    }

    /** The roots of kubepods trees and their QoS slices. */
    public List<Cgroup> slices() {
        return slices.all();
    }

    /** The pods to export. If two have the same namespace and name, only the newer one. */
    public List<PodState> shownPods() {
        return shownPods;
    }

    /**
     * The containers to export, without sandboxes. If two have the same namespace, pod and name, only that of the newer pod. If both
     * belong to one pod (the old cgroup of a restarted container still exists), only the current or newer one.
     */
    public List<ContainerState> shownContainers() {
        return shownContainers;
    }

    public List<ContainerState> shownContainersOf(PodState pod) {
        return shownContainers.stream().filter(each -> each.pod() == pod).toList();
    }

    /** The newest sandbox of each exported pod. */
    public List<ContainerState> shownSandboxes() {
        return shownSandboxes;
    }

    public List<SliceState> shownSlices() {
        return slices.shown();
    }

    /** The network interfaces of the node and of the exported pods that the API has named. */
    public List<InterfaceState> shownInterfaces() {
        return shownInterfaces;
    }

    void setInterfaces(List<InterfaceState> interfaces) {
        shownInterfaces = interfaces;
    }

    /** Cgroups outside the kubepods trees: {@code /system.slice}, {@code /system.slice/kubelet.service}, … */
    public List<Cgroup> shownSystemCgroups() {
        return shownSystemCgroups;
    }

    void setSystemCgroups(List<Cgroup> cgroups) {
        shownSystemCgroups = cgroups;
    }

    /**
     * Updates everything that depends on all pods: the order of eviction, and the comparison of the kernel's files with the specs.
     *
     * @param source also has pods without a cgroup
     * @param now {@link System#nanoTime()}
     */
    public void settlePods(PodSource source, long now) {
        podsProblem = source.problem();
        Rankings.rankForEviction(pods);
        NodeState state = node.get(0);
        state.memory().update(state.status(), slices.ownTree());
        audit(state, withoutCgroup(source), now);
        if (!state.cpuWeightConversion().equals(auditor.cpuWeightConversion())) {
            updateNodeState(state.status());
        }
    }

    private void audit(NodeState state, long pendingMillis, long now) {
        NodeStatus status = state.status();
        NodeMemory memory = state.memory();
        NodeFacts facts = new NodeFacts(
                status.config(), status.kubeletMinor(), memory.total(), memory.swap(), state.pageSize(), false);
        auditor.checkPods(podList, facts, state.totals().limits().memoryBytes(), now);
        Cgroup kubepods = slices.ownTree();
        for (SliceState slice : slices.shown()) {
            Cgroup cgroup = slice.cgroup();
            if (cgroup == kubepods || (cgroup.parent() == kubepods && cgroup.role() == CgroupName.Role.QOS)) {
                auditor.checkSlice(slice.audit(), cgroup, status, podList, pendingMillis, now);
            }
        }
    }

    /** True if a file of a pod or container differs from the spec and was read only once. A second read decides. */
    public boolean isUnsettled() {
        return Stream.concat(
                        shownPods.stream().map(PodState::audit),
                        shownContainers.stream().map(ContainerState::audit))
                .anyMatch(audit ->
                        Stream.of(EnforcedFile.values()).anyMatch(file -> audit.verdict(file) == Verdict.DIFFERS));
    }

    /** CPU requests of the Burstable pods that have no cgroup yet, in thousandths of a core; -1 if unknown. */
    private long withoutCgroup(PodSource source) {
        long millis = 0;
        for (Pod pod : source.all()) {
            PodSpec spec = pod.info().spec();
            if ((spec.isKnown() || spec.isTooLarge())
                    && !spec.terminating()
                    && QosClass.of(spec) == QosClass.BURSTABLE
                    && !pods.containsKey(pod.uid())) {
                if (spec.isTooLarge()) {
                    return -1;
                }
                millis += Math.max(0, pod.info().resources().requests().cpuMillis());
            }
        }
        return millis;
    }

    /** The names of the machine's disks by device number: {@code sda}. */
    public Map<Integer, String> diskNames() {
        return disks.names();
    }

    /** Why pods may have no names, in a sentence; "" if there is no known reason. */
    public String podsProblem() {
        return podsProblem;
    }

    /** The node itself, as a list of one. */
    public List<NodeState> node() {
        return node;
    }

    /** The number of containers that the API has not named, without sandboxes. */
    public int unnamed() {
        int unnamed = 0;
        for (int i = 0; i < shownContainers.size(); i++) {
            unnamed += shownContainers.get(i).isNamed() ? 0 : 1;
        }
        return unnamed;
    }

    /** The number of pods whose cgroup is not in the directory of their QoS class. */
    public int podsQosMismatched() {
        int mismatched = 0;
        for (int i = 0; i < podList.size(); i++) {
            mismatched += podList.get(i).isQosMismatched() ? 1 : 0;
        }
        return mismatched;
    }

    /** Adds a cgroup. Returns the container if the cgroup is one. */
    @Nullable
    ContainerState add(Cgroup cgroup) {
        namesAreOutdated = true;
        switch (cgroup.role()) {
            case KUBEPODS, QOS -> slices.all().add(cgroup);
            case POD -> pod(cgroup).cgroups.add(cgroup);
            case CONTAINER -> {
                PodState pod = pod(cgroup);
                ContainerState container = new ContainerState(pod, cgroup);
                pod.containers.add(container);
                containers.add(container);
                return container;
            }
            case INNER ->
                containers.stream()
                        .filter(container -> container.cgroup() == cgroup.parent())
                        .forEach(container -> container.inner = cgroup);
            default -> {}
        }
        return null;
    }

    void remove(Cgroup cgroup) {
        namesAreOutdated = true;
        switch (cgroup.role()) {
            case KUBEPODS, QOS -> slices.all().remove(cgroup);
            case POD -> {
                PodState pod = pod(cgroup);
                pod.cgroups.remove(cgroup);
                forgetIfEmpty(pod);
            }
            case CONTAINER -> {
                PodState pod = pod(cgroup);
                pod.containers.removeIf(container -> container.cgroup() == cgroup);
                containers.removeIf(container -> container.cgroup() == cgroup);
                forgetIfEmpty(pod);
            }
            case INNER ->
                containers.stream()
                        .filter(container -> container.inner == cgroup)
                        .forEach(container -> container.inner = null);
            default -> {}
        }
    }

    private PodState pod(Cgroup cgroup) {
        String uid = Objects.requireNonNull(cgroup.name().podUid());
        PodState pod = pods.get(uid);
        if (pod == null) {
            pod = new PodState(uid);
            pods.put(uid, pod);
            podList.add(pod);
        }
        return pod;
    }

    private void forgetIfEmpty(PodState pod) {
        if (pod.isEmpty()) {
            pods.remove(pod.uid());
            podList.remove(pod);
        }
    }

    /** Call if a container was recognised as a sandbox, or as none. Names and exported containers are then updated. */
    void invalidateNames() {
        namesAreOutdated = true;
    }

    /** True if cgroups or the API's pods have changed since the last {@link #rename}. */
    public boolean mayNeedNames(PodSource source) {
        return namesAreOutdated || source.generation() != generation;
    }

    /**
     * Looks up all names again, and decides which pods and containers are exported.
     *
     * @return true if names or the exported pods and containers may have changed
     */
    public boolean rename(PodSource source) {
        boolean renamed = namesAreOutdated;
        generation = source.generation();
        namesAreOutdated = false;
        for (PodState pod : podList) {
            renamed |= pod.rename(source);
        }
        if (renamed) {
            selectExported();
        }
        updateNodeState(source.node());
        return renamed;
    }

    private void updateNodeState(NodeStatus status) {
        NodeState before = node.get(0);
        NodeState now = new NodeState(
                slices.cgroupDriver(),
                before.kernel(),
                before.pageSize(),
                auditor.cpuWeightConversion(),
                status,
                before.memory(),
                NodeState.totals(podList));
        if (!now.equals(before)) {
            node = List.of(now);
        }
    }

    private void selectExported() {
        Map<String, PodState> podsByName = new LinkedHashMap<>();
        for (PodState pod : podList) {
            if (pod.cgroup() != null) {
                podsByName.merge(pod.toString(), pod, BinaryOperator.maxBy(BY_AGE));
            }
        }
        shownPods = List.copyOf(podsByName.values());

        Map<String, ContainerState> containersByName = new LinkedHashMap<>();
        for (ContainerState container : containers) {
            if (!container.isSandbox() && !container.isStarting()) {
                containersByName.merge(container.toString(), container, BinaryOperator.maxBy(BY_USE));
            }
        }
        shownContainers = List.copyOf(containersByName.values());
        shownSandboxes = shownPods.stream()
                .flatMap(pod -> Stream.ofNullable(pod.sandbox()))
                .toList();
        slices.update(this::isNamed);
    }

    private boolean isNamed(String podUid) {
        PodState pod = pods.get(podUid);
        return pod != null && pod.pod() != null;
    }

    private static long id(PodState pod) {
        Cgroup cgroup = pod.cgroup();
        return cgroup == null ? 0 : cgroup.id();
    }
}
