package io.kubepods.report;

import io.kubepods.audit.Audit;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.Finding;
import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.MemoryStat;
import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.Pod;
import io.kubepods.node.ContainerState;
import io.kubepods.node.LimitUse;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeState;
import io.kubepods.node.PodState;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.OomSeries;
import io.kubepods.oom.OomTotals;
import io.kubepods.report.ContainerReport.Cpu;
import io.kubepods.report.ContainerReport.LastOom;
import io.kubepods.report.ContainerReport.Memory;
import io.kubepods.report.ContainerReport.PodLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link NodeReport}. */
public final class NodeReporter {
    private record Name(String namespace, String pod, String container) {}

    private NodeReporter() {}

    /**
     * @param incidents the newest first
     * @param pods finds a pod by its uid; null if the API does not have it
     */
    public static NodeReport report(
            NodeModel model,
            OomTotals totals,
            List<OomIncident> incidents,
            Function<String, @Nullable Pod> pods,
            Instant now) {
        NodeState node = model.node().get(0);
        NodeReport.Memory memory = new NodeReport.Memory(
                Known.amount(node.memory().total()),
                Known.amount(node.memory().evictionAvailable()),
                Known.amount(node.memory().evictionThreshold()),
                Known.amount(node.memory().untilEviction()),
                Known.amount(node.totals().requests().memoryBytes()),
                Known.amount(node.totals().limits().memoryBytes()));
        return new NodeReport(
                now,
                node.kernel(),
                memory,
                ContainerOrder.TROUBLE.sort(containers(model, totals, incidents, pods, now)));
    }

    private static List<ContainerReport> containers(
            NodeModel model,
            OomTotals totals,
            List<OomIncident> incidents,
            Function<String, @Nullable Pod> pods,
            Instant now) {
        Map<Name, Long> ooms = new HashMap<>();
        for (OomSeries series : totals.containers()) {
            Name name = new Name(series.namespace(), series.pod(), series.container());
            ooms.put(name, series.counts().incidents());
        }
        Map<Name, OomIncident> last = new HashMap<>();
        for (OomIncident incident : incidents) {
            last.putIfAbsent(new Name(incident.namespace(), incident.pod(), incident.container()), incident);
        }
        List<ContainerReport> containers = new ArrayList<>();
        for (ContainerState container : model.shownContainers()) {
            Name name = new Name(container.pod().namespace(), container.pod().name(), container.name());
            containers.add(running(container, name, ooms.getOrDefault(name, Value.ABSENT), last.remove(name), now));
        }
        last.forEach((name, oom) -> {
            Pod pod = pods.apply(oom.podUid());
            boolean isRecent = Duration.between(oom.time(), now).compareTo(Trouble.JUST_NOW) < 0;
            if (isRecent
                    && pod != null
                    && !pod.info().spec().terminating()
                    && !oom.container().isEmpty()
                    && oom.hasName()) {
                containers.add(stopped(pod, ooms.getOrDefault(name, Value.ABSENT), oom, now));
            }
        });
        return containers;
    }

    private static ContainerReport running(
            ContainerState container, Name name, long ooms, @Nullable OomIncident last, Instant now) {
        PodState pod = container.pod();
        ContainerReport facts = new ContainerReport(
                name.namespace,
                name.pod,
                name.container,
                pod.qosClass(),
                true,
                0,
                List.of(),
                cpu(container),
                memory(container),
                podLimits(container),
                Known.amount(ooms),
                last == null ? null : new LastOom(last.time(), last.cause()),
                drift(container.audit()),
                drift(pod.audit()),
                Stream.of(Finding.values()).filter(container::has).toList(),
                Known.positive(container.oomRank()),
                Known.positive(pod.evictionRank()));
        double ioWait = LimitUse.waiting(container.cgroup().sample(), CgroupFile.IO_PRESSURE);
        return facts.with(Trouble.of(facts, ioWait, now));
    }

    /** A container without a cgroup, such as one in CrashLoopBackOff. */
    private static ContainerReport stopped(Pod pod, long ooms, OomIncident last, Instant now) {
        ContainerReport facts = new ContainerReport(
                pod.namespace(),
                pod.name(),
                last.container(),
                pod.info().qosClass(),
                false,
                0,
                List.of(),
                Cpu.UNKNOWN,
                Memory.UNKNOWN,
                PodLimits.UNKNOWN,
                Known.amount(ooms),
                new LastOom(last.time(), last.cause()),
                List.of(),
                List.of(),
                List.of(),
                null,
                null);
        return facts.with(Trouble.of(facts, 0, now));
    }

    private static Cpu cpu(ContainerState container) {
        List<@Nullable Double> spans = new ArrayList<>();
        for (float share : container.history().throttled()) {
            spans.add(Float.isNaN(share) ? null : Math.round(share * 1_000) / 1e3);
        }
        return new Cpu(
                Known.number(container.history().coresNow()),
                Known.number(container.effectiveCpuLimit()),
                Known.number(container.throttle().ratio()),
                Known.number(container.throttle().worst()),
                Collections.unmodifiableList(spans));
    }

    private static Memory memory(ContainerState container) {
        CgroupSample sample = container.cgroup().sample();
        long file = sample.memoryStat(MemoryStat.FILE);
        long shmem = sample.memoryStat(MemoryStat.SHMEM);
        return new Memory(
                Known.amount(sample.single(CgroupFile.MEMORY_CURRENT)),
                Known.amount(sample.workingSet()),
                Known.amount(container.limit(CgroupFile.MEMORY_MAX)),
                Known.amount(sample.memoryStat(MemoryStat.ANON)),
                Known.amount(shmem),
                Known.amount(sample.memoryStat(MemoryStat.KERNEL)),
                Known.amount(file < 0 ? Value.ABSENT : Math.max(0, file - Math.max(0, shmem))));
    }

    private static PodLimits podLimits(ContainerState container) {
        Cgroup cgroup = container.pod().cgroup();
        if (cgroup == null) {
            return PodLimits.UNKNOWN;
        }
        CgroupSample pod = cgroup.sample();
        return new PodLimits(
                Known.number(container.podThrottleRatio()),
                Known.number(container.podThrottleWorst()),
                Known.number(LimitUse.share(pod.workingSet(), pod.single(CgroupFile.MEMORY_MAX))),
                Known.number(LimitUse.share(pod.single(CgroupFile.PIDS_CURRENT), pod.single(CgroupFile.PIDS_MAX))));
    }

    private static List<EnforcedFile> drift(Audit audit) {
        return Stream.of(EnforcedFile.values())
                .filter(file -> audit.verdict(file) == Audit.Verdict.DRIFT)
                .toList();
    }
}
