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

/**
 * Compares the kernel's files of this node's containers, pods and slices with their specs, each time all files were read.
 */
public final class Auditor {
    public static final long CONFIRMED_AFTER_NANOS = 1_000_000_000L;

    private NodeFacts facts = new NodeFacts(null, 0, 0, 0, 1, false);
    private NodeFacts factsWithQuotas = facts.withQuotas();
    private @Nullable WeightFormula formula;

    /** CPU requests of the Burstable pods, without terminating ones. */
    private long leastMillis;

    /** CPU requests of all Burstable pods, including terminating ones and those without a cgroup. */
    private long mostMillis;

    /** The cgroup id of the newest container or pod with a CPU quota. */
    private long newestQuota;

    /** The cgroup id of the newest container with memory.oom.group = 1. */
    private long newestGroupKill;

    /** True if the pods' memory limits exceed the node's memory. */
    private boolean overcommitted;

    private boolean hasRecursiveProtection;

    /** The cgroup id of the newest container whose cpu.weight shows the formula. */
    private long newestWeight;

    /** @param has true if cgroups pass their memory protection on to their children */
    public void hasRecursiveProtection(boolean has) {
        hasRecursiveProtection = has;
    }

    /** How the container runtime converts CPU shares to cpu.weight. */
    public String cpuWeightConversion() {
        return formula == null ? "unknown" : formula.name().toLowerCase(Locale.ROOT);
    }

    /** @param memoryLimits the sum of the pods' limits, in bytes */
    public void checkPods(List<? extends AuditedPod> pods, NodeFacts node, long memoryLimits, long now) {
        updateFacts(pods, node);
        overcommitted = facts.memory() > 0 && memoryLimits > facts.memory();
        newestWeight = 0;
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
        newestGroupKill = 0;
        newestQuota = 0;
        for (int i = 0; i < pods.size(); i++) {
            AuditedPod pod = pods.get(i);
            Cgroup cgroup = pod.cgroup();
            if (cgroup != null && pod.hasQuota()) {
                pod.audit().hadQuota = true;
                newestQuota = Math.max(newestQuota, cgroup.id());
            }
            for (int j = 0; j < pod.containers().size(); j++) {
                AuditedContainer container = pod.containers().get(j);
                if (container.isNamed()) {
                    long id = container.cgroup().id();
                    if (container.cpuMax().hasQuota()) {
                        container.audit().hadQuota = true;
                        newestQuota = Math.max(newestQuota, id);
                    }
                    if (container.oomGroup() == 1) {
                        container.audit().hadGroupKill = true;
                        newestGroupKill = Math.max(newestGroupKill, id);
                    }
                }
            }
        }
        if (!node.equals(facts)) {
            facts = node;
            factsWithQuotas = node.withQuotas();
        }
    }

    /** A cgroup newer than all those with a quota may have been created after quotas were switched off in the kubelet. */
    private boolean isBeforeQuota(Cgroup cgroup) {
        return cgroup.id() < newestQuota;
    }

    private static boolean isDocker(AuditedContainer container) {
        Pod.Container named = container.container();
        return named != null && named.runtime().equals("docker");
    }

    /** Returns the formula that gives this weight; null if both do or neither. Both agree only for the lowest and the highest shares. */
    private static @Nullable WeightFormula weightFormulaOf(long shares, long weight) {
        boolean isLinear = weight == WeightFormula.LINEAR.weight(shares);
        boolean isQuadratic = weight == WeightFormula.QUADRATIC.weight(shares);
        return isLinear == isQuadratic ? null : isLinear ? WeightFormula.LINEAR : WeightFormula.QUADRATIC;
    }

    private void check(AuditedPod pod, long now) {
        Cgroup cgroup = pod.cgroup();
        PodSpec spec = pod.spec();
        if (cgroup == null || !spec.isKnown()) {
            pod.audit().forget();
        } else {
            NodeFacts known = pod.audit().hadQuota || isBeforeQuota(cgroup) ? factsWithQuotas : facts;
            if (pod.audit().isOutdated(spec, known, false)) {
                pod.audit().expect(Expected.of(spec, known), spec.resize().isUnderWay());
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
        boolean groupKills = audit.hadGroupKill || container.cgroup().id() < newestGroupKill;
        boolean hasQuotas = audit.hadQuota || container.pod().hasQuota() || isBeforeQuota(container.cgroup());
        NodeFacts known = hasQuotas ? factsWithQuotas : facts;
        if (audit.isOutdated(spec, known, groupKills)) {
            ContainerSpec asked = spec.container(container.name());
            audit.shares = Expected.shares(spec, asked);
            audit.hasFarLimit = !spec.resize().isUnderWay() && KernelFindings.isLimitFarAboveRequest(asked);
            audit.findings.clear();
            audit.findings.addAll(SpecFindings.of(spec, asked));
            audit.expect(
                    Expected.of(spec, asked, known, groupKills, !isDocker(container)),
                    spec.resize().isUnderWay());
        }
        long weight = checkFiles(container, now);
        WeightFormula found = container.cgroup().id() > newestWeight ? weightFormulaOf(audit.shares, weight) : null;
        if (found != null) {
            newestWeight = container.cgroup().id();
            formula = found;
        }
        KernelFindings.update(container, facts, overcommitted, hasRecursiveProtection);
    }

    /** Compares the files of a container with the expected values. Returns cpu.weight. */
    private static long checkFiles(AuditedContainer container, long now) {
        Audit audit = container.audit();
        audit.check(container.cpuMax(), now);
        long weight = container
                .cgroup()
                .sample()
                .single(CgroupFile.CPU_WEIGHT); // of the scope, which competes with other containers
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
     * Call after {@link #checkPods}.
     *
     * @param pending CPU requests of the Burstable pods without a cgroup, in thousandths of a core; negative if unknown
     */
    public void checkSlice(
            Audit audit, Cgroup slice, NodeStatus status, List<? extends AuditedPod> pods, long pending, long now) {
        if (slice.role() == CgroupName.Role.KUBEPODS) {
            if (audit.isOutdated(status, facts, false)) {
                audit.expect(ExpectedSlices.kubepods(status, facts), false);
            }
        } else if (slice.name().qos() == QosClass.BESTEFFORT) {
            if (audit.isOutdated(slice, facts, false)) {
                audit.expect(ExpectedSlices.bestEffort(), false);
            }
        } else if (pending < 0) {
            audit.forget();
        } else {
            expectOfBurstable(audit, slice, pods, pending);
        }
        checkCgroup(audit, slice.sample(), now);
    }

    /** Expects nothing if the spec of one of its pods is unknown. */
    private void expectOfBurstable(Audit audit, Cgroup slice, List<? extends AuditedPod> pods, long pending) {
        long least = 0;
        long most = pending;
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
        if (audit.isOutdated(slice, facts, false) || least != leastMillis || most != mostMillis) {
            leastMillis = least;
            mostMillis = most;
            audit.expect(ExpectedSlices.burstable(least, most), false);
        }
    }
}
