package io.kubepods.measure.audit;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupEvents;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Cpu.WeightFormula;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Compares the kernel's files of this node's containers, pods and slices with their specs, in each sample. */
public final class Auditor {
    /** The time after which a difference in a pod or container counts as drift. */
    public static final long CONFIRMED_AFTER_NANOS = 1_000_000_000L;

    private NodeFacts facts = new NodeFacts(null, 0, 0, 0, 1, false);
    private NodeFacts factsWithQuotas = facts.withQuotas();
    private @Nullable WeightFormula formula;

    /** CPU requests of the Burstable pods, without terminating ones. */
    private long leastBurstableMillis;

    /** CPU requests of all Burstable pods, including terminating ones and those without a cgroup. */
    private long mostBurstableMillis;

    /** The cgroup id of the newest container or pod with a CPU quota. */
    private long newestQuotaId;

    /** The cgroup id of the newest container with memory.oom.group = 1. */
    private long newestGroupKillId;

    /** True if the pods' memory limits exceed the node's memory. */
    private boolean overcommitted;

    private boolean hasRecursiveProtection;

    /** The cgroup id of the newest container whose cpu.weight shows the formula. */
    private long newestWeightId;

    /** Sets whether cgroups pass their memory protection on to their children. */
    public void setRecursiveProtection(boolean isRecursive) {
        hasRecursiveProtection = isRecursive;
    }

    /** How the container runtime converts CPU shares to cpu.weight. */
    public String cpuWeightConversion() {
        return formula == null ? "unknown" : formula.name().toLowerCase(Locale.ROOT);
    }

    /** Audits all pods and their containers. {@code memoryLimitsBytes} is the sum of the pods' memory limits. */
    public void checkPods(List<? extends AuditedPod> pods, NodeFacts node, long memoryLimitsBytes, long now) {
        updateFacts(pods, node);
        overcommitted = facts.memory() > 0 && memoryLimitsBytes > facts.memory();
        newestWeightId = 0;
        for (int i = 0; i < pods.size(); i++) {
            AuditedPod pod = pods.get(i);
            check(pod, now);
            for (int j = 0; j < pod.containers().size(); j++) {
                check(pod.containers().get(j), now);
            }
        }
    }

    /** Derives from the node's containers how its kubelet and its runtime are configured. */
    private void updateFacts(List<? extends AuditedPod> pods, NodeFacts node) {
        newestGroupKillId = 0;
        newestQuotaId = 0;
        for (int i = 0; i < pods.size(); i++) {
            AuditedPod pod = pods.get(i);
            Cgroup cgroup = pod.cgroup();
            if (cgroup != null && pod.hasQuota()) {
                pod.audit().hadQuota = true;
                newestQuotaId = Math.max(newestQuotaId, cgroup.id());
            }
            for (int j = 0; j < pod.containers().size(); j++) {
                AuditedContainer container = pod.containers().get(j);
                if (container.isNamed()) {
                    long id = container.cgroup().id();
                    if (container.cpuMax().hasQuota()) {
                        container.audit().hadQuota = true;
                        newestQuotaId = Math.max(newestQuotaId, id);
                    }
                    if (container.oomGroup() == 1) {
                        container.audit().hadGroupKill = true;
                        newestGroupKillId = Math.max(newestGroupKillId, id);
                    }
                }
            }
        }
        if (!node.equals(facts)) {
            facts = node;
            factsWithQuotas = node.withQuotas();
        }
    }

    /** Returns true if a newer cgroup has a quota. If none has, this one may be from after quotas were switched off. */
    private boolean isOlderThanNewestQuota(Cgroup cgroup) {
        return cgroup.id() < newestQuotaId;
    }

    private static boolean isDocker(AuditedContainer container) {
        Pod.Container named = container.container();
        return named != null && named.runtime().equals("docker");
    }

    /** Returns the formula that gives this weight; null if both do or neither. Both agree only for the lowest and the highest shares. */
    private static @Nullable WeightFormula weightFormulaOf(long shares, long weight) {
        boolean isLinear = weight == WeightFormula.LINEAR.weight(shares);
        boolean isQuadratic = weight == WeightFormula.QUADRATIC.weight(shares);
        WeightFormula matching = isLinear ? WeightFormula.LINEAR : WeightFormula.QUADRATIC;
        return isLinear == isQuadratic ? null : matching;
    }

    /** Computes the pod's expected values again if they are outdated, and compares its files. */
    private void check(AuditedPod pod, long now) {
        Cgroup cgroup = pod.cgroup();
        PodSpec spec = pod.spec();
        if (cgroup == null || !spec.isKnown()) {
            pod.audit().forget();
        } else {
            NodeFacts applicable = pod.audit().hadQuota || isOlderThanNewestQuota(cgroup) ? factsWithQuotas : facts;
            if (pod.audit().isOutdated(spec, applicable, /* withGroupKill= */ false)) {
                pod.audit().expect(Expected.of(spec, applicable), spec.resize().isUnderWay());
            }
        }
        if (cgroup != null) {
            checkCgroup(pod.audit(), cgroup.sample(), now);
        }
    }

    private static void checkCgroup(Audit audit, CgroupSample sample, long now) {
        audit.check(sample.cpuMax(), now);
        audit.check(EnforcedFile.CPU_WEIGHT, sample.single(CgroupFile.CPU_WEIGHT), now);
        audit.check(EnforcedFile.MEMORY_MAX, sample.single(CgroupFile.MEMORY_MAX), now);
        audit.check(EnforcedFile.MEMORY_HIGH, sample.single(CgroupFile.MEMORY_HIGH), now);
        audit.check(EnforcedFile.MEMORY_LOW, sample.single(CgroupFile.MEMORY_LOW), now);
        audit.check(EnforcedFile.MEMORY_MIN, sample.single(CgroupFile.MEMORY_MIN), now);
        audit.check(EnforcedFile.MEMORY_SWAP_MAX, sample.single(CgroupFile.MEMORY_SWAP_MAX), now);
        audit.check(EnforcedFile.MEMORY_OOM_GROUP, sample.single(CgroupFile.MEMORY_OOM_GROUP), now);
    }

    /** Compares the container's files with its spec, learns the weight formula from it, and updates its findings. */
    private void check(AuditedContainer container, long now) {
        Audit audit = container.audit();
        PodSpec spec = container.pod().spec();
        // gVisor and virtual machines run the whole pod in the sandbox and leave the containers' cgroups empty.
        boolean isEmpty = container.cgroup().sample().cgroupEvents(CgroupEvents.POPULATED) == 0;
        if (!spec.isKnown() || isEmpty || !container.isNamed() || !container.isCurrent()) {
            audit.forget();
            checkFiles(container, now);
            return;
        }
        boolean groupKills = audit.hadGroupKill || container.cgroup().id() < newestGroupKillId;
        boolean hasQuotas = audit.hadQuota || container.pod().hasQuota() || isOlderThanNewestQuota(container.cgroup());
        NodeFacts applicable = hasQuotas ? factsWithQuotas : facts;
        if (audit.isOutdated(spec, applicable, groupKills)) {
            ContainerSpec asked = spec.container(container.name());
            audit.shares = Expected.shares(spec, asked);
            audit.hasFarLimit = !spec.resize().isUnderWay() && KernelFindings.isLimitFarAboveRequest(asked);
            audit.findings.clear();
            audit.findings.addAll(SpecFindings.of(spec, asked));
            audit.expect(
                    Expected.of(spec, asked, applicable, groupKills, !isDocker(container)),
                    spec.resize().isUnderWay());
        }
        long weight = checkFiles(container, now);
        WeightFormula found = container.cgroup().id() > newestWeightId ? weightFormulaOf(audit.shares, weight) : null;
        if (found != null) {
            newestWeightId = container.cgroup().id();
            formula = found;
        }
        KernelFindings.update(container, facts, overcommitted, hasRecursiveProtection);
    }

    /** Compares the files of a container with the expected values. Returns cpu.weight. */
    private static long checkFiles(AuditedContainer container, long now) {
        Audit audit = container.audit();
        audit.check(container.cpuMax(), now);
        // The weight of the outer cgroup counts, because that cgroup competes with other containers.
        long weight = container.cgroup().sample().single(CgroupFile.CPU_WEIGHT);
        audit.check(EnforcedFile.CPU_WEIGHT, weight, now);
        audit.check(EnforcedFile.MEMORY_MAX, container.limit(CgroupFile.MEMORY_MAX), now);
        audit.check(EnforcedFile.MEMORY_HIGH, container.limit(CgroupFile.MEMORY_HIGH), now);
        audit.check(EnforcedFile.MEMORY_LOW, container.limit(CgroupFile.MEMORY_LOW), now);
        audit.check(EnforcedFile.MEMORY_MIN, container.limit(CgroupFile.MEMORY_MIN), now);
        audit.check(EnforcedFile.MEMORY_SWAP_MAX, container.limit(CgroupFile.MEMORY_SWAP_MAX), now);
        audit.check(EnforcedFile.MEMORY_OOM_GROUP, container.oomGroup(), now);
        InitProcess init = container.init();
        audit.check(EnforcedFile.OOM_SCORE_ADJ, init == null ? Value.ABSENT : init.oomScoreAdj(), now);
        return weight;
    }

    /**
     * Audits kubepods or one of its QoS slices. Call after {@link #checkPods}.
     *
     * @param pendingCpu the CPU requests of the Burstable pods without a cgroup, in millicores; negative if unknown
     */
    public void checkSlice(
            Audit audit, Cgroup slice, NodeStatus status, List<? extends AuditedPod> pods, long pendingCpu, long now) {
        if (slice.role() == CgroupName.Role.KUBEPODS) {
            if (audit.isOutdated(status, facts, /* withGroupKill= */ false)) {
                audit.expect(ExpectedSlices.kubepods(status, facts), /* isResizing= */ false);
            }
        } else if (slice.name().qos() == QosClass.BESTEFFORT) {
            if (audit.isOutdated(slice, facts, /* withGroupKill= */ false)) {
                audit.expect(ExpectedSlices.bestEffort(), /* isResizing= */ false);
            }
        } else if (pendingCpu < 0) {
            audit.forget();
        } else {
            expectOfBurstable(audit, slice, pods, pendingCpu);
        }
        checkCgroup(audit, slice.sample(), now);
    }

    /** Sets the burstable slice's expected values from its pods' requests; none if a spec is unknown or is resized. */
    private void expectOfBurstable(Audit audit, Cgroup slice, List<? extends AuditedPod> pods, long pendingCpu) {
        long least = 0;
        long most = pendingCpu;
        for (int i = 0; i < pods.size(); i++) {
            AuditedPod pod = pods.get(i);
            Cgroup cgroup = pod.cgroup();
            if (cgroup != null && cgroup.parent() == slice) {
                PodSpec spec = pod.spec();
                Pod named = pod.fromApi();
                if (named == null || !spec.isKnown() || spec.resize().isUnderWay()) {
                    audit.forget();
                    return;
                }
                long millis = Math.max(0, named.info().resources().requests().cpuMillis());
                most += millis;
                least += spec.terminating() ? 0 : millis;
            }
        }
        boolean hasOtherRequests = least != leastBurstableMillis || most != mostBurstableMillis;
        if (audit.isOutdated(slice, facts, /* withGroupKill= */ false) || hasOtherRequests) {
            leastBurstableMillis = least;
            mostBurstableMillis = most;
            audit.expect(ExpectedSlices.burstable(least, most), /* isResizing= */ false);
        }
    }
}
